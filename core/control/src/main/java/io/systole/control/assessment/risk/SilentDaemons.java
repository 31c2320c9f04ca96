package io.systole.control.assessment.risk;

import io.systole.control.cluster.report.HostReport;
import io.systole.control.cluster.report.LoadReport;
import io.systole.control.cluster.report.TaskFailure;
import io.systole.control.cluster.view.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Detects hosts whose `systoled` has exited or hangs. Such a daemon can't report its failure, but its load report gets outdated.
final class SilentDaemons {
    private SilentDaemons() {}

    /// Returns the reported task failures, and adds a failure for each host whose load report is outdated without a known cause.
    static List<TaskFailure> withReportedFailures(Snapshot cluster) {
        var failures = new ArrayList<>(cluster.reports().failures());
        for (HostReport<LoadReport> report : cluster.hostReports(LoadReport.TYPE)) {
            var host = Optional.of(report.host());
            if (report instanceof HostReport.Outdated
                    && failures.stream()
                            .noneMatch(it ->
                                    it.host().equals(host)
                                            && List.of("load", TaskFailure.DAEMON)
                                                    .contains(it.task())))
                failures.add(
                        new TaskFailure(
                                host,
                                "load",
                                "Its last report is out of date. The load is unknown, and migrations may not be checked or supervised.",
                                "Check `systemctl status systoled` and the clock on that host."));
        }
        return List.copyOf(failures);
    }
}
