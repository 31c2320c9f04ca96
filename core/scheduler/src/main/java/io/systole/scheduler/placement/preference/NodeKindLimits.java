package io.systole.scheduler.placement.preference;

import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.decision.NodeScores;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;

/// Restricts resources to the kind of node on which they can run. Connections, fence devices and resources that contain guest
/// nodes stay on cluster nodes, and resources inside a guest node stay on it.
final class NodeKindLimits {
    private NodeKindLimits() {}

    static void apply(ScoreTableBuilder builder) {
        // Without a remote or guest node there is nothing to restrict.
        if (builder.inventory().nodes().stream().noneMatch(Node::isConnected)) return;
        for (Resource resource : builder.inventory().topLevel())
            resource.forEachPrimitive(primitive -> confine(primitive, builder));
    }

    private static void confine(Primitive primitive, ScoreTableBuilder builder) {
        if (!builder.isManaged(primitive)) return;
        var launcher = primitive.launcher();
        if (launcher.isPresent() && primitive.isConnection()) {
            // This is a guest node's connection. Its launcher, the VM, must run on a cluster node.
            if (!primitive.isBundled()) banRemoteNodes(builder.of(launcher.get()));
        } else {
            // A resource whose meta-attribute `container` names a remote or guest node runs only
            // there.
            Constraints.confiningConnection(primitive)
                    .flatMap(Primitive::remoteNode)
                    .ifPresent(only -> keepOn(only, builder.of(primitive)));
        }
        if (primitive.isConnection() || primitive.isFenceDevice())
            banRemoteNodes(builder.of(primitive));
    }

    /// Bans the resource from all remote and guest nodes. One without a connection can't be reached, and so needs no ban.
    private static void banRemoteNodes(NodeScores table) {
        for (Node node : table.nodes())
            if (node.connection().isPresent())
                table.ban(node, Cause.NOT_FOR_REMOTE_NODES, /* detail= */ "");
    }

    private static void keepOn(Node only, NodeScores table) {
        for (Node node : table.nodes())
            if (node != only) table.ban(node, Cause.NOT_FOR_REMOTE_NODES, only.name().value());
    }
}
