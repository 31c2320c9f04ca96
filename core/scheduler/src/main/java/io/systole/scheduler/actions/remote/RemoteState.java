package io.systole.scheduler.actions.remote;

import io.systole.model.Role;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.NodeCondition;
import io.systole.scheduler.facts.situation.ResourceActivity;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.Optional;

/// The state of a remote node during the transition, derived from its connection resource. [RemoteNodeOrders] chooses its
/// orders by it.
enum RemoteState {
    /// The node is connected and stays so.
    ALIVE,
    /// The node will be connected again from another host.
    RECONNECTING,
    /// The node is not connected, and its state is unknown.
    UNKNOWN,
    /// The connection ends in an orderly manner.
    STOPPED,
    /// The connection is unrecoverable.
    FAILED;

    /// Returns the state of a node that has a connection. Below, the *host* is the cluster node on which that connection
    /// runs now.
    static RemoteState of(Node node, Situation situation, Assignment assignment) {
        Primitive connection = node.connection().orElseThrow();
        ResourceActivity activity = situation.of(connection);
        Optional<NodeCondition> host = situation.currentNode(connection).map(assignment::of);
        boolean hostUnclean = host.filter(NodeCondition::unclean).isPresent();
        boolean isStopping =
                assignment.nextRole(connection) == Role.STOPPED
                        || assignment.node(connection).isEmpty();
        if (isStopping) {
            // The connection will run nowhere. It ends in an orderly manner only if neither it nor
            // its host has failed.
            if (hostUnclean) return FAILED;
            if (!activity.failed()) return STOPPED;
            // A failed connection is not final if the node is fenced already, and the connection is
            // tried again after `reconnect_interval`.
            boolean willReconnect =
                    connection.options().reconnectInterval().isPresent()
                            && assignment.of(node).contact().fenced()
                            && !situation.isShutdownRequested(node);
            return willReconnect ? UNKNOWN : FAILED;
        }
        // From here on, the connection is planned to run.
        if (!activity.isActive()) return UNKNOWN;
        if (hostUnclean || host.filter(it -> !it.online()).isPresent()) return RECONNECTING;
        // The connection itself is migrating.
        if (activity.active().size() > 1 && activity.halfDone().isPresent()) return RECONNECTING;
        return ALIVE;
    }
}
