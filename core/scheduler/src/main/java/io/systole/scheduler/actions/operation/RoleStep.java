package io.systole.scheduler.actions.operation;

import static io.systole.model.Role.PROMOTED;
import static io.systole.model.Role.STARTED;
import static io.systole.model.Role.STOPPED;
import static io.systole.model.Role.UNPROMOTED;

import io.systole.model.Role;
import java.util.ArrayList;
import java.util.List;

/// The operations that take a resource from one role to another.
enum RoleStep {
    STOP,
    START,
    PROMOTE,
    DEMOTE;

    /// @param leadsTo the role after the step
    record RoleChange(RoleStep step, Role leadsTo) {}

    /// Returns the steps from `role` to `target`. The list ends early where no step leads any further.
    static List<RoleChange> from(Role role, Role target) {
        var changes = new ArrayList<RoleChange>(3);
        Role at = role;
        while (at != target) {
            Role next = next(at, target);
            var step = between(at, next);
            if (step == null) break;
            changes.add(new RoleChange(step, next));
            at = next;
        }
        return changes;
    }

    /// Returns the next role on the way to `target`. `PROMOTED` is left only through `UNPROMOTED`, and a stopped resource
    /// is started unpromoted first.
    private static Role next(Role from, Role target) {
        return switch (from) {
            case UNKNOWN -> STOPPED;
            case STOPPED ->
                    target == PROMOTED ? UNPROMOTED : target == Role.UNKNOWN ? STOPPED : target;
            case STARTED -> target;
            case UNPROMOTED -> target == STARTED || target == STOPPED ? STOPPED : target;
            case PROMOTED -> UNPROMOTED;
        };
    }

    /// Returns the operation that leads directly from one role to the other; null if there is none.
    private static @org.jspecify.annotations.Nullable RoleStep between(Role from, Role to) {
        return switch (from) {
            case UNKNOWN -> to == STOPPED ? STOP : null;
            case STOPPED -> to == STARTED || to == UNPROMOTED ? START : null;
            case STARTED, UNPROMOTED -> to == STOPPED ? STOP : to == PROMOTED ? PROMOTE : null;
            case PROMOTED -> DEMOTE;
        };
    }
}
