package io.systole.scheduler.placement.colocation;

import io.systole.model.Score;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.constraint.ColocationPartners;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.decision.NodeScores;
import io.systole.scheduler.placement.decision.Placements;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import java.util.BitSet;
import java.util.List;

/// Adds the preferences of all directly and indirectly colocated resources to one resource's scores, by a depth-first
/// walk along the colocations. No path visits a resource twice, which breaks loops. Each colocation on a path weakens
/// the preferences behind it by its score divided by INFINITY. The results are the same as Pacemaker's.
public final class PreferencePropagation {
    private static final float INFINITY = Score.INFINITY.points();

    /// Which colocations are followed from a resource: those in which it is the primary, or those in which it is the
    /// dependent.
    enum Direction {
        TO_DEPENDENTS,
        TO_PRIMARIES
    }

    /// What to do with scores that the dependents' preferences turn negative.
    public enum Negative {
        KEEP,
        /// A positive score that turns negative becomes 1, and a score of 0 stays, so that the node remains possible.
        AVOID
    }

    /// What to do if the dependent's preferences leave no usable node.
    public enum IfNoNodeLeft {
        KEEP,
        /// Ignore the dependent's preferences.
        ROLL_BACK
    }

    /// Shared by all walks.
    record Context(
            Placements placements,
            Influence influence,
            ColocationPartners partners,
            NodePreferences preferences,
            StepBudget budget) {}

    private final Context context;

    /// The resource to whose scores the preferences are added.
    private final Resource target;

    private final Direction direction;
    private final Negative negative;

    /// The resources on the current path.
    private final BitSet path = new BitSet();

    /// Nodes whose scores turned negative although they must stay possible: banned for now, set to 1 later.
    private final BitSet keptPossible = new BitSet();

    PreferencePropagation(
            Context context, Resource target, Direction direction, Negative negative) {
        this.context = context;
        this.target = target;
        this.direction = direction;
        this.negative = negative;
    }

    /// Leaves out a resource and everything that can be reached only through it.
    void exclude(Resource resource) {
        path.set(resource.index());
    }

    /// Returns the scores plus the preferences of all resources that can be reached from `resource`. A dependent that
    /// may not influence its primary (`influence=false`) is left out.
    NodeScores addFrom(Resource resource, NodeScores scores, float factor) {
        NodeScores sum = scores;
        for (Colocation next : colocationsOf(resource))
            if (direction == Direction.TO_PRIMARIES || context.influence().affectsPrimary(next))
                sum = add(partnerIn(next), next, sum, factor, IfNoNodeLeft.ROLL_BACK);
        return sum;
    }

    /// Follows one colocation. Returns the scores plus the preferences of `source` and of all resources beyond it.
    ///
    /// @param source the resource in the colocation whose preferences are added
    /// @param factor the fraction of a preference that remains after the earlier colocations on the path
    NodeScores add(
            Resource source,
            Colocation colocation,
            NodeScores scores,
            float factor,
            IfNoNodeLeft ifNoNodeLeft) {
        // Pacemaker calculates in single precision, so a double could round to other scores.
        float weight = factor * colocation.score().points() / INFINITY;
        List<Resource> visited = withFirstMember(source);
        if (visited.isEmpty()) return scores;
        for (Resource resource : visited) if (path.get(resource.index())) return scores;
        // With a weight of 0 the rest of this path adds nothing.
        if (weight == 0 && negative == Negative.KEEP) return scores;
        // The number of paths can be exponential, so the steps are limited.
        if (!context.budget().takeStep()) return scores;

        NodeScores sum = scores.copy();
        BitSet banned = addOwn(visited.getLast(), colocation, sum, weight);
        boolean hasNodeLeft = context.placements().hasOpenNode(sum);
        if (!hasNodeLeft && ifNoNodeLeft == IfNoNodeLeft.ROLL_BACK) return scores;
        keptPossible.or(banned);
        if (hasNodeLeft) {
            for (Resource resource : visited) path.set(resource.index());
            sum = addFrom(visited.getLast(), sum, weight);
            for (Resource resource : visited) path.clear(resource.index());
        }
        keepPossible(sum);
        return sum;
    }

    /// Adds the preferences of `source` alone to `sum`. Under [Negative#AVOID], a node whose positive score would turn
    /// negative is banned for now, so that it doesn't count as a node that is left, and later resources on the path
    /// leave its score alone. Returns those nodes, which [#keepPossible] sets to 1 as soon as the walk turns back.
    private BitSet addOwn(Resource source, Colocation via, NodeScores sum, float factor) {
        var banned = new BitSet();
        for (var preference : context.preferences().of(source, via, target, sum, factor)) {
            Node node = preference.node();
            Score before = sum.of(node);
            if (before.isMinusInfinity()) continue;
            boolean drops = before.plus(preference.score()).isNegative();
            if (negative == Negative.KEEP || !drops || before.isNegative()) {
                sum.add(node, preference.score(), Cause.PARTNER, via.id());
            } else if (before.points() > 0) {
                sum.ban(node, Cause.PARTNER, via.id());
                banned.set(node.index());
            }
        }
        return banned;
    }

    /// Lifts the temporary bans of [#addOwn], by setting the scores of those nodes to 1.
    private void keepPossible(NodeScores sum) {
        if (keptPossible.isEmpty()) return;
        for (Node node : sum.nodes())
            if (keptPossible.get(node.index())) sum.set(node, Score.of(1), Cause.KEPT, "");
        keptPossible.clear();
    }

    private List<Colocation> colocationsOf(Resource resource) {
        return switch (direction) {
            case TO_PRIMARIES -> context.partners().thisWith(resource);
            case TO_DEPENDENTS -> context.partners().withThis(resource);
        };
    }

    private Resource partnerIn(Colocation colocation) {
        return direction == Direction.TO_DEPENDENTS ? colocation.dependent() : colocation.primary();
    }

    /// Returns the resource, followed for a group by its first member. The last element supplies the preferences, because
    /// the first member represents its group. Empty for a group without members.
    private static List<Resource> withFirstMember(Resource resource) {
        if (!(resource instanceof Group group)) return List.of(resource);
        return group.children().isEmpty() ? List.of() : List.of(group, group.first());
    }
}
