package io.systole.scheduler.precedence;

import io.systole.model.Task;
import io.systole.scheduler.inventory.Clone;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.plan.Action;
import io.systole.scheduler.plan.ActionInputs;
import io.systole.scheduler.plan.OrderFlag;
import io.systole.scheduler.plan.PlanDraft;
import io.systole.scheduler.plan.Relation;
import io.systole.scheduler.situation.Situation;
import java.util.HashSet;
import java.util.Set;

/// Breaks ordering cycles when a node is evacuated before it is fenced: the live migrations away from the node must not wait for
/// anything that comes after the fencing. (Orders that rule out a live migration have been applied before.)
///
/// A migration may wait for other resources to stop and free capacity on its target. These stops then don't wait for failed
/// resources that stop only by the fencing. Nor do clone instances wait for the instance on the fenced node.
public record EvacuationLoops(
        PlanDraft draft, Situation situation, Assignment assignment, ActionInputs inputs) {
    public void disable() {
        for (Action fence : draft.actions()) {
            boolean waits =
                    fence.is(Task.FENCE)
                            && fence.node()
                                    .map(assignment::of)
                                    .filter(it -> it.isBeingEvacuated())
                                    .isPresent();
            if (!waits) continue;
            for (boolean othersFirst : new boolean[] {true, false})
                for (Action leave : draft.actions())
                    if (leaves(leave, fence.node().orElseThrow()))
                        disableLoops(leave, fence, othersFirst);
        }
    }

    private static boolean leaves(Action action, Node node) {
        return action.task().isMigration()
                && action.isRequired()
                && node.name().value().equals(action.meta().get("migrate_source"));
    }

    private void disableLoops(Action leave, Action fence, boolean onlyOfOthers) {
        for (Relation relation : leave.before()) {
            if (relation.other().isOfSameResourceAs(leave)) continue;
            if (onlyOfOthers && relation.other().task().isMigration()) continue;
            if (!inputs.leadsTo(fence, relation, leave)) continue;
            boolean isForRoom = relation.flags().isJust(OrderFlag.SAME_NODE_OR_TARGET);
            if (isForRoom) dontWaitForFailed(relation.other(), fence, new HashSet<>());
            if (!isForRoom || inputs.leadsTo(fence, relation, leave)) relation.disable();
        }
    }

    private void dontWaitForFailed(Action at, Action fence, Set<Action> seen) {
        if (!seen.add(at)) return;
        for (Relation earlier : at.before()) {
            if (!inputs.accepts(earlier, at)) continue;
            boolean stopsElsewhere = at.is(Task.STOP) && !stopsWith(fence, at);
            boolean forFailed =
                    stopsElsewhere
                            && stopsWith(fence, earlier.other())
                            && hasFailed(earlier.other());
            boolean forInstances = earlier.other() == fence && precedesInstanceStops(at);
            if (forFailed || forInstances) earlier.disable();
            else dontWaitForFailed(earlier.other(), fence, seen);
        }
    }

    /// Whether this is the pseudo-action before the stops of a clone's instances. Instances on the fenced node wait for the
    /// fencing themselves.
    private static boolean precedesInstanceStops(Action action) {
        return action.is(Task.STOP) && action.resource().orElse(null) instanceof Clone;
    }

    private static boolean stopsWith(Action fence, Action action) {
        return action.is(Task.STOP) && fence.node().filter(action::isOn).isPresent();
    }

    private boolean hasFailed(Action stop) {
        return stop.primitive().filter(it -> situation.of(it).failed()).isPresent();
    }
}
