package io.systole.scheduler.hold;

import io.systole.model.Task;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.need.Needs;
import io.systole.scheduler.plan.ActionPlan;
import io.systole.scheduler.plan.MoveKind;
import io.systole.scheduler.plan.PlannedAction;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.function.Predicate;

/// A half-done migration is finished before anything is stopped beneath it on the target. What has failed there can't be
/// held, so its recovery is left to the next transition, in which the resource can leave or stop first. So is the restart
/// of a dependency whose definition has changed, on any node.
public final class PostponedRecoveries {
    private PostponedRecoveries() {}

    /// The stops and demotions, with all that waits for them.
    public static Set<PlannedAction> of(
            ActionPlan plan, Needs needs, Predicate<Primitive> isRedefined) {
        var postponed = new LinkedHashSet<PlannedAction>();
        for (PlannedAction action : plan.chosen())
            if (action.is(Task.STOP)
                    && action.resource().orElse(null) instanceof Primitive user
                    && plan.moves().get(user.index()) instanceof MoveKind.Live move
                    && move.resumed())
                for (PlannedAction other : plan.chosen())
                    if (takesAway(other, user, move.to(), needs, isRedefined)) postponed.add(other);
        boolean grows = !postponed.isEmpty();
        while (grows)
            grows =
                    postponed.addAll(
                            plan.chosen().stream()
                                    .filter(action ->
                                            plan.inputs(action).stream()
                                                    .anyMatch(it ->
                                                            it.isTaken()
                                                                    && postponed.contains(
                                                                            it.action())))
                                    .toList());
        return postponed;
    }

    private static boolean takesAway(
            PlannedAction action,
            Primitive user,
            Node node,
            Needs needs,
            Predicate<Primitive> isRedefined) {
        return (action.is(Task.STOP) || action.is(Task.DEMOTE))
                && (action.isOn(node) || action.primitive().filter(isRedefined).isPresent())
                && !action.isPseudo()
                && needs.of(user).stream()
                        .anyMatch(need -> action.resource().filter(need::includes).isPresent());
    }
}
