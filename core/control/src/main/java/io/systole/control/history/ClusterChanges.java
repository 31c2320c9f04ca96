package io.systole.control.history;

import io.systole.cib.document.Element;
import io.systole.control.history.MigrationEnds.Holds;
import io.systole.model.Task;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds what has happened between consecutive CIBs: host events, operations, false alarms and failed checks. Both
/// [ClusterEventFinder] and [HistoryBuilder] build on it.
final class ClusterChanges {
    /// What is new in one CIB.
    ///
    /// @param operations those that have begun or ended, the oldest first, except stops that only clean up after a migration
    /// @param removedCopies the stops of incomplete domains, which a probe had found on the target of a failed migration
    record News(
            List<HostEvent> hosts,
            List<PastOperation> operations,
            List<FalseAlarm> alarms,
            List<PastOperation> removedCopies,
            FailedCheckTracker.News checks) {}

    private final NewOperationFinder operations = new NewOperationFinder();
    private final FalseAlarmFinder alarms = new FalseAlarmFinder();

    /// Follows the migrations, to know what is present on the source and the target: the resource, a leftover, or an
    /// incomplete copy. `Holds` names these three, and is unrelated to the scheduler's holds. This tracker also derives an
    /// arrival from probes, if no `migrate_from` has recorded one.
    private final MigrationEnds ends = new MigrationEnds();

    private final MembershipChanges membership = new MembershipChanges(ends);
    private final FailedCheckTracker checks;
    private Element last;

    ClusterChanges(Element first, Instant at) {
        last = first;
        checks = new FailedCheckTracker(first);
        List<PastOperation> earlier = operations.start(first, at);
        // Feed the first CIB to the trackers, so that they know the migrations under way.
        for (PastOperation operation : earlier)
            ends.follow(
                    operation,
                    operation.isPending()
                            ? presenceBefore(operation, earlier, at)
                            : Holds.RESOURCE);
        // Only the state is taken from the first CIB; its events are dropped.
        membership.in(first, at);
    }

    /// Advances to the next CIB, and returns what has happened since the previous one.
    News in(Element document, Instant at) {
        List<HostEvent> hosts = membership.in(document, at);
        var found = new ArrayList<PastOperation>();
        var removed = new ArrayList<PastOperation>();
        for (PastOperation operation : operations.advance(document)) {
            Holds presence = presenceBefore(operation, found, at);
            Optional<PastOperation> arrival = ends.follow(operation, presence);
            // The stop of a leftover interrupts nothing, so it is an operation only if it fails.
            if (presence == Holds.RESOURCE || operation.failure().isPresent()) found.add(operation);
            else if (presence == Holds.INCOMPLETE_COPY && operation.hasSucceeded())
                removed.add(operation);
            arrival.ifPresent(found::add);
        }
        last = document;
        var refuted = new ArrayList<FalseAlarm>();
        for (PastOperation operation : found)
            alarms.follow(operation, document).ifPresent(refuted::add);
        return new News(hosts, found, refuted, removed, checks.in(document, found));
    }

    /// For a stop, returns whether its host had the resource or only a leftover. The earlier operations are searched first: if a
    /// migration's arrival and the stop are new in the same CIB, no CIB shows the state between them.
    private Holds presenceBefore(PastOperation operation, List<PastOperation> earlier, Instant at) {
        if (!operation.is(Task.STOP)) return Holds.RESOURCE;
        for (PastOperation it : earlier.reversed())
            if (it.resource().equals(operation.resource()) && it.isArrival()) {
                // After an arrival the resource is on the target, and the source has a leftover.
                if (it.source().equals(operation.host())) return Holds.LEFTOVER;
                if (it.host().equals(operation.host())) return Holds.RESOURCE;
            }
        return ends.on(operation.host(), operation.resource(), last, at);
    }
}
