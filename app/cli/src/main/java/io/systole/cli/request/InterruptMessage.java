package io.systole.cli.request;

/// Printed if the command is interrupted (Ctrl-C) before it is closed.
public final class InterruptMessage implements AutoCloseable {
    private volatile boolean isOver;

    public InterruptMessage(String sentence) {
        this(sentence, () -> {});
    }

    /// @param last done after it is printed, in another thread
    public InterruptMessage(String sentence, Runnable last) {
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> {
                            if (isOver) return;
                            System.err.println("\nStopped watching. " + sentence);
                            last.run();
                        }));
    }

    @Override
    public void close() {
        isOver = true;
    }
}
