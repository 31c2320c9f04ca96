package io.systole.scheduler.order.precedence;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.ActionView;
import io.systole.scheduler.actions.plan.PlanPaths;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import java.util.List;
import java.util.function.Predicate;

/// Orders the actions that give up or take the room on a node after those that may change who needs it. Example: `db` displaces
/// `web` from node1. If `db` is recovered from a lost node, `web` stops only after the fencing, which may fail. If `db` only seems to be
/// down after a clean-up, its probe finds it and aborts the transition, before `web` stops or another VM takes the room of `db`.
///
/// @param isDisplaced whether a resource is displaced, or stops together with one that is
public record RoomOrders(Situation situation, Predicate<Primitive> isDisplaced) {

    public ActionPlan addedTo(ActionPlan plan) {
        var fencings = plan.chosen(PlannedAction::isFencing);
        var probes = plan.chosen(this::mayFindResource);
        var stops = plan.chosen(this::isDisplacedStop);
        ActionPlan ordered = after(after(plan, fencings, stops), probes, stops);
        var claims = plan.chosen(this::mayClaimRoom);
        if (claims.isEmpty()) return ordered;
        for (Node node : situation.nodes())
            ordered =
                    after(
                            ordered,
                            claims.stream().filter(it -> it.isOn(node)).toList(),
                            plan.chosen(it -> it.isOn(node) && admitsArrival(it)));
        return ordered;
    }

    /// On a node with a declared capacity, each arrival waits for that pseudo-action, except a start that has room at once.
    private boolean admitsArrival(PlannedAction action) {
        return action.key().startsWith(ActionView.LOAD_STOPPED)
                || (situation.countsCapacity()
                        && action.performs(Task.START)
                        && action.isOf(it -> !it.utilization().isEmpty()));
    }

    /// Whether it is the probe of a resource with a utilization that seems to be down, or is looked for after a failed migration.
    private boolean mayClaimRoom(PlannedAction action) {
        return action.isProbe()
                && action.primitive()
                        .filter(it -> !it.utilization().isEmpty())
                        .map(situation::of)
                        .filter(it -> !it.isActive() || it.isLocationUncertain())
                        .isPresent();
    }

    private static ActionPlan after(
            ActionPlan plan, List<PlannedAction> firsts, List<PlannedAction> thens) {
        if (firsts.isEmpty() || thens.isEmpty()) return plan;
        // An action that one of them waits for can't be delayed, because that would close a cycle.
        var awaited = new PlanPaths(plan).withPredecessors(firsts);
        return plan.withOrders(firsts, thens.stream().filter(it -> !awaited.contains(it)).toList());
    }

    private boolean mayFindResource(PlannedAction action) {
        return action.isProbe() && action.isOf(it -> !situation.of(it).isActive());
    }

    private boolean isDisplacedStop(PlannedAction action) {
        return action.performs(Task.STOP) && action.isOf(isDisplaced);
    }
}
