package io.systole.scheduler.placement.decision;

import io.systole.model.Role;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The result of placement for one resource, as an [Assignment] stores it.
///
/// @param node        where it will run; always empty for a collective
/// @param current     its current role; an instance that may be promoted counts as unpromoted
/// @param next        the role it will have; UNKNOWN: started if it has a node, otherwise stopped
/// @param managed     whether the cluster may act on it
/// @param blocked     whether it has failed and can't be recovered, so that nothing may be done to it
/// @param priority    its priority, which the choice of promoted instances may have raised
/// @param scores      its final scores
/// @param exclusive   it may be probed only where a location names the node
/// @param children    a collective's members or instances, in the order in which placement has sorted them
public record ResourcePlacement(
        Optional<Node> node,
        Role current,
        Role next,
        boolean managed,
        boolean blocked,
        int priority,
        NodeScores scores,
        boolean exclusive,
        List<Resource> children) {
    public ResourcePlacement {
        children = List.copyOf(children);
    }

    /// Returns a copy with the children sorted by instance number.
    ResourcePlacement numbered() {
        var sorted = new ArrayList<>(children);
        sorted.sort(Comparator.comparingInt(instance -> instance.instanceNumber().orElse(0)));
        return new ResourcePlacement(
                node, current, next, managed, blocked, priority, scores, exclusive, sorted);
    }

    /// Returns a copy without scores for these nodes.
    ResourcePlacement without(List<Node> excludedNodes) {
        var fewer = scores.copy();
        excludedNodes.forEach(fewer::remove);
        return new ResourcePlacement(
                node, current, next, managed, blocked, priority, fewer, exclusive, children);
    }
}
