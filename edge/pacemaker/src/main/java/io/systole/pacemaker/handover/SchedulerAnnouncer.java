package io.systole.pacemaker.handover;

import io.systole.control.cluster.report.HostSignals;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Announces in a node attribute that Systole is the scheduler of this host, as long as this process runs.
///
/// The attribute is private: only Pacemaker's attribute daemons hold it, so it does not change the CIB or cause a transition. The
/// attribute is lost when the host leaves the cluster or the attribute daemon dies, so it is set repeatedly.
public final class SchedulerAnnouncer {
    /// The delay of the first announcement. A daemon that can't serve has exited by then.
    private static final Duration START = Duration.ofMillis(300);

    private static final Duration REPETITION = Duration.ofMinutes(1);

    /// While Pacemaker starts, its attribute daemon may not answer yet.
    private static final Duration NEXT_ATTEMPT = Duration.ofSeconds(1);

    private static final int FAILURES_UNTIL_LOGGED = 30;

    private final PacemakerTools cluster;
    private final String version;
    private final Consumer<String> log;
    private int failures;
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(
                    task -> Thread.ofPlatform().daemon().name("announcement").unstarted(task));

    private SchedulerAnnouncer(PacemakerTools cluster, String version, Consumer<String> log) {
        this.log = log;
        this.cluster = cluster;
        this.version = version;
    }

    public static void begin(PacemakerTools cluster, String version, Consumer<String> log) {
        var announcer = new SchedulerAnnouncer(cluster, version, log);
        announcer.announceAfter(START);
    }

    private void announceAfter(Duration delay) {
        var _ = timer.schedule(this::announce, delay.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void announce() {
        try {
            cluster.publish(HostSignals.SCHEDULER, version);
            failures = 0;
            announceAfter(REPETITION);
        } catch (ToolException failure) {
            if (++failures == FAILURES_UNTIL_LOGGED)
                log.accept(
                        "Systole can't announce itself, so `systole scheduler status` may name Pacemaker's own scheduler for this host: "
                                + failure.getMessage());
            announceAfter(NEXT_ATTEMPT);
        }
    }
}
