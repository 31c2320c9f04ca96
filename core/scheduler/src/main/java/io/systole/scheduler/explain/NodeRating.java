package io.systole.scheduler.explain;

import io.systole.model.NodeName;
import io.systole.model.Score;
import java.util.List;

/// How a node stood when a place was sought for a resource.
///
/// @param score     the final score; −INFINITY if the node was never thought of
/// @param weights   what made the score, the earliest first; what adds nothing is left out
/// @param obstacles why it was rejected; empty for the node that was chosen
public record NodeRating(
        NodeName node,
        boolean chosen,
        Score score,
        List<ScorePart> weights,
        List<Cause> obstacles) {
    public NodeRating {
        weights = List.copyOf(weights);
        obstacles = List.copyOf(obstacles);
    }

    /// Whether nothing but preferences could keep the resource away.
    public boolean isPossible() {
        return obstacles.stream().map(Cause::reason).allMatch(NodeObstacles::isPreference);
    }
}
