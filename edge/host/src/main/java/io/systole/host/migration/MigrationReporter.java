package io.systole.host.migration;

import io.systole.cib.document.Element;
import io.systole.cib.status.MigrationReport;
import io.systole.control.cluster.report.MigrationProgress;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.migration.Hypervisor;
import io.systole.control.guest.migration.MigrationSupervisor;
import io.systole.control.guest.migration.PastMigrations;
import io.systole.host.protocol.RootHelper;
import io.systole.model.NodeName;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.ToolException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/// A task of `systoled` that supervises the migrations away from this host, and publishes their progress. Not thread-safe.
///
/// The progress is a private node attribute, which is not in the CIB and causes no transition.
public final class MigrationReporter {
    /// How often the progress is published: seldom, because every host logs each change of an attribute.
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final PacemakerTools tools;
    private final TaskStatus status;
    private final MigrationSupervisor supervisor;
    private Set<String> published = Set.of();
    private Instant publishedAt = Instant.EPOCH;

    public MigrationReporter(
            NodeName thisHost,
            PacemakerTools tools,
            Hypervisor hypervisor,
            TaskStatus status,
            Consumer<String> log) {
        this.tools = tools;
        this.status = status;
        this.supervisor = new MigrationSupervisor(thisHost, hypervisor, this::publishReports, log);
    }

    public PastMigrations past() {
        return supervisor.past();
    }

    /// Call this with each CIB, in order. Any thread may.
    public void notice(Element document) {
        supervisor.notice(document);
    }

    /// Call this every second while the CIB is up to date.
    public void update(Snapshot now) {
        Map<String, MigrationProgress> progress = supervisor.update(now);
        supervisor
                .problem()
                .ifPresentOrElse(
                        cause ->
                                status.failed(
                                        "The progress of running migrations is unknown: %s. They continue, but the allowed pause of a busy guest is not raised."
                                                .formatted(cause),
                                        RootHelper.ADVICE),
                        status::succeeded);
        boolean isRecent = Duration.between(publishedAt, now.now()).abs().compareTo(INTERVAL) < 0;
        if (progress.keySet().equals(published) && (progress.isEmpty() || isRecent)) return;
        try {
            tools.publish(MigrationProgress.TYPE, progress);
            published = progress.keySet();
            publishedAt = now.now();
        } catch (ToolException failure) {
            // The next update tries again. Until then `status` shows no percentage.
        }
    }

    /// Writes the supervisor's [MigrationReport]s into the CIB, where the scheduler sees them, and returns whether that has
    /// worked.
    private boolean publishReports(String reports) {
        try {
            tools.setAttribute(MigrationReport.ATTRIBUTE, reports);
            return true;
        } catch (ToolException e) {
            return false;
        }
    }
}
