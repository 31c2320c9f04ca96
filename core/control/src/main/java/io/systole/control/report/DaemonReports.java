package io.systole.control.report;

import io.systole.control.quorum.Votes;
import java.util.List;
import java.util.Optional;

/// What Corosync, the fencer and the hosts know, and the document does not show.
///
/// @param fenceHistory the latest first
public record DaemonReports(
        Optional<Votes> votes,
        Reported<List<PastFencing>> fenceHistory,
        HostPrechecks checks,
        List<TaskFailure> failures,
        RunCommandState runCommand) {
    public static final DaemonReports NONE =
            new DaemonReports(Optional.empty(), List.of(), HostPrechecks.NONE);

    public DaemonReports(Optional<Votes> votes, List<PastFencing> fencings, HostPrechecks checks) {
        this(votes, new Reported.Known<>(fencings), checks, List.of(), RunCommandState.UNKNOWN);
    }

    /// Of a cluster that can't be asked.
    public static DaemonReports unknown(String cause, String advice) {
        var failure = TaskFailure.ofReports(cause, advice);
        return new DaemonReports(
                Optional.empty(),
                new Reported.Unknown<>(cause),
                HostPrechecks.NONE,
                List.of(failure),
                RunCommandState.UNKNOWN);
    }

    /// Those that are known, the latest first.
    public List<PastFencing> fencings() {
        return fenceHistory.orElse(List.of());
    }
}
