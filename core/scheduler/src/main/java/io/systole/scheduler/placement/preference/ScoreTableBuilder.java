package io.systole.scheduler.placement.preference;

import io.systole.model.Score;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.NodeScores;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import java.util.BitSet;
import java.util.List;

/// Holds the score tables of all resources while [Preferences] and its steps fill them.
///
/// @param exclusive by resource index: the resource may be probed, and may run, only on nodes that a location names. That always
///     holds for the instances inside a bundle
record ScoreTableBuilder(
        Inventory inventory,
        Situation situation,
        Constraints constraints,
        List<NodeScores> tables,
        BitSet exclusive) {
    ScoreTableBuilder(Inventory inventory, Situation situation, Constraints constraints) {
        this(inventory, situation, constraints, InitialScores.of(inventory), new BitSet());
        for (Resource resource : inventory.all())
            if (InitialScores.isInsideBundleNode(resource)) markExclusive(resource);
    }

    NodeScores of(Resource resource) {
        return tables.get(resource.index());
    }

    /// Whether the cluster may act on the resource. A lost ticket can freeze it.
    boolean isManaged(Resource resource) {
        return situation.of(resource).managed() && !constraints.isFrozen(resource);
    }

    void markExclusive(Resource resource) {
        exclusive.set(resource.index());
    }

    boolean isExclusive(Resource resource) {
        return exclusive.get(resource.index());
    }

    /// Adds to the resource's score on a node. A new entry starts with the node's own score, which is −INFINITY if the node
    /// can't run anything. `cause` and `detail` are kept to explain the score.
    void add(Resource resource, Node node, Score score, Cause cause, String detail) {
        of(resource).add(node, situation.of(node).recordScore(), score, cause, detail);
    }

    /// Adds the score to the resource and all its descendants, the children first.
    void addDeep(Resource resource, Node node, Score score, Cause cause, String detail) {
        for (Resource child : resource.children()) addDeep(child, node, score, cause, detail);
        add(resource, node, score, cause, detail);
    }

    void banEverywhere(Resource resource, Cause cause, String detail) {
        for (Node node : inventory.nodes()) of(resource).ban(node, cause, detail);
    }
}
