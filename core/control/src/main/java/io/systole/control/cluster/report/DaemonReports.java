package io.systole.control.cluster.report;

import io.systole.control.cluster.quorum.Votes;
import java.util.List;
import java.util.Optional;

/// The reports of Corosync, the fencer and the hosts' `systoled`: the state of a cluster that the CIB does not show.
///
/// @param votes        Corosync's votes; empty if it has not reported them
/// @param fenceHistory the past fencings, the latest first
/// @param attributes the hosts' further reports, such as their load, still as text
/// @param failures the tasks of `systoled` that are failing
/// @param runCommand whether the command that drives a maintenance run is alive
public record DaemonReports(
        Optional<Votes> votes,
        Reported<List<PastFencing>> fenceHistory,
        HostPrechecks prechecks,
        ReportAttributes attributes,
        List<TaskFailure> failures,
        RunCommandState runCommand) {
    public static final DaemonReports NONE =
            new DaemonReports(Optional.empty(), List.of(), HostPrechecks.NONE);

    public DaemonReports(
            Optional<Votes> votes, List<PastFencing> fencings, HostPrechecks prechecks) {
        this(
                votes,
                new Reported.Known<>(fencings),
                prechecks,
                ReportAttributes.NONE,
                List.of(),
                RunCommandState.UNKNOWN);
    }

    /// Returns only what the hosts' `systoled` report. `DaemonReportsCache` adds the rest.
    public static DaemonReports ofHosts(
            HostPrechecks prechecks, ReportAttributes attributes, List<TaskFailure> failures) {
        return new DaemonReports(
                NONE.votes, NONE.fenceHistory, prechecks, attributes, failures, NONE.runCommand);
    }

    /// Returns the reports of a cluster that can't be queried.
    public static DaemonReports unknown(String cause, String advice) {
        var failure = TaskFailure.ofReports(cause, advice);
        return new DaemonReports(
                Optional.empty(),
                new Reported.Unknown<>(cause),
                HostPrechecks.NONE,
                ReportAttributes.unreadable(cause),
                List.of(failure),
                RunCommandState.UNKNOWN);
    }

    public DaemonReports with(ReportAttributes other) {
        return new DaemonReports(votes, fenceHistory, prechecks, other, failures, runCommand);
    }

    /// Returns the known fencings, the latest first.
    public List<PastFencing> fencings() {
        return fenceHistory.orElse(List.of());
    }
}
