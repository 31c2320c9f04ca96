package io.systole.scheduler.facts.status;

import io.systole.cib.status.NodeState;
import io.systole.model.LenientParser;
import io.systole.model.Role;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.Optional;

/// Determines the condition of remote and guest nodes from the resources that connect to them.
record RemoteNodeConditions(SituationBuilder builder) {

    /// Decides whether the node is online, by Pacemaker's rules: its connection must be started, and neither the connection
    /// nor the node's VM or container may have failed or stopped. A guest node whose VM has failed, or whose host is lost,
    /// needs a reset, which is its form of fencing. A node that was merely stopped needs none.
    void judge(NodeConditionBuilder node) {
        if (node.node.connection().isEmpty()) {
            node.online = false;
            return;
        }
        var connection = builder.of(node.node.connection().get());
        var launcher = node.node.launcher().map(builder::of);
        if (connection.role == Role.STARTED) {
            node.online = true;
            if (connection.requestedRole == Role.STOPPED) node.shuttingDown = true;
        }
        if (launcher.filter(it -> it.failed).isPresent()) {
            node.online = false;
            node.needsReset = true;
        } else if (connection.failed) {
            node.online = false;
        } else if (connection.role == Role.STOPPED
                || launcher.filter(it -> it.role == Role.STOPPED).isPresent()) {
            node.online = false;
            node.needsReset = false;
        } else if (launcher.isPresent() && isOnlyOnLostHost(connection)) {
            node.online = false;
            node.needsReset = true;
        }
    }

    /// Whether the connection is active on just one host, which is offline and still to be fenced.
    private boolean isOnlyOnLostHost(ActivityBuilder connection) {
        if (connection.active.size() != 1) return false;
        var host = builder.of(connection.active.getFirst());
        return !host.online && host.unclean;
    }

    /// Reads the node's `node_state` and transient attributes. Because the status has this record of the node, the node
    /// counts as `seen` and not as unclean, unless it needs a reset. A node whose connection is unmanaged is in maintenance.
    void readAttributes(NodeConditionBuilder node, NodeState state) {
        // The mode that the node was last told of. The mode that it should have is set below.
        node.recordedMaintenance =
                LenientParser.atLeast(state.attribute("node_in_maintenance").orElse("0"), 0) != 0;
        if (!node.needsReset) {
            node.unclean = false;
            node.seen = true;
        }
        builder.inventoryBuilder.addTransient(
                node.node, state.transientAttributes(), state.transientUtilization());
        if (Membership.isShutdown(node.node.attribute("shutdown"))) node.shuttingDown = true;
        if (StatusInterpreter.isTrue(node.node, "standby")) node.standby = true;
        boolean unmanaged =
                node.node.connection().filter(it -> !builder.of(it).managed).isPresent();
        if (StatusInterpreter.isTrue(node.node, "maintenance") || unmanaged)
            node.maintenance = true;

        // As in Pacemaker, a remote node may opt out of probes only if fencing is enabled.
        boolean noDiscovery =
                node.node
                        .attribute("resource-discovery-enabled")
                        .filter(value -> !LenientParser.isTrue(value))
                        .isPresent();
        if (noDiscovery
                && (node.node.isGuest() || builder.inventoryBuilder.options().fencingEnabled())) {
            node.probesAllowed = false;
        }
    }

    /// Completes the condition of a remote or guest node. Call this after the whole status has been read. A node that shuts
    /// down stops its connection, too. If the node's history was not read, [#judge] now decides whether the node is online.
    void settle(Node node) {
        Optional<Primitive> connection = node.connection();
        if (!node.isPacemakerRemote()) return;
        var condition = builder.of(node);
        if (condition.shuttingDown)
            connection.ifPresent(it -> builder.of(it).requestedRole = Role.STOPPED);
        if (!condition.historyRead) judge(condition);
    }
}
