package io.systole.scheduler.placement;

import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.situation.NodeCondition;
import java.util.List;
import java.util.Optional;

/// The placement of resources as far as it is decided. The answers change while placement is in progress.
public interface Placements {
    /// Not processed yet. A resource that was processed may still have no node.
    boolean isUnassigned(Resource resource);

    Optional<Node> node(Primitive resource);

    /// The score the resource had for its node when it was placed there.
    Score scoreWhenPlaced(Primitive resource);

    NodeScores scores(Resource resource);

    /// Children in their current order. Clone instances are sorted while they are placed.
    List<? extends Resource> children(Resource resource);

    /// For a collective the highest role of its primitives.
    Role currentRole(Resource resource);

    /// The role decided so far; UNKNOWN: no particular one.
    Role nextRole(Resource resource);

    boolean isManaged(Resource resource);

    boolean isBlocked(Resource resource);

    int priority(Resource resource);

    boolean isActive(Resource resource);

    /// Whether the resource, or a part of it, has a [FixedPlacement].
    boolean isHeld(Resource resource);

    /// Whether the resource, or a part of it, has a [Hold], which fixes its role as well.
    boolean keepsRole(Resource resource);

    /// Whether it runs on exactly one node and has not failed.
    boolean runsWithoutFailure(Resource resource);

    NodeCondition of(Node node);

    NodeOrder order();

    /// Whether the node can run new resources, regardless of scores.
    default boolean isUsable(Node node) {
        return of(node).isUsable();
    }

    /// Nodes that can't run new resources.
    List<Node> unusable();

    /// Whether the node can run new resources and is not banned for this one.
    default boolean isOpen(Node node, NodeScores scores) {
        return scores.has(node) && !scores.of(node).isNegative() && isUsable(node);
    }

    default boolean hasOpenNode(NodeScores scores) {
        for (Node node : scores.nodes()) if (isOpen(node, scores)) return true;
        return false;
    }

    /// The node that all assigned primitives of the resource share; empty if there is none or more than one.
    default Optional<Node> location(Resource resource) {
        return CollectiveLocation.shared(resource, this::node);
    }

    /// Whether the resource, or a part of it, is blocked.
    default boolean isBlockedWithin(Resource resource) {
        if (isBlocked(resource)) return true;
        for (Resource child : resource.children()) if (isBlockedWithin(child)) return true;
        return false;
    }
}
