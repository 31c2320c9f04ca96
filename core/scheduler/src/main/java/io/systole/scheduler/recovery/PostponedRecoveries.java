package io.systole.scheduler.recovery;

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
import io.systole.scheduler.replanning.RunningResources;
import io.systole.scheduler.situation.Situation;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;

/// Finds the stops and demotions that must wait for a later transition, because a dependant can't stop or leave now. If web
/// depends on db, then db's stop waits in these cases:
///
/// - web's migration is half done, and db would be stopped on the target. A failed db can't be held, so its recovery is left to
///   the next transition, in which web can leave or stop first.
/// - web's migration is half done, and db would restart on any node, because db's definition has changed or db is active twice.
/// - The cluster manages web but can't stop it now: web's location is in doubt, or a dependant of web is blocked.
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
                    && showsThatUserCannotStop(action, user, plan, situation))
                for (PlannedAction other : plan.chosen())
                    if (takesDownDependency(other, user, needs)
                            && other.node()
                                    .filter(it -> action.isOn(it) || mayRunOn(it, user, situation))
                                    .isPresent()
                            && other.primitive().filter(running::mustStop).isEmpty())
                        postponed.add(other);
        return postponed.isEmpty() ? postponed : new PlanPaths(plan).withSuccessors(postponed);
    }

    /// Whether the action shows that `user` can't stop now: it is an impossible stop, or a probe while the location is in doubt.
    private static boolean showsThatUserCannotStop(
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

    /// Whether the action stops or demotes a resource that `user` needs by an ordering.
    private static boolean takesDownDependency(PlannedAction action, Primitive user, Needs needs) {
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
