package io.systole.control.past.trace;

import io.systole.control.past.trace.Downtime.Cause;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The ways in which a resource may have ended since it was last seen running. There is one for each host that may have had it,
/// so there are several only after a migration with an unknown result.
final class PossibleEnds {
    /// @param wasLikely whether the resource was last seen running on that host
    private record End(Cause cause, NodeName host, Instant at, boolean wasLikely) {}

    private final List<End> ends = new ArrayList<>();

    /// The host whose monitor has said "not running", and now reports an error, as for a resource that runs badly.
    private Optional<NodeName> doubted = Optional.empty();

    void add(Cause cause, NodeName host, Instant at, boolean wasLikely) {
        ends.add(new End(cause, host, at, wasLikely));
    }

    /// Notes that the resource was not on this host when that left the cluster.
    void ruleOut(NodeName host) {
        ends.removeIf(
                it -> it.host().equals(host) && !it.wasLikely() && it.cause() != Cause.STOPPED);
    }

    void clear() {
        ends.clear();
        trustCrash();
    }

    void doubtCrash(NodeName host) {
        if (ends.stream()
                .anyMatch(it ->
                        it.cause() == Cause.CRASHED && it.wasLikely() && it.host().equals(host)))
            doubted = Optional.of(host);
    }

    void trustCrash() {
        doubted = Optional.empty();
    }

    boolean isDoubtedOn(NodeName host) {
        return doubted.filter(host::equals).isPresent();
    }

    boolean isEmpty() {
        return ends.isEmpty();
    }

    /// Returns whether the host on which the resource was last seen has ended it in this way.
    boolean isLikely(Cause cause) {
        return ends.stream().anyMatch(it -> it.wasLikely() && it.cause() == cause);
    }

    /// Returns the downtime that has begun with one of these ends. If they differ, its cause is unknown, and it counts from
    /// the last one.
    Optional<Downtime> downtime(String resource) {
        if (ends.isEmpty() || doubted.isPresent()) return Optional.empty();
        End last = ends.getLast();
        if (ends.stream().anyMatch(it -> it.cause() != last.cause()))
            return Optional.of(Downtime.open(resource, Cause.UNKNOWN, last.host(), last.at()));
        End end = ends.stream().filter(End::wasLikely).findFirst().orElse(last);
        return Optional.of(Downtime.open(resource, end.cause(), end.host(), end.at()));
    }
}
