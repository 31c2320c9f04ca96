package io.systole.control.history;

import io.systole.cib.document.Element;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.scheduler.observe.PrimitiveState;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Determines whether the source or target of a live migration holds the resource or only a leftover, so that a clean-up is not
/// reported as an outage. It queries the scheduler only about recorded migrations, so other operations cost nothing.
///
/// The caller passes all past operations to [#follow] in their order, and calls [#on] to ask about one host.
final class MigrationEnds {
    /// What a host has of a resource. This is unrelated to the scheduler's holds.
    enum Holds {
        /// The resource itself. This is also the result for a host that is neither the source nor the target of a migration.
        RESOURCE,
        /// The resource has left, or has not arrived. A stop there interrupts nothing.
        LEFTOVER,
        /// A leftover that a probe has found on the target.
        INCOMPLETE_COPY
    }

    private record Place(String resource, NodeName host) {}

    /// A `migrate_to` without an arrival yet, and the latest results from its source and target. They are kept here because an
    /// election or a lost host erases them from the CIB. In a single CIB, a paused domain on the target then looks like a guest
    /// that has arrived.
    private static final class Departure {
        final PastOperation operation;

        /// Whether the latest result from the source says that the resource is gone.
        boolean hasLeft;

        /// Whether the latest result from the target is a monitor that has found the resource.
        boolean isFound;

        Departure(PastOperation operation) {
            this.operation = operation;
            hasLeft = operation.hasSucceeded();
        }
    }

    private final Map<String, Departure> departures = new HashMap<>();

    /// The sources and targets of migrations for which only the scheduler can tell what they hold.
    private final Set<Place> ambiguousEnds = new HashSet<>();

    /// What each host held before its pending stop. It is saved because the record of the stop overwrites the evidence.
    private final Map<Place, Holds> stopping = new HashMap<>();

    /// Processes the next operation: updates the pending stops, the ambiguous ends and the open departures.
    ///
    /// @param held for a stop, what its host held before
    /// @return the migration's arrival, if this operation is the last of the probes that prove the arrival
    Optional<PastOperation> follow(PastOperation operation, Holds held) {
        String resource = operation.resource();
        var here = new Place(resource, operation.host());
        if (operation.is(Task.STOP) && operation.isPending()) stopping.put(here, held);
        else stopping.remove(here);
        if (operation.task().isMigration()) {
            ambiguousEnds.add(new Place(resource, operation.source()));
            ambiguousEnds.add(new Place(resource, operation.target()));
        }
        if (operation.is(Task.MIGRATE_TO)) departures.put(resource, new Departure(operation));
        // A start or an arrival shows that this host has the resource itself.
        if (operation.is(Task.START) || operation.isArrival()) {
            departures.remove(resource);
            ambiguousEnds.remove(here);
        }
        Departure departure = departures.get(resource);
        if (departure == null) {
            // With no migration open, a successful stop leaves nothing on this host.
            if (operation.is(Task.STOP) && operation.hasSucceeded()) ambiguousEnds.remove(here);
            return Optional.empty();
        }
        return inferArrival(operation, departure);
    }

    /// Updates the open departure, and returns the arrival if the operation proves it. Without a successful `migrate_from`, a
    /// migration counts as arrived once the resource is gone from the source and a monitor has found it on the target.
    private Optional<PastOperation> inferArrival(PastOperation operation, Departure departure) {
        boolean isMonitor = operation.is(Task.MONITOR);
        if (isMonitor && operation.isPending()) return Optional.empty();
        if (operation.host().equals(departure.operation.target()))
            departure.isFound = isMonitor && operation.hasSucceeded();
        else if (isMonitor && operation.host().equals(departure.operation.host()))
            departure.hasLeft = operation.saysStopped();
        if (!isMonitor || !departure.hasLeft || !departure.isFound) return Optional.empty();
        PastOperation arrival = operation.asArrivalOf(departure.operation);
        // Process the inferred arrival like a recorded one, which closes the departure.
        follow(arrival, Holds.RESOURCE);
        return Optional.of(arrival);
    }

    /// Returns what a host holds of a resource in this CIB.
    Holds on(NodeName host, String resource, Element document, Instant at) {
        var place = new Place(resource, host);
        // A pending stop keeps its saved answer. Outside a migration a host holds the resource.
        if (stopping.containsKey(place) || !ambiguousEnds.contains(place))
            return stopping.getOrDefault(place, Holds.RESOURCE);
        var departure = Optional.ofNullable(departures.get(resource));
        var incoming = departure.filter(it -> it.operation.target().equals(host));
        List<PrimitiveState> states = ResourceExcerpt.observe(document, resource, at);
        if (states.stream().anyMatch(it -> it.leftovers().contains(host)))
            return incoming.filter(it -> it.isFound).isPresent()
                    ? Holds.INCOMPLETE_COPY
                    : Holds.LEFTOVER;
        boolean hasLeft = departure.filter(it -> it.hasLeft).isPresent();
        // The target of an open migration holds the resource only once the scheduler is sure of it.
        boolean isHeld =
                incoming.isPresent()
                        ? states.stream().anyMatch(it -> hasSettledOn(host, it))
                        : mayHold(host, states, hasLeft);
        return isHeld ? Holds.RESOURCE : Holds.LEFTOVER;
    }

    /// Returns whether the resource runs on the host, or has not left and awaits a probe there. If it runs nowhere, it has
    /// not moved to another host, so what this host has is no leftover either.
    private static boolean mayHold(NodeName host, List<PrimitiveState> states, boolean hasLeft) {
        return states.stream().allMatch(it -> it.nodes().isEmpty())
                || states.stream()
                        .anyMatch(it ->
                                it.nodes().contains(host) || (!hasLeft && awaitsProbeOn(host, it)));
    }

    /// Returns whether the resource runs on the host, with no migration open or in doubt.
    private static boolean hasSettledOn(NodeName host, PrimitiveState state) {
        return state.nodes().contains(host)
                && !state.migration().isInDoubt()
                && state.migration().route().isEmpty();
    }

    private static boolean awaitsProbeOn(NodeName host, PrimitiveState state) {
        return state.migration().awaitsProbeOn(host);
    }
}
