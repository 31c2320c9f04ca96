package io.systole.control.past.history;

import io.systole.control.past.history.PastResourceChange.Manner;
import io.systole.control.past.history.PastResourceChange.Result;
import io.systole.control.past.trace.PastOperation;
import io.systole.model.NodeName;
import io.systole.model.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Derives the [PastResourceChange]s of a resource from its operations in one transition. For example, a stop and a start become one
/// restart, and `migrate_to` and `migrate_from` become one migration.
final class PastResourceChangeFinder {
    private final String resource;
    private final Collection<PastOperation> operations;
    private final List<PastResourceChange> found = new ArrayList<>();

    private PastResourceChangeFinder(String resource, Collection<PastOperation> operations) {
        this.resource = resource;
        this.operations = operations;
    }

    static List<PastResourceChange> of(String resource, Collection<PastOperation> operations) {
        var movements = new PastResourceChangeFinder(resource, operations);
        movements.findMigrations();
        // A stop after a migration only cleans up the source.
        if (movements.found.isEmpty()) movements.findStartsAndStops();
        else movements.findFailedStops();
        movements.findRoles();
        return movements.found;
    }

    private List<PastOperation> all(Task task) {
        return operations.stream().filter(operation -> operation.task().equals(task)).toList();
    }

    private static Optional<PastOperation> on(NodeName host, List<PastOperation> operations) {
        return operations.stream().filter(operation -> operation.host().equals(host)).findFirst();
    }

    private void findMigrations() {
        var arrivals = new ArrayList<>(all(Task.MIGRATE_FROM));
        for (PastOperation departure : all(Task.MIGRATE_TO)) {
            Optional<PastOperation> arrival = on(departure.target(), arrivals);
            Result result;
            // A successful arrival counts, whatever the source has reported.
            if (arrival.filter(PastOperation::hasSucceeded).isPresent())
                result = new Result.Done(took(departure, arrival.get()), arrival.get().pause());
            else if (!departure.hasSucceeded()) result = result(departure, departure);
            else
                result = arrival.map(it -> result(departure, it)).orElseGet(Result.Unfinished::new);
            add(
                    Manner.MIGRATED,
                    Optional.of(departure.host()),
                    Optional.of(departure.target()),
                    departure,
                    result);
            arrival.ifPresent(arrivals::remove);
        }
        // The source soon loses its record of a successful `migrate_to`. If this host has missed
        // that record, the movement is derived from the arrival alone.
        for (PastOperation arrival : arrivals)
            add(
                    Manner.MIGRATED,
                    Optional.of(arrival.source()),
                    Optional.of(arrival.host()),
                    arrival,
                    result(arrival, arrival));
    }

    private void findStartsAndStops() {
        var stops = new ArrayList<>(all(Task.STOP));
        var starts = all(Task.START);
        for (PastOperation start : starts) {
            // A single stop and start belong together, even on different hosts. Several, as of a
            // clone, are paired by host.
            boolean isOnlyOne = starts.size() == 1 && stops.size() == 1;
            Optional<PastOperation> stop =
                    isOnlyOne ? Optional.of(stops.getFirst()) : on(start.host(), stops);
            // A stop that has failed is reported by itself.
            stop = stop.filter(it -> it.failure().isEmpty());
            stop.ifPresent(stops::remove);
            PastOperation first = stop.orElse(start);
            add(
                    stop.isPresent() ? Manner.RESTARTED : Manner.STARTED,
                    stop.map(PastOperation::host),
                    Optional.of(start.host()),
                    first,
                    result(first, start));
        }
        for (PastOperation stop : stops) addStop(stop);
    }

    private void findFailedStops() {
        for (PastOperation stop : all(Task.STOP)) if (stop.failure().isPresent()) addStop(stop);
    }

    /// Adds promotions and demotions. A demotion that only precedes a stop on the same host is left out.
    private void findRoles() {
        for (PastOperation promotion : all(Task.PROMOTE)) addRole(Manner.PROMOTED, promotion);
        for (PastOperation demotion : all(Task.DEMOTE))
            if (on(demotion.host(), all(Task.STOP)).isEmpty()) addRole(Manner.DEMOTED, demotion);
    }

    private void addStop(PastOperation stop) {
        add(Manner.STOPPED, Optional.of(stop.host()), Optional.empty(), stop, result(stop, stop));
    }

    private void addRole(Manner manner, PastOperation operation) {
        var host = Optional.of(operation.host());
        add(manner, host, host, operation, result(operation, operation));
    }

    private void add(
            Manner manner,
            Optional<NodeName> from,
            Optional<NodeName> to,
            PastOperation first,
            Result result) {
        found.add(new PastResourceChange(resource, manner, from, to, first.began(), result));
    }

    /// Returns the result of a movement that begins and ends with these operations, which may be the same one.
    private static Result result(PastOperation first, PastOperation last) {
        for (PastOperation operation : List.of(first, last))
            if (operation.failure().isPresent())
                return new Result.Failed(operation.failure().get(), took(first, operation));
        if (last.isPending()) return new Result.Unfinished();
        return new Result.Done(took(first, last), last.pause());
    }

    private static Duration took(PastOperation first, PastOperation last) {
        return Duration.between(first.began(), last.ended());
    }
}
