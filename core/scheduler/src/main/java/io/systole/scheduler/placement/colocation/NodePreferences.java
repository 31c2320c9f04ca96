package io.systole.scheduler.placement.colocation;

import io.systole.model.Score;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.constraint.Location;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.decision.NodeScores;
import io.systole.scheduler.placement.decision.Placements;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Calculates the node preferences that a resource, the *source*, passes on to another one, the *target*, with which it is
/// colocated. For example, if web must run with db and prefers node1, db prefers node1, too.
///
/// A *place* is a set of nodes with the same value of the colocation's node attribute; by default, a single node.
record NodePreferences(
        Placements placements, SamePlace places, Influence influence, Constraints constraints) {
    /// A score for one node, never 0.
    record Preference(Node node, Score score) {}

    /// Returns the preferences of `source`, weakened by `factor`. The rules are Pacemaker's.
    ///
    /// @param via    the colocation through which the preferences are passed on
    /// @param target the resource that gets the preferences
    /// @param scores the target's scores; only their nodes count
    /// @param factor the fraction of a preference that remains after the colocations on the path have weakened it;
    ///     negative if the resources avoid each other
    List<Preference> of(
            Resource source, Colocation via, Resource target, NodeScores scores, float factor) {
        var weakened = new ArrayList<Preference>();
        boolean displacesPrimary = factor < 0 && mayDisplacePrimary(via);
        int stickiness = via.primary().options().stickiness();
        for (Preference full : atFullStrength(source, via, target, scores)) {
            // A negative factor would turn a dislike into a preference. But if web must avoid db,
            // and web dislikes node1, that does not make db prefer node1. It does only if web has a
            // single possible node, and the dislike outweighs the stickiness of db.
            boolean ignored =
                    factor < 0
                            && full.score().isNegative()
                            && !(displacesPrimary && stickiness < -full.score().points());
            int points = ignored ? 0 : ScoreFactor.apply(factor, full.score());
            if (points != 0) weakened.add(new Preference(full.node(), Score.of(points)));
        }
        return weakened;
    }

    /// Returns the source's score for each of the target's nodes: the best score in the same place, or −INFINITY if no node
    /// there is usable. The first branch is a shortcut for the usual case that each node is a place of its own.
    private List<Preference> atFullStrength(
            Resource source, Colocation via, Resource target, NodeScores scores) {
        var found = new ArrayList<Preference>();
        NodeScores own = scoresOf(source, via);
        if (places.isUniquePerNode(via.attribute())) {
            for (Node node : own.nonZeroNodes())
                if (scores.has(node) && placements.isUsable(node))
                    found.add(new Preference(node, own.of(node)));
            for (Node node : placements.unusable())
                if (scores.has(node)) found.add(new Preference(node, Score.MINUS_INFINITY));
        } else {
            for (Node node : scores.nodes()) {
                Optional<String> place = places.value(target, node, via.attribute());
                found.add(new Preference(node, best(source, own, place, via.attribute())));
            }
        }
        return found;
    }

    /// The highest score of a usable node in this place; −INFINITY if there is none.
    private Score best(Resource source, NodeScores own, Optional<String> place, String attribute) {
        Score best = Score.MINUS_INFINITY;
        for (Node node : own.nodes()) {
            if (!placements.isUsable(node) || own.of(node).compareTo(best) <= 0) continue;
            if (SamePlace.isEqual(place, places.value(source, node, attribute)))
                best = own.of(node);
        }
        return best;
    }

    /// Whether the dependent of a negative colocation may drive its primary away. It may if only one node is possible for the
    /// dependent, and its preferences count for the primary. With `influence=false` they don't move an active one.
    private boolean mayDisplacePrimary(Colocation via) {
        if (!influence.affectsPrimary(via)) return false;
        NodeScores scores = placements.scores(via.dependent());
        int possible = 0;
        for (Node node : scores.nodes()) if (!scores.of(node).isNegative() && ++possible > 1) break;
        return possible == 1;
    }

    /// Returns the source's scores. A group's locations were applied only to its first member. So they are added here if the
    /// source is a later member with a colocation of its own (`explicit`). A node that has no score yet starts at zero.
    private NodeScores scoresOf(Resource source, Colocation via) {
        NodeScores own = placements.scores(source);
        boolean explicit = source == via.dependent() && via.explicit();
        if (!explicit
                || !(source.parent().orElse(null) instanceof Group group)
                || source == group.first()) return own;
        var all = own.copy();
        for (Location location : constraints.locations(group)) {
            if (!location.appliesTo(placements.nextRole(source))) continue;
            for (Location.NodeScore nodeScore : location.nodeScores())
                all.add(
                        nodeScore.node(),
                        /* ofNode= */ Score.ZERO,
                        nodeScore.score(),
                        Cause.LOCATION,
                        location.id());
        }
        return all;
    }
}
