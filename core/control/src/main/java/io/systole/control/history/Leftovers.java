package io.systole.control.history;

import io.systole.model.NodeName;
import io.systole.model.Task;
import java.util.HashSet;
import java.util.Set;

/// Follows where a resource has only what a live migration leaves: on the source after it, on the target before its end. A stop
/// there interrupts nothing.
final class Leftovers {
    private record Place(String resource, NodeName host) {}

    private final Set<Place> leftovers = new HashSet<>();
    private final Set<Place> departing = new HashSet<>();

    boolean isAt(String resource, NodeName host) {
        return leftovers.contains(new Place(resource, host));
    }

    /// @return whether the operation only clears a leftover away
    boolean follow(PastOperation operation) {
        var here = new Place(operation.resource(), operation.host());
        switch (operation.task()) {
            case Task.MIGRATE_TO -> {
                departing.add(here);
                leftovers.remove(here);
                leftovers.add(new Place(operation.resource(), operation.target()));
            }
            case Task.MIGRATE_FROM -> {
                if (operation.hasWorked()) {
                    leftovers.remove(here);
                    leftovers.add(new Place(operation.resource(), operation.source()));
                }
            }
            case Task.START -> leftovers.remove(here);
            case Task.MONITOR -> {
                if (operation.hasWorked()) leftovers.remove(here);
                else if (operation.saysStopped()
                        && !operation.isRecurring()
                        && departing.contains(here)) leftovers.add(here);
            }
            case Task.STOP -> {
                if (operation.hasWorked()) departing.remove(here);
                return operation.isPending()
                        ? leftovers.contains(here)
                        : operation.hasWorked() && leftovers.remove(here);
            }
            default -> {}
        }
        return false;
    }
}
