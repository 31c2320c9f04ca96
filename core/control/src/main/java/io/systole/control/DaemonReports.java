package io.systole.control;

import io.systole.cib.document.Element;
import io.systole.control.quorum.Votes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What Corosync, the fencer and the hosts know, and the document does not show.
///
/// @param fenceHistory the latest first
public record DaemonReports(
        Optional<Votes> votes,
        Reported<List<PastFencing>> fenceHistory,
        HostChecks checks,
        List<TaskFailure> failures,
        RunCommand runCommand) {
    public static final DaemonReports NONE =
            new DaemonReports(Optional.empty(), List.of(), HostChecks.NONE);

    public DaemonReports(Optional<Votes> votes, List<PastFencing> fencings, HostChecks checks) {
        this(votes, new Reported.Known<>(fencings), checks, List.of(), RunCommand.UNKNOWN);
    }

    /// Of a cluster that can't be asked.
    public static DaemonReports unknown(String cause, String advice) {
        var failure = TaskFailure.ofReports(cause, advice);
        return new DaemonReports(
                Optional.empty(),
                new Reported.Unknown<>(cause),
                HostChecks.NONE,
                List.of(failure),
                RunCommand.UNKNOWN);
    }

    /// Those that are known, the latest first.
    public List<PastFencing> fencings() {
        return fenceHistory.orElse(List.of());
    }

    /// Keeps the reports of a cluster that is costly to ask, until a host comes or goes or they are old.
    public static final class Cache {
        private static final Duration AT_REST = Duration.ofSeconds(15);

        /// A fencing may fail, or a host may report its new boot, at any moment. Neither changes the document.
        private static final Duration WHILE_WAITING = Duration.ofSeconds(2);

        private DaemonReports reports = NONE;
        private List<List<Boolean>> membership = List.of();
        private boolean hadCommand;
        private Instant asked = Instant.EPOCH;

        public synchronized void clear() {
            asked = Instant.EPOCH;
        }

        public synchronized DaemonReports of(Cluster cluster, Instant now) {
            Element document = cluster.document();
            var hosts = CibDocument.clusterNodes(document).keySet();
            var present =
                    hosts.stream()
                            .map(host ->
                                    List.of(
                                            CibDocument.isMember(document, host),
                                            CibDocument.hasJoined(document, host),
                                            CibDocument.hasLeft(document, host)))
                            .toList();
            boolean isAnyLost =
                    hosts.stream()
                            .anyMatch(host ->
                                    !CibDocument.isOnline(document, host)
                                            && !CibDocument.hasLeft(document, host));
            boolean isAnyRebooting =
                    hosts.stream()
                            .anyMatch(
                                    host -> MaintenanceRun.formerBoot(document, host).isPresent());
            Duration age = Duration.between(asked, now).abs();
            boolean hasCommand = RunTerms.of(document).hasCommand();
            if (!present.equals(membership)
                    || hasCommand != hadCommand
                    || age.compareTo(isAnyLost || isAnyRebooting ? WHILE_WAITING : AT_REST) > 0) {
                reports =
                        new DaemonReports(
                                cluster.votes(),
                                cluster.fencings(),
                                cluster.checks(),
                                cluster.failures(),
                                hasCommand ? cluster.runCommand() : RunCommand.UNKNOWN);
                hadCommand = hasCommand;
                membership = present;
                asked = now;
            }
            return reports;
        }
    }
}
