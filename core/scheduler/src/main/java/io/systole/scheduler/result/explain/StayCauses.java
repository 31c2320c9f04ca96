package io.systole.scheduler.result.explain;

import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.ArrayList;
import java.util.List;

/// Explains why a resource stays on its node, and which preferences for other nodes have no effect. A part of [CauseSearch].
///
/// A [ScorePart] is one contribution to a node's score, such as a constraint or stickiness. Constraints are named only for
/// a *unique* resource, one that is not an interchangeable instance of an anonymous clone.
record StayCauses(CauseSearch search, DecidedPlan decided) {
    /// Returns the preferences for other nodes that have no effect, and the constraints against this node that are
    /// outweighed. If there are none, returns the plain reason that the resource stays.
    List<Cause> of(Primitive primitive, Node node) {
        var found = new ArrayList<Cause>();
        // Each preference for another node is followed by what keeps the resource off that node.
        for (Reason.InVain it : preferredElsewhere(primitive, node))
            found.add(
                    it.causedBy(
                            search.against(
                                    leader(primitive),
                                    decided.inventory.node(it.node().value()).orElseThrow())));
        var scores = decided.assignment.scores(leader(primitive));
        var parts = ScorePart.of(scores, node);
        var against =
                parts.stream().filter(it -> it.isConstraint() && it.points().isNegative()).toList();
        // Constraints speak against this node, but the positive parts of its score outweigh them.
        if (primitive.isUnique() && !against.isEmpty() && !scores.of(node).isNegative()) {
            var positive =
                    ScorePart.merged(
                            parts.stream().filter(it -> it.points().points() > 0).toList());
            found.add(
                    new Reason.Overruled(primitive.plainName(), node.name(), against, positive)
                            .asLeaf());
        }
        if (!found.isEmpty()) return List.copyOf(found);
        List<ScorePart> favouring =
                primitive.isUnique() ? ScorePart.positiveConstraints(scores, node) : List.of();
        var otherUsableNodes =
                scores.nodes().stream()
                        .filter(it -> it != node && decided.assignment.of(it).isUsable());
        // The scores of a resource with a parent or a colocation may exclude nodes only because its
        // partners are not there. So they don't prove that no other node could run it.
        boolean followsOthers =
                primitive.parent().isPresent() || !decided.index.primaries(primitive).isEmpty();
        boolean hasChoice =
                followsOthers || otherUsableNodes.anyMatch(it -> !scores.of(it).isNegative());
        var stays = new Reason.Stays(primitive.plainName(), node.name(), favouring, hasChoice);
        return List.of(
                stays.causedBy(
                        new NodeObstacles(search, decided)
                                .originsOfPoints(leader(primitive), favouring, node)));
    }

    /// Returns a reason for each node that constraints favour over this one.
    List<Reason.InVain> preferredElsewhere(Primitive primitive, Node node) {
        var scores = decided.assignment.scores(leader(primitive));
        Score here = ScorePart.sum(ScorePart.positiveConstraints(scores, node));
        var found = new ArrayList<Reason.InVain>();
        for (Node other : scores.nodes()) {
            var parts = ScorePart.positiveConstraints(scores, other);
            if (primitive.isUnique() && ScorePart.sum(parts).compareTo(here) > 0)
                found.add(new Reason.InVain(primitive.plainName(), other.name(), parts));
        }
        return found;
    }

    /// Returns the resource whose scores have decided the node: the first member if the primitive runs with its group, otherwise
    /// the primitive itself.
    private Primitive leader(Primitive primitive) {
        Primitive first = primitive.top().primitives().getFirst();
        return primitive.top() instanceof Group
                        && decided.assignment.node(first).equals(decided.assignment.node(primitive))
                ? first
                : primitive;
    }
}
