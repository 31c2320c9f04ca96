package io.systole.scheduler.placement.assignment;

import io.systole.model.Role;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.placement.colocation.PreferencePropagation.IfNoNodeLeft;
import io.systole.scheduler.placement.colocation.PreferencePropagation.Negative;
import io.systole.scheduler.placement.decision.MergeSort;
import io.systole.scheduler.placement.decision.ScoreLine;
import io.systole.scheduler.placement.promotion.RoleChoice;
import java.util.BitSet;
import java.util.Optional;

/// Places the instances of a clone, and chooses their roles if it is promotable.
final class CloneAssigner {
    private final AssignmentContext context;
    private final AssignmentBuilder builder;
    private final InstanceAssigner instances;

    /// The clones whose promotion scores have been added, which must happen only once.
    private final BitSet withPromotionScores = new BitSet();

    CloneAssigner(AssignmentContext context, InstanceAssigner instances) {
        this.context = context;
        this.builder = context.builder;
        this.instances = instances;
    }

    /// Places the primaries of the clone, and then its instances. Returns empty, because a clone has no node of its own.
    ///
    /// @param wanted passed on to the primaries: a node that is taken if its score is as high as the best
    /// @param mode   passed on to the primaries: whether their placement is final or tentative
    Optional<Node> assign(Clone clone, Optional<Node> wanted, AssignmentMode mode) {
        // The clone is placed already, or a cycle of colocations has led back to it.
        if (!builder.isUnassigned(clone) || builder.isInAssignment(clone)) return Optional.empty();
        builder.begin(clone);
        if (clone.isPromotable() && !withPromotionScores.get(clone.index())) {
            withPromotionScores.set(clone.index());
            context.promotionScores.addTo(clone, builder);
        }
        // The primaries are only placed here. Each instance applies the colocations itself.
        for (Colocation colocation : context.partners.thisWith(clone))
            context.assign(colocation.primary(), wanted, mode);
        // These are the colocations in which the clone is the primary.
        for (Colocation colocation : context.partners.withThis(clone))
            addPreferences(clone, colocation);
        // Record the scores for `--show-scores`, and sort the instances in the order in which they
        // may choose their nodes.
        builder.noteScores(ScoreLine.Stage.CLONE, clone);
        builder.reorder(clone, MergeSort.sorted(builder.children(clone), context.instanceOrder()));
        instances.assign(
                clone, builder.children(clone), clone.copies().max(), clone.copies().perNode());
        if (clone.isPromotable()) chooseRoles(clone);
        builder.markAssigned(clone);
        builder.end(clone);
        return Optional.empty();
    }

    /// Adds the preferences of a colocation's dependent to the clone's scores. They must not ban a node, because a negative
    /// score of the clone would keep all instances off that node.
    private void addPreferences(Clone clone, Colocation colocation) {
        if (!context.influence.affectsPrimary(colocation)) return;
        builder.changeScores(
                clone,
                context.preferences.addDependent(
                        colocation,
                        clone,
                        builder.scores(clone),
                        Negative.AVOID,
                        IfNoNodeLeft.ROLL_BACK));
    }

    private void chooseRoles(Clone clone) {
        // Under `no-quorum-policy=freeze`, no instance is promoted without quorum.
        boolean frozen = context.isFrozen(Role.UNPROMOTED, Role.PROMOTED);
        RoleChoice.choose(
                clone,
                builder,
                context.constraints,
                context.partners,
                new RoleChoice.Helpers(
                        context.promotionScores,
                        context.colocationScores,
                        context.preferences,
                        context.influence,
                        context.instanceOrder(),
                        context.preferenceOnlyMoves::keepsRole),
                frozen ? RoleChoice.Quorum.FROZEN : RoleChoice.Quorum.MAY_PROMOTE,
                () -> context.beginRoleChoice(clone));
    }
}
