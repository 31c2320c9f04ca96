package io.systole.cli.simulate;

import io.systole.cli.command.Terminal;
import io.systole.simulator.audit.Audit;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Runs the trials of an audit on all processors, with a progress bar that is gone at the end.
public final class AuditWorkers implements Audit.Workers {
    private static final int WIDTH = 30;
    private static final String ERASE_LINE = "\r\u001b[K";

    private final PrintWriter screen;
    private final BooleanSupplier isShown;
    private int done;

    AuditWorkers(PrintWriter screen, BooleanSupplier isShown) {
        this.screen = screen;
        this.isShown = isShown;
    }

    /// The bar is shown only on a terminal, and only when the audit has taken a second.
    public static AuditWorkers showingProgress() {
        Instant from = Instant.now().plusSeconds(1);
        return new AuditWorkers(
                new PrintWriter(System.out, false, System.out.charset()),
                () -> Terminal.isThere() && Instant.now().isAfter(from));
    }

    @Override
    public <T> List<T> all(Audit.Stage stage, List<Supplier<T>> work) {
        if (work.isEmpty()) return List.of();
        done = 0;
        advance(stage, 0, work.size());
        try {
            return work.parallelStream()
                    .map(task -> {
                        T result = task.get();
                        advance(stage, 1, work.size());
                        return result;
                    })
                    .toList();
        } finally {
            if (isShown.getAsBoolean()) screen.append(ERASE_LINE).flush();
        }
    }

    private synchronized void advance(Audit.Stage stage, int by, int all) {
        done += by;
        if (!isShown.getAsBoolean()) return;
        int full = WIDTH * done / all;
        String what =
                switch (stage) {
                    case HOSTS -> "hosts drained and lost on paper";
                    case REMEDIES -> "findings searched for remedies";
                };
        screen.printf(
                        "%s%s%s %d/%d %s",
                        ERASE_LINE, "█".repeat(full), "░".repeat(WIDTH - full), done, all, what)
                .flush();
    }
}
