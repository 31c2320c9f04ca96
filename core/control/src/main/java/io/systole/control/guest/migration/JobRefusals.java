package io.systole.control.guest.migration;

import io.systole.cib.status.HostFact;
import io.systole.cib.status.MigrationReport;
import io.systole.cib.status.RecordedMigration;
import io.systole.control.cluster.edit.BusyFacts;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Recognizes the migrations that have failed only because a backup or a block job began just before them.
/// [MigrationSupervisor] reports such a failure as an abort. The failure is then *excused*: it does not count as a failed
/// attempt.
final class JobRefusals {
    /// How much later than the failure the job may be reported. libvirt refuses at once during a block job.
    private static final Duration REPORT_DELAY = Duration.ofSeconds(10);

    /// How many failures of one VM are excused within [#WINDOW]. An excused failure has no backoff, so without a limit a
    /// scheduler that does not wait for the job would retry without a pause.
    private static final int MAX_EXCUSES = 3;

    private static final Duration WINDOW = Duration.ofHours(1);

    private record Failure(String resource, String key, Instant at) {}

    private final NodeName host;
    private final List<Failure> recent = new ArrayList<>();
    private final List<Failure> excused = new ArrayList<>();

    JobRefusals(NodeName host) {
        this.host = host;
    }

    /// Remembers a failed `migrate_to`, in case the host reports a job of its VM soon.
    void failed(RecordedMigration operation, Instant now) {
        if (operation.isDeparture())
            recent.add(new Failure(operation.resource(), operation.transitionKey(), now));
    }

    /// Excuses the recent failures of VMs that have a job, and returns a report for each, once. On a host that shuts down
    /// nothing is excused: only a failure lets the VM be stopped before the host is fenced.
    List<MigrationReport> excuses(Snapshot now) {
        recent.removeIf(it -> it.at.plus(REPORT_DELAY).isBefore(now.now()));
        excused.removeIf(it -> it.at.plus(WINDOW).isBefore(now.now()));
        if (recent.isEmpty() || CibValues.isShuttingDown(now.document(), host)) return List.of();
        var reports = new ArrayList<MigrationReport>();
        for (HostFact.Busy fact : BusyFacts.on(now.document(), host))
            for (Failure failure : List.copyOf(recent))
                if (failure.resource.equals(fact.resource())
                        && excused.stream()
                                        .filter(it -> it.resource.equals(failure.resource))
                                        .count()
                                < MAX_EXCUSES) {
                    recent.remove(failure);
                    excused.add(failure);
                    reports.add(
                            new MigrationReport.Aborted(
                                    failure.key, "it had to wait for " + fact.job().describe()));
                }
        return List.copyOf(reports);
    }
}
