package io.systole.scheduler.placement.decision;

import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.NodeCondition;
import java.util.List;
import java.util.Optional;

/// A view of the placement in progress, for the code that calculates colocations, capacity and promotions. Its results change as
/// more resources are placed.
public interface Placements {
    /// Whether placement has not processed the resource yet. A resource that was processed may still have no node.
    boolean isUnassigned(Resource resource);

    Optional<Node> node(Primitive resource);

    /// Returns the score that the resource had for its node when it was placed there.
    Score scoreWhenPlaced(Primitive resource);

    NodeScores scores(Resource resource);

    /// Returns the children in their current order. Clone instances are sorted while they are placed.
    List<? extends Resource> children(Resource resource);

    /// Returns the role before the transition; for a collective, the highest role of its primitives.
    Role currentRole(Resource resource);

    /// Returns the role decided so far; UNKNOWN means no particular one.
    Role nextRole(Resource resource);

    boolean isManaged(Resource resource);

    boolean isBlocked(Resource resource);

    int priority(Resource resource);

    /// Whether the resource is active before the transition.
    boolean isActive(Resource resource);

    /// Whether the resource, or a part of it, has a [FixedPlacement].
    boolean isHeld(Resource resource);

    /// Whether the resource, or a part of it, has a [Hold], which fixes its role as well.
    boolean keepsRole(Resource resource);

    /// Whether the resource runs on exactly one node and has not failed.
    boolean runsWithoutFailure(Resource resource);

    NodeCondition of(Node node);

    /// Returns the ranking of nodes under the current load.
    NodeOrder order();

    /// Whether the node can run new resources, regardless of scores.
    default boolean isUsable(Node node) {
        return of(node).isUsable();
    }

    /// Returns the nodes that can't run new resources.
    List<Node> unusable();

    /// Whether the node can run new resources, and these scores don't ban it.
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
