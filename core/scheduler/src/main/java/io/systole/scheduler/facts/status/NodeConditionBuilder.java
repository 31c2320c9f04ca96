package io.systole.scheduler.facts.status;

import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.NodeCondition;
import io.systole.scheduler.facts.situation.NodeCondition.FencingDemand;
import io.systole.scheduler.facts.situation.NodeCondition.Standby;
import io.systole.scheduler.facts.situation.OperationHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The mutable state of a node while the status is being read. It becomes a [NodeCondition], which documents most fields.
final class NodeConditionBuilder {
    final Node node;
    final List<Primitive> running = new ArrayList<>();
    final List<OperationHistory> histories = new ArrayList<>();
    boolean online;
    boolean unclean;

    /// The node is still joining, so nothing may start on it.
    boolean pending;

    boolean standby;
    boolean standbyOnFail;
    boolean maintenance;
    boolean shuttingDown;

    /// The status reports the node's state. A remote node that was not seen is spared its fencing if it can be reconnected.
    boolean seen;

    boolean fenced;

    /// The remote or guest node must be fenced by restarting its VM, container or connection.
    boolean needsReset;

    /// The maintenance mode that a remote or guest node was last told of.
    boolean recordedMaintenance;

    boolean probesAllowed = true;

    /// Histories are read in several passes, because a remote or guest node waits for the state of its connection.
    boolean historyRead;

    /// The node's own score: the `score` of its `node` element, or −INFINITY if it can't run anything.
    Score recordScore;

    int priority;
    Optional<FencingDemand> fencing = Optional.empty();

    NodeConditionBuilder(Node node) {
        this.node = node;
        this.recordScore = node.configuredScore();
    }

    boolean isClean() {
        return online && !unclean;
    }

    boolean isBeingEvacuated() {
        return online && fencing.flatMap(FencingDemand::evacuateUntil).isPresent();
    }

    /// Whether the node will be fenced without being evacuated first.
    boolean isLost() {
        return unclean && !isBeingEvacuated();
    }

    private Standby standbyKind() {
        if (pending) return standbyOnFail ? Standby.JOINING_AFTER_FAILURE : Standby.JOINING;
        if (standbyOnFail) return Standby.AFTER_FAILURE;
        return standby ? Standby.REQUESTED : Standby.NONE;
    }

    NodeCondition freeze() {
        return new NodeCondition(
                online,
                unclean,
                standbyKind(),
                maintenance,
                shuttingDown,
                new NodeCondition.Contact(
                        seen, fenced, needsReset, recordedMaintenance, probesAllowed),
                // A bundle's node takes no resources other than the bundle's own.
                node.isInsideBundle() ? Score.MINUS_INFINITY : recordScore,
                priority,
                fencing);
    }
}
