package io.systole.scheduler.placement.decision;

import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.ClusterOptions.PlacementStrategy;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Utilization;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Decides which of two nodes is better, based on scores and the current load.
///
/// A higher score wins; then, depending on the placement strategy, the node with more free capacity and the one with
/// fewer resources; then the node where the resource already is; finally the name. A node that can't run anything
/// counts as banned.
public final class NodeOrder {
    /// The current load of nodes.
    public interface Load {
        boolean isUsable(Node node);

        Utilization free(Node node);

        /// How many primitives have been assigned to the node so far.
        int resources(Node node);
    }

    private final PlacementStrategy strategy;
    private final Load load;

    public NodeOrder(PlacementStrategy strategy, Load load) {
        this.strategy = strategy;
        this.load = load;
    }

    /// Returns the nodes that have a score, the best first.
    ///
    /// @param preferred the node that wins a tie, usually the one where the resource runs
    public List<Node> sorted(NodeScores scores, Optional<Node> preferred) {
        return sorted(scores.nodes(), scores::of, preferred);
    }

    public List<Node> sorted(
            List<Node> nodes, Function<Node, Score> scores, Optional<Node> preferred) {
        return MergeSort.sorted(nodes, by(scores, preferred));
    }

    /// The comparison of free capacity is not transitive, so this is no order in the strict sense.
    private Comparator<Node> by(Function<Node, Score> scores, Optional<Node> preferred) {
        return (a, b) -> {
            int byScore = score(b, scores).compareTo(score(a, scores));
            if (byScore != 0) return byScore;
            int byLoad = compareLoad(a, b);
            if (byLoad != 0) return byLoad;
            if (preferred.isPresent() && a != b) {
                if (preferred.get() == a) return -1;
                if (preferred.get() == b) return 1;
            }
            return a.name().value().compareTo(b.name().value());
        };
    }

    private Score score(Node node, Function<Node, Score> scores) {
        return load.isUsable(node) ? scores.apply(node) : Score.MINUS_INFINITY;
    }

    private int compareLoad(Node a, Node b) {
        return switch (strategy) {
            case MINIMAL -> 0;
            case BALANCED -> {
                int byRoom = load.free(a).compareFreeCapacity(load.free(b));
                yield byRoom != 0 ? byRoom : compareResources(a, b);
            }
            case DEFAULT, UTILIZATION -> compareResources(a, b);
        };
    }

    private int compareResources(Node a, Node b) {
        return Integer.compare(load.resources(a), load.resources(b));
    }
}
