package io.systole.scheduler.placement.capacity;

import io.systole.model.Behavior;
import io.systole.model.Policy;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Utilization;
import io.systole.scheduler.placement.decision.NodeScores;
import io.systole.scheduler.placement.decision.Placements;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Finds the nodes that have too little free capacity for a resource.
///
/// If some node has room for the resource and all that must run with it, every node without that much room is too small.
/// Otherwise a node is too small only if it lacks room for the resource alone, and the node with the most free capacity is
/// recommended.
///
/// @param tooSmall the nodes to ban, among those that the scores still allow
/// @param recommended the node with the most free capacity, if no node has room for all
public record CapacityFilter(List<Node> tooSmall, Optional<Node> recommended) {
    public static final CapacityFilter NO_LIMIT = new CapacityFilter(List.of(), Optional.empty());

    /// Applies the rule to the nodes that are usable and not banned for the resource.
    ///
    /// @param need the utilization of the resource
    /// @param needOfAll the utilization of the resource and of all that must run on its node
    /// @param policy decides which of several equally capable nodes is recommended
    public static CapacityFilter of(
            Primitive resource,
            Utilization need,
            Utilization needOfAll,
            Function<Node, Utilization> free,
            Placements placements,
            Policy policy) {
        NodeScores scores = placements.scores(resource);
        var open = new ArrayList<Node>();
        for (Node node : scores.nodes()) if (placements.isOpen(node, scores)) open.add(node);
        var tooSmallForAll = tooSmall(open, needOfAll, free);
        if (tooSmallForAll.size() < open.size())
            return new CapacityFilter(tooSmallForAll, /* recommended= */ Optional.empty());
        // Pacemaker breaks a tie by the order of its hash table. Under continuity a tie recommends
        // no node, so that it gives a resource no reason to move.
        var recommended =
                policy.has(Behavior.BALANCE_CALMLY)
                        ? mostCapable(open, free)
                        : firstMostCapable(inHashOrder(scores, open), free);
        return new CapacityFilter(tooSmall(open, need, free), recommended);
    }

    private static List<Node> inHashOrder(NodeScores scores, List<Node> nodes) {
        return HashTableOrder.of(scores.nodes()).stream().filter(nodes::contains).toList();
    }

    private static List<Node> tooSmall(
            List<Node> nodes, Utilization need, Function<Node, Utilization> free) {
        var small = new ArrayList<Node>();
        for (Node node : nodes) if (!free.apply(node).suffices(need)) small.add(node);
        return small;
    }

    /// Returns the node with the most free capacity; on a tie, the first of them.
    private static Optional<Node> firstMostCapable(
            List<Node> nodes, Function<Node, Utilization> free) {
        return nodes.stream()
                .reduce((best, node) ->
                        free.apply(node).compareFreeCapacity(free.apply(best)) < 0 ? node : best);
    }

    /// Returns the node with the most free capacity; empty on a tie.
    private static Optional<Node> mostCapable(List<Node> nodes, Function<Node, Utilization> free) {
        Optional<Node> best = Optional.empty();
        boolean tied = false;
        for (Node node : nodes) {
            // Negative if the node has more free capacity than the best one so far.
            int order =
                    best.isEmpty()
                            ? -1
                            : free.apply(node).compareFreeCapacity(free.apply(best.get()));
            if (order < 0) best = Optional.of(node);
            if (order <= 0) tied = order == 0;
        }
        return tied ? Optional.empty() : best;
    }
}
