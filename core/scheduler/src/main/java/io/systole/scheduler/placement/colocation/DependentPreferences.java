package io.systole.scheduler.placement.colocation;

import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.constraint.ColocationPartners;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.colocation.PreferencePropagation.Direction;
import io.systole.scheduler.placement.colocation.PreferencePropagation.IfNoNodeLeft;
import io.systole.scheduler.placement.colocation.PreferencePropagation.Negative;
import io.systole.scheduler.placement.decision.NodeScores;
import io.systole.scheduler.placement.decision.Placements;

/// Adds the node preferences of colocated resources to the scores of one resource, the *target*. For example, if web is
/// colocated with db and prefers node1, db gains points on node1. The weaker the colocations on the path to the target, the
/// less a preference counts. A node that can't run resources counts as a preference of -INFINITY.
///
/// This class starts the walks along the colocations, and [PreferencePropagation] carries them out.
public final class DependentPreferences {
    private final PreferencePropagation.Context context;

    public DependentPreferences(
            Placements placements,
            SamePlace places,
            Influence influence,
            ColocationPartners partners,
            Constraints constraints) {
        var preferences = new NodePreferences(placements, places, influence, constraints);
        this.context =
                new PreferencePropagation.Context(
                        placements, influence, partners, preferences, new StepBudget());
    }

    /// Whether all preferences were counted so far. There may be too many paths between colocated resources to follow.
    public boolean isComplete() {
        return !context.budget().isExceeded();
    }

    /// Returns the target's scores plus the preferences of the colocation's dependent.
    ///
    /// @param negative     whether the preferences may turn a score negative, and so exclude a node
    /// @param ifNoNodeLeft whether the preferences are ignored if they leave no usable node
    public NodeScores addDependent(
            Colocation colocation,
            Resource target,
            NodeScores scores,
            Negative negative,
            IfNoNodeLeft ifNoNodeLeft) {
        return walk(target, Direction.TO_DEPENDENTS, negative)
                .add(colocation.dependent(), colocation, scores, /* factor= */ 1, ifNoNodeLeft);
    }

    /// Returns the target's scores plus the preferences of the colocation's primary, and of that primary's dependents.
    public NodeScores addPrimary(Colocation colocation, Resource target, NodeScores scores) {
        return walk(target, Direction.TO_DEPENDENTS, Negative.KEEP)
                .add(colocation.primary(), colocation, scores, /* factor= */ 1, IfNoNodeLeft.KEEP);
    }

    /// As {@link #addDependent}, but ignores chains of colocations that lead back through the target. It serves to choose
    /// the instances to promote: the target is then the clone, and the dependent is colocated with its promoted role. Its
    /// preferences never exclude a node.
    public NodeScores addDependentAvoidingTarget(
            Resource target, Colocation colocation, NodeScores scores) {
        var walk = walk(target, Direction.TO_DEPENDENTS, Negative.AVOID);
        walk.exclude(target);
        return walk.add(
                colocation.dependent(),
                colocation,
                scores,
                /* factor= */ 1,
                IfNoNodeLeft.ROLL_BACK);
    }

    /// Returns the resource's scores plus the preferences of all its primaries. The result serves only to sort resources.
    /// As in Pacemaker, the last member stands for a group here.
    public NodeScores forSorting(Resource resource) {
        NodeScores scores = context.placements().scores(resource);
        if (!(resource instanceof Group group)) return withPrimaries(resource, resource, scores);
        if (group.children().isEmpty()) return scores;
        Resource last = group.last();
        return withPrimaries(resource, last, context.placements().scores(last));
    }

    /// Returns the scores plus the preferences of all primaries of `source`, which is the target or its last member.
    private NodeScores withPrimaries(Resource target, Resource source, NodeScores scores) {
        if (!context.placements().hasOpenNode(scores)) return scores;
        var walk = walk(source, Direction.TO_PRIMARIES, Negative.KEEP);
        walk.exclude(target);
        walk.exclude(source);
        return walk.addFrom(source, scores, /* factor= */ 1);
    }

    private PreferencePropagation walk(Resource target, Direction direction, Negative negative) {
        context.budget().beginWalk();
        return new PreferencePropagation(context, target, direction, negative);
    }
}
