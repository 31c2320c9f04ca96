package io.systole.control.history;

import io.systole.model.NodeName;
import io.systole.model.Task;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Follows where a resource has only what a live migration leaves: on the source after it, on the target before its end. A stop
/// there interrupts nothing.
final class Leftovers {
    private record Place(String resource, NodeName host) {}

    private final Set<Place> leftovers = new HashSet<>();
    private final Set<Place> departing = new HashSet<>();

    /// By resource, the migrations that have not arrived.
    private final Map<String, PastOperation> attempts = new HashMap<>();

    /// Those of them that a monitor has seen on the source since.
    private final Set<String> stayed = new HashSet<>();

    boolean isAt(String resource, NodeName host) {
        return leftovers.contains(new Place(resource, host));
    }

    /// A probe takes the incomplete copy on the target for the running guest. It is none if the guest is still on the source.
    boolean stopsFoundCopy(PastOperation operation) {
        PastOperation attempt = attempts.get(operation.resource());
        return operation.is(Task.STOP)
                && attempt != null
                && attempt.target().equals(operation.host())
                && stayed.contains(operation.resource())
                && !isAt(operation.resource(), operation.host());
    }

    /// @return whether the operation only clears a leftover away
    boolean follow(PastOperation operation) {
        boolean isCopy = stopsFoundCopy(operation) && operation.failure().isEmpty();
        followAttempt(operation);
        return followPlaces(operation) || isCopy;
    }

    private void followAttempt(PastOperation operation) {
        String resource = operation.resource();
        if (operation.is(Task.MIGRATE_TO)) {
            attempts.put(resource, operation);
            stayed.remove(resource);
            return;
        }
        PastOperation attempt = attempts.get(resource);
        if (attempt == null || operation.isPending()) return;
        if (operation.host().equals(attempt.host())) {
            if (operation.is(Task.MONITOR) && operation.hasWorked()) stayed.add(resource);
            else stayed.remove(resource);
        } else if (operation.is(Task.START)
                || (operation.hasWorked()
                        && (operation.is(Task.MIGRATE_FROM) || operation.isRecurring())))
            attempts.remove(resource);
    }

    private boolean followPlaces(PastOperation operation) {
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
