package io.systole.scheduler.placement.colocation;

import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.decision.Placements;
import java.util.Optional;

/// Decides whether two nodes count as the same place for a colocation. They do if they have the same value of the colocation's
/// node attribute, by default the node name. Two nodes without the attribute are the same place, too.
///
/// A guest node has the attributes of the host that it will run on, if the resource is inside a bundle or has
/// `container-attribute-target=host`.
public final class SamePlace {
    private static final String NAME = "#uname";

    private final Placements placements;
    private final boolean onlyClusterNodes;

    public SamePlace(Placements placements, Inventory inventory) {
        this.placements = placements;
        this.onlyClusterNodes = !inventory.hasRemoteNodes();
    }

    /// Whether the attribute has a different value on every node.
    boolean isUniquePerNode(String attribute) {
        return onlyClusterNodes && attribute.equals(NAME);
    }

    public boolean isSame(
            Resource first, Node firstNode, Resource second, Node secondNode, String attribute) {
        if (attribute.equals(NAME) && firstNode.isClusterNode() && secondNode.isClusterNode())
            return firstNode == secondNode;
        return isEqual(value(first, firstNode, attribute), value(second, secondNode, attribute));
    }

    static boolean isEqual(Optional<String> first, Optional<String> second) {
        if (first.isEmpty() || second.isEmpty()) return first.isEmpty() && second.isEmpty();
        return first.get().equalsIgnoreCase(second.get());
    }

    /// Returns the value of the attribute that counts for this resource on this node.
    Optional<String> value(Resource resource, Node node, String attribute) {
        if (!node.isGuest() || !usesHostAttributes(resource, node))
            return node.attribute(attribute);
        return hostOf(node).flatMap(host -> host.attribute(attribute));
    }

    private static boolean usesHostAttributes(Resource resource, Node node) {
        if (node.kind() == Node.Kind.BUNDLE
                && resource.isBundled()
                && resource.top() instanceof Clone) return true;
        return resource.usesHostAttributes();
    }

    /// Returns the node of the VM or container that runs the guest node; empty until that resource is placed.
    Optional<Node> hostOf(Node guest) {
        return guest.launcher().flatMap(placements::node);
    }
}
