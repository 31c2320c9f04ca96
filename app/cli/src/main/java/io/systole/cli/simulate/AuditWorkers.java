package io.systole.cli.simulate;

import io.systole.cli.command.ProgressBar;
import io.systole.simulator.audit.Audit;
import java.util.List;
import java.util.function.Supplier;

/// Runs the simulations of an audit in parallel, with a progress bar. `systole audit` and `systole doctor` use it.
public final class AuditWorkers implements Audit.Workers {
    private final ProgressBar bar;
    private int done;

    AuditWorkers(ProgressBar bar) {
        this.bar = bar;
    }

    public static AuditWorkers showingProgress() {
        return new AuditWorkers(ProgressBar.onTerminal());
    }

    @Override
    public <T> List<T> all(Audit.Stage stage, List<Supplier<T>> work) {
        if (work.isEmpty()) return List.of();
        done = 0;
        advance(stage, /* by= */ 0, work.size());
        try {
            return work.parallelStream()
                    .map(task -> {
                        T result = task.get();
                        advance(stage, /* by= */ 1, work.size());
                        return result;
                    })
                    .toList();
        } finally {
            bar.close();
        }
    }

    private synchronized void advance(Audit.Stage stage, int by, int all) {
        done += by;

        String what =
                switch (stage) {
                    case HOSTS -> "hosts simulated";
                    case REMEDIES -> "findings searched for remedies";
                };
        bar.show(done, all, what);
    }
}
