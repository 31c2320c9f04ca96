package io.systole.scheduler.result.explain;

import io.systole.model.NodeName;
import io.systole.model.Score;
import java.util.List;

/// The rating of one node in the placement of a resource: the node's score, the parts of the score, and the obstacles.
///
/// @param score     the final score; −INFINITY if the node was never considered
/// @param weights   the parts of the score, the earliest first; those of 0 are left out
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
