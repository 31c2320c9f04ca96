package io.systole.scheduler.placement.preference;

import io.systole.cib.config.NodeDefinition;
import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.inventory.ResourceDiscovery;
import io.systole.scheduler.placement.decision.NodeScores;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Creates the score table of each resource, before any constraint is applied. In a symmetric cluster a table contains every node
/// that was known when the resource was read, with the node's own score. In an asymmetric cluster it is empty.
///
/// Resources are read from the CIB in order, and a bundle's nodes are created when the bundle is read. A resource that comes
/// before the bundle has entries for these nodes only if the CIB lists them as nodes. These rules have no purpose of their
/// own: they reproduce the tables of Pacemaker's scheduler, which depend on the order of reading.
final class InitialScores {
    /// The score of a bundled instance for its own replica's node, as in Pacemaker.
    private static final Score INSIDE = new Score(500);

    private final Inventory inventory;
    private final Set<String> configuredNodes = new HashSet<>();

    private InitialScores(Inventory inventory) {
        this.inventory = inventory;
        for (NodeDefinition node : inventory.cib().configuration().nodes())
            configuredNodes.add(node.name());
    }

    /// Returns the tables, by resource index.
    static List<NodeScores> of(Inventory inventory) {
        var initial = new InitialScores(inventory);
        var tables = new ArrayList<NodeScores>();
        for (Resource resource : inventory.all()) tables.add(initial.tableOf(resource));
        for (Resource resource : inventory.topLevel())
            if (resource instanceof Bundle bundle) initial.confineBundleParts(bundle, tables);
        return tables;
    }

    private NodeScores tableOf(Resource resource) {
        var table = new NodeScores(inventory.nodes());
        if (!inventory.options().symmetric() && !isGuestConnection(resource)) return table;
        for (Node node : inventory.nodes()) {
            if (node.isInsideBundle()) enterBundleNode(table, node, resource);
            else if (wasKnown(node, resource)) enter(table, node, node.configuredScore());
        }
        return table;
    }

    /// Whether the resource is the connection to a guest node. It gets entries for all nodes even in an asymmetric
    /// cluster.
    private static boolean isGuestConnection(Resource resource) {
        return resource instanceof Primitive primitive
                && primitive.isConnection()
                && primitive.meta("container").isPresent();
    }

    /// Whether the node existed when the resource was read. The node of a removed connection is known only from the
    /// status, so only resources after that connection have an entry for it.
    private boolean wasKnown(Node node, Resource resource) {
        if (configuredNodes.contains(node.name().value()) || node.connection().isEmpty())
            return true;
        Primitive connection = node.connection().get();
        return !connection.isRemoved() || resource.index() > connection.index();
    }

    /// Adds the entry for the guest node inside a bundle's container, if Pacemaker would have one.
    ///
    /// - A resource that was read after the bundle had created the node has an entry only in an asymmetric cluster, where
    ///   only the connections to guest nodes get entries at all. The entry is a ban.
    /// - A resource that was read before has an entry only if the CIB lists the node. That is a ban too, except that the
    ///   parts of the same bundle get the node's own score, and the bundle itself gets no entry.
    private void enterBundleNode(NodeScores table, Node node, Resource resource) {
        boolean isReadAfterNode = resource.index() >= node.bundleNodeSince();
        boolean isEntered =
                isReadAfterNode
                        ? !inventory.options().symmetric()
                        : configuredNodes.contains(node.name().value());
        if (!isEntered) return;
        var bundle = node.connection().map(Resource::topIncludingBundle);
        boolean inTheSameBundle = bundle.filter(resource.topIncludingBundle()::equals).isPresent();
        if (isReadAfterNode || !inTheSameBundle) {
            enter(table, node, Score.MINUS_INFINITY);
            table.setDiscovery(node, ResourceDiscovery.NEVER);
        } else if (!(resource instanceof Bundle)) {
            enter(table, node, node.configuredScore());
        }
    }

    private static void enter(NodeScores table, Node node, Score score) {
        table.set(node, score, Cause.NODE, "");
        table.setDiscovery(node, ResourceDiscovery.ALWAYS);
    }

    /// Whether the resource is, or belongs to, the instance inside a bundle's container.
    static boolean isInsideBundleNode(Resource resource) {
        return resource instanceof Primitive
                && resource.isBundled()
                && resource.parent().filter(Clone.class::isInstance).isPresent();
    }

    /// Confines each bundled instance to its replica's node, and keeps the replicas' connections off remote and guest
    /// nodes.
    private void confineBundleParts(Bundle bundle, List<NodeScores> tables) {
        for (Bundle.Replica replica : bundle.replicas()) {
            Node node = replica.node().orElse(null);
            if (node != null) {
                bundle.inner().ifPresent(inner -> banFrom(node, tables.get(inner.index())));
                Primitive instance = replica.instance().orElse(null);
                if (instance != null) {
                    var table = new NodeScores(inventory.nodes());
                    table.set(node, INSIDE, Cause.BUNDLE, bundle.id());
                    table.setDiscovery(node, ResourceDiscovery.EXCLUSIVE);
                    tables.set(instance.index(), table);
                }
            }
            Primitive connection = replica.connection().orElse(null);
            if (connection != null) {
                var table = tables.get(connection.index());
                for (Node it : table.nodes()) if (it.isConnected()) banFrom(it, table);
            }
        }
    }

    private static void banFrom(Node node, NodeScores table) {
        table.ban(node, Cause.BUNDLE, "");
    }
}
