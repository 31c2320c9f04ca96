package io.systole.scheduler.order.precedence;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.MoveKind;
import io.systole.scheduler.actions.plan.PlanPaths;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Delays the stop of promotable instances on a drained host until after the migrations away from that host.
///
/// The agent of such an instance deletes its promotion score when it stops, which aborts the transition. The next transition
/// begins only when the slowest running migration has ended. Until then the other migrations are neither finished nor begun.
///
/// ```
/// db migrate_to ─> … ─> db stop            db migrate_to ─> … ─> db stop ─> drbd demote ─> drbd stop
/// drbd demote ─> drbd stop           =>
/// ```
///
/// A switchover (demotion here, promotion elsewhere) is delayed as a whole, so that no outage gets longer. No action that a
/// migration waits for is delayed, so these orders close no cycle.
public final class PromotableStopsLast {
    private final ActionPlan plan;
    private final PlanPaths paths;

    /// The actions that recover failed or lost resources. They are never delayed.
    private final Set<PlannedAction> recoveries;

    private final Predicate<Primitive> isUrgent;

    private PromotableStopsLast(
            ActionPlan plan, Situation situation, Predicate<Primitive> isUrgent) {
        this.plan = plan;
        this.paths = new PlanPaths(plan);
        this.recoveries = Recoveries.find(paths, situation);
        this.isUrgent = isUrgent;
    }

    /// Returns the plan with the additional orders.
    ///
    /// @param plan     a plan without actions that can never begin
    /// @param isUrgent whether a resource would be stopped or demoted even without a drain
    public static ActionPlan order(
            ActionPlan plan, Situation situation, Predicate<Primitive> isUrgent) {
        var stops = plan.chosen(it -> stopsPromotableForDrain(it, situation));
        if (stops.isEmpty()) return plan;
        var rule = new PromotableStopsLast(plan, situation, isUrgent);
        ActionPlan ordered = plan;
        for (PlannedAction stop : stops) {
            Node host = stop.node().orElseThrow();
            // A live migration ends with a stop on its source.
            var migrationEnds =
                    rule.paths.chosen(it -> it.is(Task.STOP) && it.isOn(host) && rule.migrates(it));
            if (!migrationEnds.isEmpty())
                ordered = ordered.withOrders(migrationEnds, rule.delayedWith(stop));
        }
        return ordered;
    }

    private static boolean stopsPromotableForDrain(PlannedAction action, Situation situation) {
        return action.performs(Task.STOP)
                && action.isOf(it -> it.top() instanceof Clone clone && clone.isPromotable())
                && action.node()
                        .map(situation::of)
                        .filter(it -> it.isClean() && it.isDrained())
                        .isPresent();
    }

    /// Returns the actions to delay: `stop`, and the stops and demotions that it waits for. If a resource is started or promoted
    /// only after these, its own stops and demotions are delayed, too. Returns none if any affected action can't wait.
    private List<PlannedAction> delayedWith(PlannedAction stop) {
        List<PlannedAction> delayed = List.of(stop);
        // Each delayed action may delay further ones, so repeat until the set no longer grows.
        while (true) {
            var later = paths.withSuccessors(delayed);
            if (later.stream().anyMatch(this::cannotWait)) return List.of();
            var more = new LinkedHashSet<>(delayed);
            for (PlannedAction action : later)
                if (Recoveries.bringsUp(action))
                    more.addAll(paths.chosen(it -> it.isOfSameResourceAs(action) && takesDown(it)));
            var all = paths.withPredecessors(more).stream().filter(this::takesDown).toList();
            if (delayed.containsAll(all)) return delayed;
            delayed = all;
        }
    }

    /// Whether the action is a stop or demotion, or prepares one: a notification or the cancellation of a monitor.
    private boolean takesDown(PlannedAction action) {
        return !action.isPseudo()
                && !migrates(action)
                && Stream.of(Task.STOP, Task.DEMOTE, Task.NOTIFY, Task.CANCEL).anyMatch(action::is);
    }

    private boolean cannotWait(PlannedAction action) {
        return migrates(action)
                || action.is(Task.FENCE)
                || recoveries.contains(action)
                || action.isOf(isUrgent);
    }

    /// Whether the action is part of a live migration.
    private boolean migrates(PlannedAction action) {
        return Stream.of(Task.MIGRATE_TO, Task.MIGRATE_FROM, Task.STOP).anyMatch(action::is)
                && action.isOf(it -> plan.moveOf(it) instanceof MoveKind.Live);
    }
}
