package io.systole.scheduler.precedence;

import io.systole.model.Task;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.plan.ActionPlan;
import io.systole.scheduler.plan.PlanPaths;
import io.systole.scheduler.plan.PlannedAction;
import io.systole.scheduler.situation.Situation;
import java.util.List;
import java.util.function.Predicate;

/// Delays the stops of *displaced* resources, which give up their node for a more important one, until that one is sure to
/// start. Example: `db` displaces `web` from node1. If `db` is recovered from a lost node, `web` stops only after the fencing,
/// which may fail. If `db` only seems to be down after a clean-up, a probe finds it and aborts the transition first.
///
/// @param isDisplaced whether a resource is displaced, or stops together with one that is
public record DisplacedStops(ActionPlan plan, Predicate<Primitive> isDisplaced) {

    /// Returns the plan with these stops ordered after the fencings, and after the probes of resources that seem to be down.
    public ActionPlan afterFencingAndProbes(Situation situation) {
        if (plan.chosen().stream().noneMatch(this::isDisplacedStop)) return plan;
        ActionPlan afterFencing = after(plan, PlannedAction::isFencing);
        return after(
                afterFencing,
                it ->
                        it.is(Task.MONITOR)
                                && it.intervalMillis() == 0
                                && it.primitive()
                                        .filter(probed -> !situation.of(probed).isActive())
                                        .isPresent());
    }

    /// Returns the stops that make room for one of these starts, as far as the priorities show that.
    public List<PlannedAction> before(List<PlannedAction> starts) {
        return plan.chosen().stream()
                .filter(this::isDisplacedStop)
                .filter(stop -> starts.stream().anyMatch(it -> priority(it) > priority(stop)))
                .toList();
    }

    private ActionPlan after(ActionPlan ordered, Predicate<PlannedAction> comesFirst) {
        var firsts = ordered.chosen().stream().filter(comesFirst).toList();
        if (firsts.isEmpty()) return ordered;
        var paths = new PlanPaths(ordered);
        // A stop that one of them waits for can't be delayed, because that would close a cycle.
        var awaited = paths.withPredecessors(firsts);
        return ordered.withOrders(
                firsts, paths.chosen(it -> isDisplacedStop(it) && !awaited.contains(it)));
    }

    private boolean isDisplacedStop(PlannedAction action) {
        return action.is(Task.STOP)
                && !action.isPseudo()
                && action.primitive().filter(isDisplaced).isPresent();
    }

    private static int priority(PlannedAction action) {
        return action.primitive().orElseThrow().top().priority();
    }
}
