package io.systole.control.past.history;

import io.systole.cib.document.Element;
import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.MigrationReport;
import io.systole.cib.xml.CibReader;
import io.systole.control.cluster.edit.FollowedDisks;
import io.systole.control.past.trace.Downtime;
import io.systole.control.past.trace.HostEvent;
import io.systole.control.past.trace.PastOperation;
import io.systole.model.NodeName;
import io.systole.model.Task;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds a [ClusterHistory] from past CIBs, passed one by one and the oldest first. The series may be incomplete: the
/// scheduler's saved inputs are enough. The builder keeps each CIB on which the scheduler decided to move a resource.
/// A [DecisionDraft] collects the operations of one such decision.
public final class HistoryBuilder implements Consumer<JournalEntry> {
    private record Pending(PastOperation operation, DecisionDraft draft) {}

    /// The decisions, by the id of their transition.
    private final SequencedMap<String, DecisionDraft> drafts = new LinkedHashMap<>();

    private final List<HostEvent> hostEvents = new ArrayList<>();
    private final List<FalseAlarm> alarms = new ArrayList<>();
    private final List<FailedCheck> failedChecks = new ArrayList<>();
    private final List<FollowedDisks> followedDisks = new ArrayList<>();
    private final List<ClusterHistory.Gap> gaps = new ArrayList<>();

    /// The decision that has begun the latest live migration of each resource. The migration may end in a later transition.
    private final Map<String, DecisionDraft> migrations = new HashMap<>();

    /// The running operations, by host and resource. They are marked as failed if their host goes down.
    private final Map<NodeName, Map<String, Pending>> pending = new HashMap<>();

    /// The migration reports, by key. A report may arrive after the result of its operation.
    private final Map<String, MigrationReport> reports = new HashMap<>();

    /// The downtimes that have ended.
    private final List<Downtime> downtimes = new ArrayList<>();

    private final PastDrainTracker drains = new PastDrainTracker();
    private final ServiceOutageTracker services = new ServiceOutageTracker();

    /// Finds what is new in each CIB, and remembers the earlier ones for that. Null until the first CIB.
    private @Nullable ClusterChanges changeFinder;

    private @Nullable JournalEntry last;

    /// The CIB on which the latest decision was made; initially the first CIB.
    private Element decidedLast = Element.of("cib");

    @Override
    public void accept(JournalEntry entry) {
        Element document = entry.update().document();
        JournalEntry before = last;
        last = entry;
        reports.putAll(MigrationReport.all(document));
        if (before == null || changeFinder == null) {
            decidedLast = document;
            services.follow(document, entry.at(), /* downtimes= */ List.of());
            changeFinder = new ClusterChanges(document, entry.at());
            drains.follow(document, entry.at(), changeFinder.traces());
            return;
        }
        // A CIB that was read as a whole, and skips versions, means that changes were missed.
        if (entry.update().patch().isEmpty()
                && !entry.update().version().follows(before.update().version()))
            gaps.add(new ClusterHistory.Gap(before.at(), entry.at()));
        var news = changeFinder.in(document, entry.at());
        alarms.addAll(news.alarms());
        failedChecks.addAll(news.checks().failed());
        followedDisks.addAll(
                FollowedDisks.between(before.update().document(), document, entry.at()));
        news.hosts().forEach(this::addHostEvent);
        downtimes.addAll(news.downtimes());
        services.follow(document, entry.at(), news.downtimes());
        for (PastOperation operation : news.operations())
            addOperation(operation, downtimeBefore(operation, news, changeFinder), before, entry);
        drains.follow(document, entry.at(), changeFinder.traces());
    }

    /// Returns the downtime that this operation has ended or is to end, if it is a start.
    private static Optional<Downtime> downtimeBefore(
            PastOperation operation, ClusterChanges.News news, ClusterChanges changes) {
        if (!operation.is(Task.START)) return Optional.empty();
        if (!operation.hasSucceeded()) return changes.traces().of(operation.resource()).downtime();
        return news.downtimes().stream()
                .filter(it -> it.resource().equals(operation.resource()))
                .filter(it -> it.until().equals(Optional.of(operation.ended())))
                .findFirst();
    }

    public ClusterHistory history() {
        return new ClusterHistory(
                drafts.values().stream().map(it -> it.decision(reports)).toList(),
                hostEvents,
                alarms,
                failedChecks,
                followedDisks,
                gaps,
                timeline());
    }

    public Timeline timeline() {
        if (last == null || changeFinder == null) return Timeline.EMPTY;
        Set<String> uncloned =
                CibReader.fromTree(last.update().document()).resources().unclonedPrimitives();
        return new Timeline(
                Stream.concat(downtimes.stream(), changeFinder.traces().openDowntimes().stream())
                        .filter(it -> uncloned.contains(it.resource()))
                        .sorted(Comparator.comparing(Downtime::from))
                        .toList(),
                drains.all(),
                services.all(changeFinder.traces().openDowntimes()));
    }

    private void addHostEvent(HostEvent event) {
        hostEvents.add(event);
        drains.follow(event);
        var unfinished = pending.remove(event.host());
        if (unfinished != null
                && (event.what() == HostEvent.Kind.LOST || event.what() == HostEvent.Kind.FENCED))
            unfinished.values().forEach(it -> it.draft().cutOff(it.operation(), event));
    }

    private void addOperation(
            PastOperation operation,
            Optional<Downtime> down,
            JournalEntry before,
            JournalEntry entry) {
        var onHost = pending.computeIfAbsent(operation.host(), _ -> new HashMap<>());
        onHost.remove(operation.resource());
        if (!operation.isMovement()) return;
        DecisionDraft draft = findOrCreateDraft(operation, before, entry);
        draft.add(operation, down);
        if (operation.isPending()) onHost.put(operation.resource(), new Pending(operation, draft));
    }

    /// Returns the decision to which an operation belongs. The first operation of a transition creates it, and the CIB
    /// before that operation is taken as the scheduler's input.
    private DecisionDraft findOrCreateDraft(
            PastOperation operation, JournalEntry before, JournalEntry entry) {
        DecisionDraft migration = migrations.get(operation.resource());
        // The end of a migration belongs to the decision that began it, even in a later transition.
        if (migration != null && migration.isEndedBy(operation)) return migration;
        DecisionDraft draft = drafts.get(operation.transition());
        if (draft == null) {
            Element decidedOn = before.update().document();
            draft =
                    new DecisionDraft(
                            new PastDecision(
                                    /* number= */ entry.update().version().toString(),
                                    entry.at(),
                                    /* before= */ decidedOn,
                                    /* previous= */ decidedLast,
                                    startedLast(),
                                    /* movements= */ List.of()));
            decidedLast = decidedOn;
            drafts.put(operation.transition(), draft);
        }
        if (operation.is(Task.MIGRATE_TO)) migrations.put(operation.resource(), draft);
        return draft;
    }

    private List<String> startedLast() {
        return Stream.ofNullable(drafts.lastEntry())
                .flatMap(it -> it.getValue().decision(reports).movements().stream())
                .filter(it ->
                        it.manner() == PastResourceChange.Manner.STARTED
                                || it.manner() == PastResourceChange.Manner.RESTARTED)
                .map(PastResourceChange::resource)
                .toList();
    }
}
