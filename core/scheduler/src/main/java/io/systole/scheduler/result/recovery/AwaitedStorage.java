package io.systole.scheduler.result.recovery;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.PlanPaths;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import java.util.List;
import java.util.Set;

/// Finds the actions of a plan that would hang, because storage does not answer. A stop that hangs gets its host fenced, so even
/// the recovery of a crashed VM and a requested stop wait.
public final class AwaitedStorage {
    private AwaitedStorage() {}

    /// Returns the actions. Those that a shutdown, a fencing or a lost ticket needs are not among them.
    public static List<PlannedAction> of(
            Situation situation, Constraints constraints, ActionPlan plan) {
        if (situation.storageOutages().isEmpty()) return List.of();
        var paths = new PlanPaths(plan);
        Set<PlannedAction> due =
                paths.withPredecessors(
                        paths.chosen(it ->
                                it.is(Task.SHUTDOWN)
                                        || it.isFencing()
                                        || it.isOf(constraints::lacksTicket)));
        return paths.chosen(it ->
                !due.contains(it)
                        && it.primitive().flatMap(situation::storageOutage).isPresent()
                        && wouldHang(it, situation));
    }

    /// A migration that has begun is finished. The probe of a user waits, because its timeout would count as a failure.
    private static boolean wouldHang(PlannedAction action, Situation situation) {
        Primitive resource = action.primitive().orElseThrow();
        boolean isProbeOfUser = action.isProbe() && resource.isUnique();
        return !action.isPseudo()
                && (action.task().changesState() || isProbeOfUser)
                && situation.of(resource).halfDone().isEmpty();
    }
}
