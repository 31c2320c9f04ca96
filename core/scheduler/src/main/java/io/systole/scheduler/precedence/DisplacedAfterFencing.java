package io.systole.scheduler.precedence;

import io.systole.model.Task;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.plan.ActionPlan;
import io.systole.scheduler.plan.PlanPaths;
import io.systole.scheduler.plan.PlannedAction;
import java.util.function.Predicate;

/// Delays the stops of *displaced* resources, which give up their node for a more important one, until after fencing.
/// Example: `db` is recovered from a lost node, and displaces `web` from node1. `db` can't start before the lost node is
/// fenced, so `web` stops only after the fencing. If the fencing fails, `web` keeps running.
public final class DisplacedAfterFencing {
    private DisplacedAfterFencing() {}

    /// @param isDisplaced whether a resource is displaced, or stops together with one that is
    public static ActionPlan order(ActionPlan plan, Predicate<Primitive> isDisplaced) {
        var fencings = plan.chosen().stream().filter(PlannedAction::isFencing).toList();
        if (fencings.isEmpty()) return plan;
        var paths = new PlanPaths(plan);
        // A stop that a fencing waits for can't be delayed, because that would close a cycle.
        var before = paths.withPredecessors(fencings);
        return plan.withOrders(
                fencings,
                paths.chosen(it ->
                        it.is(Task.STOP)
                                && !it.isPseudo()
                                && !before.contains(it)
                                && it.primitive().filter(isDisplaced).isPresent()));
    }
}
