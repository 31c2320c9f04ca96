package io.systole.control;

import io.systole.cib.document.Element;
import io.systole.control.quorum.Votes;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What Corosync and the fencer know, and the document does not tell.
///
/// @param fencings the latest first
public record DaemonReports(Optional<Votes> votes, List<PastFencing> fencings) {
    public static final DaemonReports NONE = new DaemonReports(Optional.empty(), List.of());

    /// Keeps the reports of a cluster that is costly to ask, until a host comes or goes or they are old.
    public static final class Cache {
        private static final Duration AT_REST = Duration.ofSeconds(15);

        /// Fencing may fail at any moment then, which changes no document.
        private static final Duration WITH_A_LOST_HOST = Duration.ofSeconds(2);

        private DaemonReports reports = NONE;
        private List<List<Boolean>> membership = List.of();
        private Instant asked = Instant.EPOCH;

        public synchronized DaemonReports of(Cluster cluster, Instant now) {
            Element document = cluster.document();
            var hosts = CibDocument.hosts(document).keySet();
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
            Duration age = Duration.between(asked, now).abs();
            if (!present.equals(membership)
                    || age.compareTo(isAnyLost ? WITH_A_LOST_HOST : AT_REST) > 0) {
                reports = new DaemonReports(cluster.votes(), cluster.fencings());
                membership = present;
                asked = now;
            }
            return reports;
        }
    }
}
