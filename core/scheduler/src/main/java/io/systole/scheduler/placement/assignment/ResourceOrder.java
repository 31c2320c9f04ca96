package io.systole.scheduler.placement.assignment;

import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.decision.MergeSort;
import io.systole.scheduler.placement.decision.NodeScores;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Sorts the top-level resources for placement if nodes have limited capacity: by priority, then by the score of the current
/// node, then by the scores of the best nodes. The order is Pacemaker's. It matters because earlier resources get the
/// capacity first.
final class ResourceOrder {
    private final AssignmentContext context;

    /// All nodes, the best first, by their own score (−INFINITY if a node can't run anything) and their load.
    private final List<Node> bestNodes;

    private final Map<Resource, NodeScores> preferences = new HashMap<>();

    private ResourceOrder(AssignmentContext context) {
        this.context = context;
        this.bestNodes =
                context.builder
                        .order()
                        .sorted(
                                context.inventory.nodes(),
                                node -> context.builder.of(node).recordScore(),
                                /* preferred= */ Optional.empty());
    }

    static List<Resource> sorted(List<Resource> resources, AssignmentContext context) {
        var order = new ResourceOrder(context);
        Comparator<Resource> byPriority = Comparator.comparingInt(Resource::priority).reversed();
        return MergeSort.sorted(resources, byPriority.thenComparing(order::comparePreferences));
    }

    /// Returns the resource's scores plus the preferences of the resources that it is colocated with.
    private NodeScores preferencesOf(Resource resource) {
        return preferences.computeIfAbsent(resource, context.preferences::forSorting);
    }

    private int comparePreferences(Resource a, Resource b) {
        int byCurrentNode = scoreOfCurrentNode(b).compareTo(scoreOfCurrentNode(a));
        if (byCurrentNode != 0) return byCurrentNode;
        NodeScores ofB = preferencesOf(b);
        NodeScores ofA = preferencesOf(a);
        for (Node node : bestNodes) {
            int byNode = ofB.of(node).compareTo(ofA.of(node));
            if (byNode != 0) return byNode;
        }
        return 0;
    }

    private Score scoreOfCurrentNode(Resource resource) {
        return context.situation
                .currentNode(resource)
                .map(node -> preferencesOf(resource).of(node))
                .orElse(Score.MINUS_INFINITY);
    }
}
