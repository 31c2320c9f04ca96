package io.systole.control.past.history;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.control.past.trace.Downtime;
import io.systole.control.past.trace.HostEvent;
import io.systole.control.past.trace.NewOperationFinder;
import io.systole.control.past.trace.PastOperation;
import io.systole.control.past.trace.Presence;
import io.systole.control.past.trace.PresentNames;
import io.systole.control.past.trace.ResourceTraces;
import io.systole.model.Task;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// Finds what has happened between consecutive CIBs: host events, operations, false alarms and failed checks. Both
/// [ClusterEventFinder] and [HistoryBuilder] build on it.
final class ClusterChanges {
    /// What is new in one CIB.
    ///
    /// @param operations those that have begun or ended, the oldest first, except stops that only clean up after a migration
    /// @param removedCopies the stops of incomplete domains, which a probe had found on the target of a failed migration
    /// @param downtimes those that have ended
    record News(
            List<HostEvent> hosts,
            List<PastOperation> operations,
            List<FalseAlarm> alarms,
            List<PastOperation> removedCopies,
            List<Downtime> downtimes,
            FailedCheckTracker.News checks) {}

    private final NewOperationFinder operations = new NewOperationFinder();
    private final FalseAlarmFinder alarms = new FalseAlarmFinder();
    private final ResourceTraces traces;
    private final MembershipChanges membership;
    private final FailedCheckTracker checks;
    private CibVersion version;

    ClusterChanges(Element first, Instant at) {
        version = CibVersion.of(first);
        checks = new FailedCheckTracker(first);
        traces = new ResourceTraces(first, operations.start(first, at));
        membership = new MembershipChanges(traces);
        // Only the state is taken from the first CIB; its events are dropped.
        membership.in(first, at);
    }

    ResourceTraces traces() {
        return traces;
    }

    /// Advances to the next CIB, and returns what has happened since the previous one.
    News in(Element document, Instant at) {
        List<HostEvent> hosts = membership.in(document, at);
        hosts.forEach(traces::follow);
        CibVersion before = version;
        version = CibVersion.of(document);
        if (!version.follows(before))
            for (HostEvent it : hosts)
                if (it.what() == HostEvent.Kind.JOINED) traces.returnUnobserved(it.host());
        var found = new ArrayList<PastOperation>();
        var removed = new ArrayList<PastOperation>();
        for (PastOperation operation : operations.advance(document)) {
            membership.heardOf(operation.host(), at);
            Presence presence =
                    operation.is(Task.STOP)
                            ? traces.of(operation.resource()).stoppedOn(operation.host())
                            : Presence.RUNNING;
            // The stop of a leftover interrupts nothing, so it is an operation only if it fails.
            if (presence == Presence.RUNNING || operation.failure().isPresent())
                found.add(operation);
            else if (presence == Presence.INCOMPLETE_COPY && operation.hasSucceeded())
                removed.add(operation);
            traces.follow(operation, document).ifPresent(found::add);
        }
        traces.followReports(document, at);
        var refuted = new ArrayList<FalseAlarm>();
        for (PastOperation operation : found)
            alarms.follow(operation, document).ifPresent(refuted::add);
        return new News(
                hosts,
                found,
                refuted,
                removed,
                traces.takeEndedDowntimes(),
                checks.in(document, found));
    }

    /// Forgets the resources and hosts that are gone.
    void retain(PresentNames present) {
        operations.retain(present);
        alarms.retain(present);
        traces.retain(present);
        membership.retain(present);
        checks.retain(present);
    }
}
