package io.systole.control.history;

import io.systole.cib.document.Element;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Tells from each document of a series what has happened since the one before. Events and histories are both made of it.
final class ClusterChanges {
    /// @param operations begun or ended, the oldest first. Not the stops that only clear up after a migration
    /// @param removedCopies the stops of what a probe had found on the target of a failed migration
    record News(
            List<HostEvent> hosts,
            List<PastOperation> operations,
            List<FalseAlarm> alarms,
            List<PastOperation> removedCopies) {}

    private final NewOperations operations = new NewOperations();
    private final FalseAlarms alarms = new FalseAlarms();
    private final Leftovers leftovers = new Leftovers();
    private final ProbedArrivals arrivals = new ProbedArrivals();
    private final Membership membership = new Membership(leftovers);

    ClusterChanges(Element first, Instant at) {
        operations.inFirst(first, at).forEach(leftovers::follow);
        membership.in(first, at);
    }

    News in(Element document, Instant at) {
        List<HostEvent> hosts = membership.in(document, at);
        var found = new ArrayList<PastOperation>();
        var removed = new ArrayList<PastOperation>();
        for (PastOperation operation : operations.in(document)) {
            if (operation.hasWorked() && leftovers.stopsFoundCopy(operation))
                removed.add(operation);
            if (!leftovers.follow(operation)) found.add(operation);
            arrivals.follow(operation)
                    .ifPresent(arrival -> {
                        leftovers.follow(arrival);
                        found.add(arrival);
                    });
        }
        var refuted = new ArrayList<FalseAlarm>();
        for (PastOperation operation : found)
            alarms.follow(operation, document).ifPresent(refuted::add);
        return new News(hosts, found, refuted, removed);
    }
}
