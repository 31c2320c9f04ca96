package io.systole.scheduler.placement.decision;

import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.Optional;

/// A score at the moment when placement used it: one line of `systole simulate --show-scores`.
public sealed interface ScoreLine {
    /// The kind of resource that was being placed.
    enum Stage {
        PRIMITIVE,
        GROUP,
        CLONE,
        BUNDLE
    }

    /// A resource's score for running on a node.
    record Allocation(Stage stage, Resource resource, Node node, Score score)
            implements ScoreLine {}

    /// An instance's score for the promoted role on its assigned node, if it has one.
    record Promotion(Resource instance, Optional<Node> node, Score score) implements ScoreLine {}
}
