package io.systole.schedulerd;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/// Ends the scheduler daemon when a task takes too long. Pacemaker restarts a dead daemon within a second, but a hanging
/// daemon makes Pacemaker shut down on this host.
///
/// The timer's thread also wakes every ten seconds without a task. If no thread runs at all, the launcher script therefore
/// knows that the whole JVM is frozen, and kills it.
final class Watchdog {
    private final Duration limit;
    private final Runnable end;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    task -> Thread.ofPlatform().daemon().name("watchdog").unstarted(task));

    /// @param end called when time is up
    Watchdog(Duration limit, Runnable end) {
        this.limit = limit;
        this.end = end;
        var _ = timer.scheduleWithFixedDelay(() -> {}, 10, 10, TimeUnit.SECONDS);
    }

    void watch(Runnable task) {
        ScheduledFuture<?> alarm = timer.schedule(end, limit.toMillis(), TimeUnit.MILLISECONDS);
        try {
            task.run();
        } finally {
            alarm.cancel(false);
        }
    }
}
