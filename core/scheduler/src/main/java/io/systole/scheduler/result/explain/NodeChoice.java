package io.systole.scheduler.result.explain;

import io.systole.model.NodeName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Shows how the node of a resource was chosen: the result, and the rating of every node.
///
/// @param place     empty if the resource got no node
/// @param standings the chosen node first, then by score, then in natural name order
public record NodeChoice(String resource, Optional<NodeName> place, List<NodeRating> standings) {
    public NodeChoice {
        standings = List.copyOf(standings);
    }

    /// Returns the node to which the resource could most easily be moved instead: the one with the fewest obstacles, and among
    /// equals the one with the better score.
    public Optional<NodeRating> alternative() {
        return standings.stream()
                .filter(standing -> !standing.chosen())
                .min(Comparator.comparingInt(it -> it.isPossible() ? 0 : it.obstacles().size()));
    }
}
