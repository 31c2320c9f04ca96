package io.systole.control.history;

import io.systole.model.Task;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Finds the live migrations whose end only probes tell: the result was lost with a controller, or was wrongly a failure.
final class ProbedArrivals {
    private static final class Attempt {
        final PastOperation departure;
        boolean hasLeft;
        boolean isFound;

        Attempt(PastOperation departure) {
            this.departure = departure;
            hasLeft = departure.hasWorked();
        }
    }

    private final Map<String, Attempt> attempts = new HashMap<>();

    /// @return the arrival, if this operation proves one
    Optional<PastOperation> follow(PastOperation operation) {
        String resource = operation.resource();
        if (operation.is(Task.MIGRATE_TO)) attempts.put(resource, new Attempt(operation));
        if (operation.is(Task.START) || (operation.is(Task.MIGRATE_FROM) && operation.hasWorked()))
            attempts.remove(resource);
        Attempt attempt = attempts.get(resource);
        // What was found there was an incomplete copy, or is gone now.
        if (attempt != null
                && operation.is(Task.STOP)
                && operation.host().equals(attempt.departure.target())) attempt.isFound = false;
        if (attempt == null || !operation.is(Task.MONITOR) || operation.isPending())
            return Optional.empty();
        if (operation.host().equals(attempt.departure.host()))
            attempt.hasLeft = operation.saysStopped();
        if (operation.host().equals(attempt.departure.target()))
            attempt.isFound = operation.hasWorked();
        if (!attempt.hasLeft || !attempt.isFound) return Optional.empty();
        attempts.remove(resource);
        return Optional.of(operation.asArrivalOf(attempt.departure));
    }
}
