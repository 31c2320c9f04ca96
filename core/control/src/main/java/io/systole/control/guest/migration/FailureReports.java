package io.systole.control.guest.migration;

import io.systole.cib.document.Element;
import io.systole.control.cluster.report.HostReport;
import io.systole.control.cluster.report.HostSignals;
import io.systole.control.cluster.report.LoadReport;
import io.systole.control.cluster.report.ReportAttributes;
import io.systole.control.cluster.report.TaskFailure;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Collects the [TaskFailure]s that the online hosts have published. A host's report stays after its `systoled` has ended
/// or fallen silent. In that case a further failure is added, which warns that the others may be out of date.
public final class FailureReports {
    private FailureReports() {}

    /// @param attributes must include the failures, the loads, the prechecks and [HostSignals#ENDED]
    public static List<TaskFailure> of(ReportAttributes attributes, Element document, Instant now) {
        var failures = new ArrayList<TaskFailure>();
        for (var report : attributes.read(TaskFailure.TYPE, document, now))
            report.current()
                    .ifPresent(it -> {
                        daemonFailure(attributes, report.host(), now).ifPresent(failures::add);
                        failures.addAll(it);
                    });
        return List.copyOf(failures);
    }

    /// Returns a failure if the host's `systoled` has ended or fallen silent. A recorded end counts only if no report is
    /// newer.
    private static Optional<TaskFailure> daemonFailure(
            ReportAttributes attributes, NodeName host, Instant now) {
        var load = attributes.read(LoadReport.TYPE, host, now);
        var checks = attributes.read(PrecheckReport.TYPE, host, now);
        Instant lastReport =
                Stream.of(
                                load.latest().map(LoadReport::at),
                                checks.latest().map(PrecheckReport::at))
                        .flatMap(Optional::stream)
                        .max(Instant::compareTo)
                        .orElse(Instant.EPOCH);
        if (attributes
                .read(HostSignals.ENDED, host, now)
                .current()
                .filter(it -> !it.isBefore(lastReport))
                .isPresent())
            return Optional.of(
                    new TaskFailure(
                            Optional.of(host),
                            TaskFailure.DAEMON,
                            "It has ended; its other failures are from before that.",
                            "Start it there: `systemctl start systoled`."));
        // On an overloaded host the end may not have been recorded.
        if (checks instanceof HostReport.Outdated && load.current().isEmpty())
            return Optional.of(
                    new TaskFailure(
                            Optional.of(host),
                            TaskFailure.DAEMON,
                            "It has stopped reporting and may have ended, so its other failures may be out of date.",
                            "Check `systemctl status systoled` and the clock on that host."));
        return Optional.empty();
    }
}
