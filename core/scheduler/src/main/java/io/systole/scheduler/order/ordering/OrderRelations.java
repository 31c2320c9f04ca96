package io.systole.scheduler.order.ordering;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.ActionOrder;
import io.systole.scheduler.actions.plan.ActionOrder.End;
import io.systole.scheduler.actions.plan.Necessity;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.OrderFlags;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.List;
import java.util.Optional;

/// Resolves each [ActionOrder], which may name only resources and tasks, to relations between the actions that exist in the
/// draft. An order has two [End]s, `first` and `then`. An [Action] stands for itself, and an `End.Of` stands for all actions
/// of a resource with a given task.
record OrderRelations(PlanDraft draft, Assignment assignment) {
    void apply(ActionOrder order) {
        // Only a `first` with a resource can need a placeholder. A fencing, for example, has none.
        if (order.first().resource().isPresent()) {
            for (Action first : firsts(order, order.first().resource().get()))
                relateThens(first, order);
        } else if (order.first() instanceof Action first) {
            relateThens(first, order);
        }
    }

    /// Returns the earlier actions of an order. If there are none, creates a placeholder, which can't run and so blocks the later
    /// actions that depend on it.
    private List<Action> firsts(ActionOrder order, Resource resource) {
        var found = matching(order.first());
        if (!found.isEmpty()) return found;
        // No placeholder is made within one resource, or if the task has nothing left to do.
        if (order.then().resource().filter(resource::equals).isPresent()) return List.of();
        TaskName task = order.first().task();
        Role role = assignment.currentRole(resource);
        if (role == Role.STOPPED && task.equals(Task.STOP)) return List.of();
        if (role == Role.UNPROMOTED && task.equals(Task.DEMOTE)) return List.of();
        return List.of(
                draft.obtain(resource, task, /* node= */ Optional.empty(), Necessity.OPTIONAL));
    }

    /// Relates one earlier action to each later action of the order.
    private void relateThens(Action first, ActionOrder order) {
        OrderFlags flags = order.flags();
        // The stop of a migration's leftover (`abortsMigration`) must not make the start of its own
        // resource required, because the resource runs elsewhere.
        boolean isOwnLeftoverStop =
                first.abortsMigration()
                        && order.then().resource().filter(first::belongsTo).isPresent();
        if (isOwnLeftoverStop) flags = flags.without(OrderFlag.PULLS_THEN);
        for (Action then : matching(order.then()))
            draft.relate(first, then, flagsWithCleanUp(first, then, flags));
    }

    /// Adjusts the flags of an order between two different resources, if one action is a stop that [Action#cleansUp].
    /// Each stop of a leftover has [Action#abortsMigration] set, but it cleans up only if it is known to interrupt nothing.
    ///
    /// As `then`, such a stop does not wait for the stops of the resource's dependants. As `first`, it only delays the
    /// later action, such as the stop of the VM's storage.
    private static OrderFlags flagsWithCleanUp(Action first, Action then, OrderFlags flags) {
        boolean areOfDifferentResources =
                first.resource().isPresent()
                        && then.resource().isPresent()
                        && !first.isOfSameResourceAs(then);
        if (!areOfDifferentResources) return flags;
        if (then.cleansUp()) return OrderFlags.NONE;
        return first.cleansUp() ? OrderFlags.of(OrderFlag.PLAIN) : flags;
    }

    List<Action> matching(End end) {
        return switch (end) {
            case Action action -> List.of(action);
            case End.Of(var resource, var task) -> draft.all(resource, task);
        };
    }
}
