package io.systole.cli.request;

/// Prints a message if the command is interrupted (Ctrl-C) before this object is closed.
public final class InterruptMessage implements AutoCloseable {
    private volatile boolean isOver;

    public InterruptMessage(String sentence) {
        this(sentence, () -> {});
    }

    /// @param cleanup runs after the message is printed, in another thread
    public InterruptMessage(String sentence, Runnable cleanup) {
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> {
                            if (isOver) return;
                            System.err.println("\nStopped watching. " + sentence);
                            cleanup.run();
                        }));
    }

    @Override
    public void close() {
        isOver = true;
    }
}
