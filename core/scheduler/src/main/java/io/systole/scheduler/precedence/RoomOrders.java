package io.systole.scheduler.precedence;

import io.systole.model.Task;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.plan.ActionPlan;
import io.systole.scheduler.plan.PlanPaths;
import io.systole.scheduler.plan.PlannedAction;
import io.systole.scheduler.situation.Situation;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/// Orders the actions that give up or take the room on a node after those that may change who needs it. Example: `db` displaces
/// `web` from node1. If `db` is recovered from a lost node, `web` stops only after the fencing, which may fail. If `db` only seems to be
/// down after a clean-up, its probe finds it and aborts the transition, before `web` stops or another VM takes the room of `db`.
///
/// @param isDisplaced whether a resource is displaced, or stops together with one that is
/// @param arrivals the starts and migrations that bring a resource to a node
public record RoomOrders(
        Situation situation,
        Predicate<Primitive> isDisplaced,
        Function<Node, List<PlannedAction>> arrivals) {

    public ActionPlan addedTo(ActionPlan plan) {
        var fencings = plan.chosen().stream().filter(PlannedAction::isFencing).toList();
        var probes = plan.chosen().stream().filter(this::mayFindResource).toList();
        var stops = plan.chosen().stream().filter(this::isDisplacedStop).toList();
        ActionPlan ordered = after(after(plan, fencings, stops), probes, stops);
        if (probes.isEmpty() || !situation.inventory().options().countsCapacity()) return ordered;
        // On a node that has just joined, each start waits for a probe anyway.
        for (Node node : situation.inventory().nodes())
            if (situation.histories().stream().anyMatch(it -> it.node() == node))
                ordered =
                        after(
                                ordered,
                                probes.stream().filter(it -> it.isOn(node)).toList(),
                                arrivals.apply(node));
        return ordered;
    }

    private static ActionPlan after(
            ActionPlan plan, List<PlannedAction> firsts, List<PlannedAction> thens) {
        if (firsts.isEmpty() || thens.isEmpty()) return plan;
        // An action that one of them waits for can't be delayed, because that would close a cycle.
        var awaited = new PlanPaths(plan).withPredecessors(firsts);
        return plan.withOrders(firsts, thens.stream().filter(it -> !awaited.contains(it)).toList());
    }

    private boolean mayFindResource(PlannedAction action) {
        return action.is(Task.MONITOR)
                && action.intervalMillis() == 0
                && action.primitive().filter(it -> !situation.of(it).isActive()).isPresent();
    }

    private boolean isDisplacedStop(PlannedAction action) {
        return action.is(Task.STOP)
                && !action.isPseudo()
                && action.primitive().filter(isDisplaced).isPresent();
    }
}
