package io.systole.control.past.review;

import io.systole.cib.document.Element;
import io.systole.cib.status.OperationHistories;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.past.trace.PastOperation;
import io.systole.model.NodeName;
import io.systole.model.Task;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/// Derives from the operation histories of one saved CIB whether a resource runs on a host.
final class Histories {
    enum Presence {
        RUNS,
        /// The resource has not been stopped, but has failed or is migrating.
        IN_DOUBT,
        STOPPED,
        /// The resource was never probed there, or a cleanup or a fencing has erased its history.
        UNKNOWN
    }

    private static final Comparator<PastOperation> OLDEST_FIRST =
            Comparator.comparing(PastOperation::isPending)
                    .thenComparingLong(PastOperation::callId)
                    .thenComparing(PastOperation::began);

    private final OperationHistories histories;
    private final Set<NodeName> members = new LinkedHashSet<>();

    Histories(Element document) {
        histories = OperationHistories.of(document);
        for (Element state : document.grandchildren("status", "node_state").toList()) {
            var host = new NodeName(state.attribute("uname", state.id()));
            // Older versions don't record whether a remote node is connected.
            boolean isUnrecorded =
                    state.attribute("remote_node").isPresent()
                            && state.attribute("in_ccm").isEmpty();
            if (isUnrecorded || CibValues.isMember(document, host)) members.add(host);
        }
    }

    boolean isMember(NodeName host) {
        return members.contains(host);
    }

    /// Returns a host on which the resource has this presence. Only cluster members count: a lost host's history is not updated.
    Optional<NodeName> hostWhere(String resource, Presence presence) {
        return members.stream().filter(host -> of(resource, host) == presence).findFirst();
    }

    Presence of(String resource, NodeName host) {
        return latest(resource, host).map(Histories::presenceAfter).orElse(Presence.UNKNOWN);
    }

    /// Returns the target of a successful `migrate_to`, if its source has done nothing since.
    Optional<NodeName> reachedTarget(String resource) {
        return members.stream()
                .flatMap(host -> latest(resource, host).stream())
                .filter(it -> it.is(Task.MIGRATE_TO) && it.hasSucceeded())
                .map(PastOperation::target)
                .findFirst();
    }

    /// Returns the target of a successful `migrate_to` from this host, if the target's last record is an earlier stop. The
    /// resource has then reached the target, whose history still shows it as stopped. Pacemaker's rules can mistake that
    /// old record for the end of this migration, and start the resource a second time.
    Optional<NodeName> staleTarget(String resource, NodeName source) {
        return latest(resource, source)
                .filter(it -> it.is(Task.MIGRATE_TO) && it.hasSucceeded())
                .flatMap(departure ->
                        latest(resource, departure.target())
                                .filter(it ->
                                        it.is(Task.STOP) && it.began().isBefore(departure.began())))
                .map(PastOperation::host);
    }

    /// Returns the last operation that says something about the resource's state on the host. A pending operation counts as
    /// the latest, but a pending monitor says nothing.
    Optional<PastOperation> latest(String resource, NodeName host) {
        return histories.entries(host.value(), resource).stream()
                .map(entry -> new PastOperation(resource, host, entry))
                .filter(it -> it.isMovement() || (it.is(Task.MONITOR) && !it.isPending()))
                .max(OLDEST_FIRST);
    }

    /// Returns the presence after the last operation. After a failed start the resource counts as stopped. After a
    /// `migrate_to`, whatever its result, the source's history alone can't show where the resource runs.
    private static Presence presenceAfter(PastOperation operation) {
        if (operation.is(Task.MONITOR) && !operation.isRecurring() && operation.saysAbsent())
            return Presence.STOPPED;
        return switch (operation.task()) {
            case Task.STOP -> operation.hasSucceeded() ? Presence.STOPPED : Presence.IN_DOUBT;
            case Task.START -> operation.hasSucceeded() ? Presence.RUNS : Presence.STOPPED;
            case Task.MIGRATE_TO -> Presence.IN_DOUBT;
            default -> operation.hasSucceeded() ? Presence.RUNS : Presence.IN_DOUBT;
        };
    }
}
