package io.systole.control.past.history;

import io.systole.cib.document.Element;
import io.systole.cib.secret.Secrets;
import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.MigrationReport;
import io.systole.cib.xml.CibReader;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.past.trace.Downtime;
import io.systole.control.past.trace.HostEvent;
import io.systole.control.past.trace.PastOperation;
import io.systole.control.past.trace.PresentNames;
import io.systole.model.ExitCode;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.scheduler.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the [ClusterEvent]s between one CIB and the next. Pass it each CIB in order, from one thread at a time.
public final class ClusterEventFinder {
    /// How much the clocks of two hosts may differ.
    private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(10);

    private final ClusterChanges changes;

    /// When the observation began. Older results may still appear in the CIB, but are not reported as events.
    private final Instant beginning;

    /// The latest CIB that was passed in.
    private Element last;

    private List<Downtime> endedDowntimes = List.of();

    /// The resources whose migration has failed and has no [MigrationReport] yet, by transition key. The report follows within
    /// seconds, or never.
    private final Map<String, String> unexplained = new HashMap<>();

    /// @param now by the cluster's clock
    public ClusterEventFinder(Element first, Instant now) {
        changes = new ClusterChanges(first, now);
        beginning = now.minus(MAX_CLOCK_SKEW);
        last = first;
    }

    /// Advances to the next CIB, and returns the events since the previous one.
    public List<ClusterEvent> after(Element document, Instant now) {
        var events = new ArrayList<ClusterEvent>();
        if (!CibValues.hasSameConfiguration(last, document)) {
            events.addAll(drains(document));
            var present = PresentNames.in(document);
            changes.retain(present);
            unexplained.values().removeIf(present::lacks);
        }
        Map<String, MigrationReport> reports = MigrationReport.all(document);
        last = document;
        // `ClusterChanges` finds what is new in this CIB. The rest of this method turns that into
        // events.
        var news = changes.in(document, now);
        endedDowntimes = news.downtimes();
        for (HostEvent event : news.hosts()) {
            events.add(new ClusterEvent.MembershipChanged(event.host(), event.what()));
            if (!event.resources().isEmpty()) events.add(wentDown(event, now));
        }
        for (PastOperation operation : news.operations())
            if (operation.isPending() || !operation.ended().isBefore(beginning))
                eventOf(operation.with(reports)).ifPresent(events::add);
        events.addAll(lateErrors(news.operations(), reports));
        for (PastOperation stop : news.removedCopies())
            events.add(new ClusterEvent.CopyRemoved(stop.resource(), stop.host()));
        news.checks().ended().forEach(it -> events.add(new ClusterEvent.ReportEnded(it)));
        for (FailedCheck check : news.checks().failed())
            if (!check.at().isBefore(beginning)) events.add(new ClusterEvent.CheckFailed(check));
        for (FalseAlarm alarm : news.alarms())
            events.add(new ClusterEvent.AlarmRefuted(alarm.resource(), alarm.host()));
        return events;
    }

    /// Returns the downtimes that have ended with the latest CIB.
    public List<Downtime> endedDowntimes() {
        return endedDowntimes;
    }

    private List<ClusterEvent> drains(Element document) {
        return CibValues.hosts(document).keySet().stream()
                .filter(host -> Drain.isOn(document, host) != Drain.isOn(last, host))
                .<ClusterEvent>map(host ->
                        Drain.isOn(document, host)
                                ? new ClusterEvent.DrainBegan(host)
                                : new ClusterEvent.DrainEnded(host))
                .toList();
    }

    /// Returns the hypervisor's errors for migrations whose failure has been reported already. Also remembers the new
    /// failures that have no error yet, at most one for each resource.
    private List<ClusterEvent> lateErrors(
            List<PastOperation> news, Map<String, MigrationReport> reports) {
        var events = new ArrayList<ClusterEvent>();
        for (MigrationReport report : reports.values()) {
            String resource = unexplained.remove(report.key());
            if (resource != null && report instanceof MigrationReport.Failed(_, var error))
                events.add(new ClusterEvent.MigrationExplained(resource, error));
        }
        for (PastOperation it : news)
            if (it.is(Task.MIGRATE_TO)
                    && it.entry().hasFailed()
                    && !reports.containsKey(it.key())) {
                unexplained.values().remove(it.resource());
                unexplained.put(it.key(), it.resource());
            }
        return events;
    }

    private ClusterEvent wentDown(HostEvent event, Instant now) {
        boolean awaitsFencing =
                event.what() == HostEvent.Kind.LOST
                        && Scheduler.observe(CibReader.fromTree(last), now).isFencingEnabled();
        return new ClusterEvent.WentDown(event.host(), event.resources(), awaitsFencing);
    }

    private Optional<ClusterEvent> eventOf(PastOperation operation) {
        if (operation.hasSucceeded()) return success(operation);
        // A failed probe is not reported: usually it has only found nothing.
        boolean isProbe = operation.is(Task.MONITOR) && !operation.isRecurring();
        if (!operation.isPending() && !isProbe) return failure(operation);
        // Of the pending operations only a migration is an event.
        return operation.is(Task.MIGRATE_TO)
                ? Optional.of(
                        new ClusterEvent.MigrationBegan(
                                operation.resource(), operation.host(), operation.target()))
                : Optional.empty();
    }

    private static Optional<ClusterEvent> success(PastOperation operation) {
        String resource = operation.resource();
        NodeName host = operation.host();
        return Optional.ofNullable(
                switch (operation.task()) {
                    case Task.MIGRATE_FROM ->
                            operation.isProbedArrival()
                                    ? new ClusterEvent.FoundRunning(resource, host)
                                    : new ClusterEvent.Arrived(resource, host);
                    case Task.START -> new ClusterEvent.Started(resource, host);
                    case Task.STOP -> new ClusterEvent.Stopped(resource, host);
                    case Task.PROMOTE -> new ClusterEvent.Promoted(resource, host);
                    case Task.DEMOTE -> new ClusterEvent.Demoted(resource, host);
                    default -> null;
                });
    }

    private Optional<ClusterEvent> failure(PastOperation operation) {
        if (!(operation.task() instanceof Task task)) return Optional.empty();
        String resource = operation.resource();
        NodeName host = operation.host();
        String failure = operation.failure().orElseThrow();
        // The text of the generic exit code would tell the operator nothing.
        boolean isGenericError = failure.equalsIgnoreCase(ExitCode.text(ExitCode.ERROR));
        String reason = isGenericError ? "" : Secrets.of(last).maskedIn(failure);
        return Optional.ofNullable(
                switch (task) {
                    case MIGRATE_TO ->
                            new ClusterEvent.MigrationFailed(
                                    resource, host, operation.target(), reason);
                    case MIGRATE_FROM -> new ClusterEvent.ArrivalFailed(resource, host, reason);
                    case START, STOP, PROMOTE, DEMOTE ->
                            new ClusterEvent.OperationFailed(resource, host, task, reason);
                    case MONITOR -> new ClusterEvent.MonitorFailed(resource, host, reason);
                    default -> null;
                });
    }
}
