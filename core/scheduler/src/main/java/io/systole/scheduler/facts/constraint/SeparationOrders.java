package io.systole.scheduler.facts.constraint;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.constraint.Ordering.Event;
import io.systole.scheduler.facts.constraint.Ordering.Force;
import io.systole.scheduler.facts.constraint.Ordering.Pair;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.ArrayList;
import java.util.List;

/// Orders resources that must not run together: one leaves a node before the other starts there.
final class SeparationOrders {
    private record Side(Resource resource, Role role) {}

    private SeparationOrders() {}

    static List<Ordering> of(Colocation colocation) {
        var dependent = new Side(colocation.dependent(), colocation.dependentRole());
        var primary = new Side(colocation.primary(), colocation.primaryRole());
        var orderings = new ArrayList<Ordering>();
        order(orderings, colocation.id(), dependent, primary);
        order(orderings, colocation.id(), primary, dependent);
        return orderings;
    }

    private static void order(List<Ordering> orderings, String id, Side leaving, Side coming) {
        for (TaskName leave : leave(leaving.role))
            for (TaskName come : come(coming.role))
                orderings.add(
                        new Pair(
                                id,
                                new Event(leaving.resource, leave),
                                new Event(coming.resource, come),
                                Force.LEAVE_BEFORE_COME));
    }

    /// Returns the tasks by which a resource gives up the role. An unpromoted instance also does so by being promoted.
    private static List<TaskName> leave(Role role) {
        return switch (role) {
            case PROMOTED -> List.of(Task.DEMOTE);
            case UNPROMOTED -> List.of(Task.STOP, Task.PROMOTE);
            case UNKNOWN, STOPPED, STARTED -> List.of(Task.STOP);
        };
    }

    /// Returns the tasks by which a resource takes on the role.
    private static List<TaskName> come(Role role) {
        return switch (role) {
            case PROMOTED -> List.of(Task.PROMOTE);
            case UNPROMOTED -> List.of(Task.START, Task.DEMOTE);
            case UNKNOWN, STOPPED, STARTED -> List.of(Task.START);
        };
    }
}
