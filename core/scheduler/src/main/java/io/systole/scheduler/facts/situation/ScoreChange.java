package io.systole.scheduler.facts.situation;

import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Resource;

/// A change of a resource's node scores that results from its history, such as a ban after a failure. Changes are listed in the
/// order in which the status is read.
public sealed interface ScoreChange {
    Resource resource();

    String reason();

    /// Adds to the score on one node: children first, then the resource itself.
    record Add(Resource resource, Node node, Score score, String reason) implements ScoreChange {}

    /// Adds to the score on every node, recursively.
    record AddEverywhere(Resource resource, Score score, String reason) implements ScoreChange {}

    /// Sets the resource's own scores, not those of its children, to −INFINITY on all nodes.
    record BanFromAll(Resource resource, String reason) implements ScoreChange {}
}
