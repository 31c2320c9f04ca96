package io.systole.cli.command;

import io.systole.pacemaker.tools.HostSlowness;
import io.systole.pacemaker.tools.Wait;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/// Says on standard error what a command waits for, when it has printed nothing for some seconds and has an open [Wait]. While
/// the silence lasts, the notices become rarer.
public final class WaitNotices {
    private static final int FIRST_SECONDS = 5;
    private static final int MAX_SECONDS = 60;

    /// Shorter waits are the normal polling of a command, and not the cause of its silence.
    private static final Duration NOTABLE = Duration.ofSeconds(3);

    private final AtomicBoolean hasPrinted = new AtomicBoolean();
    private int silentSeconds;
    private int dueSeconds = FIRST_SECONDS;

    WaitNotices() {}

    /// Watches the standard streams until the program ends.
    public static void start() {
        var notices = new WaitNotices();
        PrintStream err = System.err;
        System.setOut(notices.watched(System.out));
        System.setErr(notices.watched(err));
        Thread.ofPlatform().daemon().start(() -> notices.printTo(err));
    }

    private void printTo(PrintStream err) {
        try {
            while (true) {
                Thread.sleep(Duration.ofSeconds(1));
                afterSecond(Wait.lasting(NOTABLE))
                        .ifPresent(it -> err.println(HostSlowness.now().explain(it) + "."));
            }
        } catch (InterruptedException ended) {
            // The command continues without notices.
        }
    }

    /// Counts one second, and returns the notice that is due.
    Optional<String> afterSecond(List<String> awaited) {
        if (hasPrinted.getAndSet(false)) {
            silentSeconds = 0;
            dueSeconds = FIRST_SECONDS;
        }
        if (++silentSeconds < dueSeconds || awaited.isEmpty()) return Optional.empty();
        silentSeconds = 0;
        dueSeconds = Math.min(2 * dueSeconds, MAX_SECONDS);
        return Optional.of("Still waiting for " + String.join(" and ", awaited));
    }

    /// Wraps the stream, so that each write resets the silence. The wrapper's `checkError` still reports the stream's
    /// errors.
    PrintStream watched(PrintStream stream) {
        return new PrintStream(stream, true, stream.charset()) {
            @Override
            public void write(int single) {
                hasPrinted.set(true);
                super.write(single);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                hasPrinted.set(true);
                super.write(bytes, offset, length);
            }
        };
    }
}
