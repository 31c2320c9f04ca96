package io.systole.scheduler.hold;

import io.systole.model.Task;
import io.systole.scheduler.constraint.Constraints;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.need.Need;
import io.systole.scheduler.need.Needs;
import io.systole.scheduler.plan.ActionPlan;
import io.systole.scheduler.plan.MoveKind;
import io.systole.scheduler.plan.PlanPaths;
import io.systole.scheduler.plan.PlannedAction;
import io.systole.scheduler.situation.Situation;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;

/// Finds the stops and demotions that must wait for a later transition, because a resource that depends on them can't stop or
/// leave now.
///
/// A half-done migration is finished before any dependency is stopped on the target. A failed dependency can't be held, so its
/// recovery is left to the next transition, in which the resource can leave or stop first. So is the restart of a dependency
/// whose definition has changed or that is active twice, on any node.
///
/// A recovery also waits for a resource that the cluster manages but can't stop now: its location is in doubt, or one of its
/// dependants is blocked.
public final class PostponedRecoveries {
    private PostponedRecoveries() {}

    /// Returns the stops and demotions, with all actions that wait for them.
    public static Set<PlannedAction> of(
            Situation situation,
            Constraints constraints,
            ActionPlan plan,
            Predicate<Primitive> isRedefined) {
        var needs = new Needs(constraints);
        var running = new RunningResources(situation, constraints);
        Predicate<Primitive> restarts =
                isRedefined.or(it ->
                        situation.of(it).active().size() > 1
                                && !situation.of(it).failed()
                                && situation.of(it).halfDone().isEmpty());
        var postponed = new LinkedHashSet<PlannedAction>();
        for (PlannedAction action : plan.chosen())
            if (action.is(Task.STOP)
                    && action.resource().orElse(null) instanceof Primitive user
                    && plan.moves().get(user.index()) instanceof MoveKind.Live move
                    && move.resumed())
                for (PlannedAction other : plan.chosen())
                    if (takesAway(other, user, move.to(), needs, restarts)) postponed.add(other);
        for (PlannedAction action : plan.actions())
            if (action.resource().orElse(null) instanceof Primitive user
                    && showsThatItStays(action, user, plan, situation))
                for (PlannedAction other : plan.chosen())
                    if (isOrderedBeneath(other, user, needs)
                            && other.node()
                                    .filter(it -> action.isOn(it) || mayRunOn(it, user, situation))
                                    .isPresent()
                            && other.primitive().filter(running::mustStop).isEmpty())
                        postponed.add(other);
        return postponed.isEmpty() ? postponed : new PlanPaths(plan).withSuccessors(postponed);
    }

    private static boolean showsThatItStays(
            PlannedAction action, Primitive user, ActionPlan plan, Situation situation) {
        var activity = situation.of(user);
        boolean stays =
                action.is(Task.STOP)
                        ? action.isRequired() && !plan.isRunnable(action)
                        : action.is(Task.MONITOR)
                                && action.intervalMillis() == 0
                                && activity.isLocationUncertain();
        return stays
                && activity.managed()
                && !activity.blocked()
                && action.node().filter(node -> situation.of(node).isClean()).isPresent();
    }

    private static boolean mayRunOn(Node node, Primitive user, Situation situation) {
        return situation.of(node).isClean()
                && situation.of(user).migration().possibleNodes().contains(node);
    }

    private static boolean isOrderedBeneath(PlannedAction action, Primitive user, Needs needs) {
        return takesDown(action)
                && needs.of(user).stream()
                        .filter(need -> need.kind() == Need.Kind.ORDERING && !need.whenPromoted())
                        .filter(need -> need.promoted() || action.is(Task.STOP))
                        .anyMatch(need -> action.resource().filter(need::includes).isPresent());
    }

    private static boolean takesDown(PlannedAction action) {
        return (action.is(Task.STOP) || action.is(Task.DEMOTE))
                && !action.isPseudo()
                && !action.cleansUp();
    }

    private static boolean takesAway(
            PlannedAction action,
            Primitive user,
            Node node,
            Needs needs,
            Predicate<Primitive> restarts) {
        return takesDown(action)
                && (action.isOn(node) || action.primitive().filter(restarts).isPresent())
                && needs.of(user).stream()
                        .anyMatch(need -> action.resource().filter(need::includes).isPresent());
    }
}
