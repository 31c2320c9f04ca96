package io.systole.scheduler.order.precedence;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.ActionInputs;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.plan.Relation;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.HashSet;
import java.util.Set;

/// Breaks ordering cycles when a node is evacuated before it is fenced. The fencing waits for the live migrations away from
/// the node, so these must not wait for anything that comes after the fencing. A [Relation] is one such wait of an action
/// for another. Orders that rule out a live migration have already had their effect, so disabling them does not undo that.
///
/// A migration may wait for other resources to stop and free capacity on its target. That wait is kept if possible, and the
/// cycle is broken behind it: those stops no longer wait for failed resources on the fenced node, nor a clone's stop for
/// the fencing.
///
/// @param inputs decides whether an action really waits for another by a given [Relation]
public record EvacuationLoops(
        PlanDraft draft, Situation situation, Assignment assignment, ActionInputs inputs) {
    /// Disables the relations that form such cycles, for each evacuated node.
    public void disable() {
        for (Action fence : draft.actions()) {
            boolean followsEvacuation =
                    fence.is(Task.FENCE)
                            && fence.node()
                                    .map(assignment::of)
                                    .filter(it -> it.isBeingEvacuated())
                                    .isPresent();
            if (!followsEvacuation) continue;
            // The first pass spares the orders between migrations. The second pass drops those of
            // them that are still part of a cycle.
            for (boolean keepsMigrationOrders : new boolean[] {true, false})
                for (Action migration : draft.actions())
                    if (leaves(migration, fence.node().orElseThrow()))
                        disableLoops(migration, fence, keepsMigrationOrders);
        }
    }

    private static boolean leaves(Action action, Node node) {
        return action.task().isMigration()
                && action.isRequired()
                && node.name().value().equals(action.meta().get("migrate_source"));
    }

    /// Disables the relations by which the migration would wait for the fencing. A wait for capacity is kept if the cycle
    /// can be broken further back.
    private void disableLoops(Action migration, Action fence, boolean keepsMigrationOrders) {
        for (Relation relation : migration.before()) {
            if (relation.other().isOfSameResourceAs(migration)) continue;
            if (keepsMigrationOrders && relation.other().task().isMigration()) continue;
            boolean waitsForFencing = inputs.leadsTo(fence, relation, migration);
            if (!waitsForFencing) continue;
            boolean waitsForCapacity = relation.flags().isJust(OrderFlag.SAME_NODE_OR_TARGET);
            if (waitsForCapacity) dontWaitForFailed(relation.other(), fence, new HashSet<>());
            // A wait for capacity is given up only if the cycle is still there.
            if (!waitsForCapacity || inputs.leadsTo(fence, relation, migration)) relation.disable();
        }
    }

    /// Walks back from `action`, and disables two kinds of waits: of a stop elsewhere for a failed resource's stop on the
    /// fenced node, and of a clone's "stop" for the fencing.
    private void dontWaitForFailed(Action action, Action fence, Set<Action> seen) {
        if (!seen.add(action)) return;
        for (Relation earlier : action.before()) {
            if (!inputs.accepts(earlier, action)) continue;
            boolean stopsElsewhere = action.is(Task.STOP) && !isStopOnFencedNode(fence, action);
            boolean waitsForFailedStop =
                    stopsElsewhere
                            && isStopOnFencedNode(fence, earlier.other())
                            && hasFailed(earlier.other());
            boolean cloneWaitsForFencing =
                    earlier.other() == fence && precedesInstanceStops(action);
            if (waitsForFailedStop || cloneWaitsForFencing) earlier.disable();
            else dontWaitForFailed(earlier.other(), fence, seen);
        }
    }

    /// Whether this is the pseudo-action before the stops of a clone's instances. Instances on the fenced node wait for the
    /// fencing themselves.
    private static boolean precedesInstanceStops(Action action) {
        return action.is(Task.STOP) && action.resource().orElse(null) instanceof Clone;
    }

    private static boolean isStopOnFencedNode(Action fence, Action action) {
        return action.is(Task.STOP) && fence.isOn(action::isOn);
    }

    private boolean hasFailed(Action stop) {
        return stop.isOf(it -> situation.of(it).failed());
    }
}
