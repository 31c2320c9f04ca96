package io.systole.control.past.trace;

import io.systole.model.NodeName;
import java.time.Instant;
import java.util.Optional;

/// A period in which a resource that is not cloned ran nowhere.
///
/// @param host      where it ran before
/// @param from      for a crash or an unknown cause, when the cluster found out
/// @param until     the end of the resource's next start, or of the probe that has found it again; empty while it is down
/// @param startedOn the host of that start or probe
public record Downtime(
        String resource,
        Cause cause,
        NodeName host,
        Instant from,
        Optional<Instant> until,
        Optional<NodeName> startedOn) {

    public enum Cause {
        /// The cluster has stopped it.
        STOPPED,
        /// It was found dead.
        CRASHED,
        /// It went down with its host.
        LOST,
        /// The CIBs fit several causes, or show none. For example, a migration has failed, the source says "not running", and
        /// the target is stopped without an answer.
        UNKNOWN
    }

    static Downtime open(String resource, Cause cause, NodeName host, Instant from) {
        return new Downtime(resource, cause, host, from, Optional.empty(), Optional.empty());
    }

    Downtime endedOn(NodeName startHost, Instant at) {
        return new Downtime(resource, cause, host, from, Optional.of(at), Optional.of(startHost));
    }
}
