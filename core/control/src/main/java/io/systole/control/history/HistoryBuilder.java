package io.systole.control.history;

import io.systole.cib.document.Element;
import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.MigrationReport;
import io.systole.cib.xml.CibReader;
import io.systole.model.NodeName;
import io.systole.model.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Builds a [ClusterHistory] from past CIBs, passed one by one and the oldest first. The series may be incomplete: the
/// scheduler's saved inputs are enough. The builder keeps each CIB on which the scheduler decided to move a resource.
/// A [DecisionDraft] collects the operations of one such decision.
public final class HistoryBuilder implements Consumer<JournalEntry> {
    private record Pending(PastOperation operation, DecisionDraft draft) {}

    /// The decisions, by the id of their transition.
    private final Map<String, DecisionDraft> drafts = new LinkedHashMap<>();

    private final List<HostEvent> hostEvents = new ArrayList<>();
    private final List<FalseAlarm> alarms = new ArrayList<>();
    private final List<FailedCheck> failedChecks = new ArrayList<>();
    private final List<FollowedDisks> followedDisks = new ArrayList<>();
    private final List<ClusterHistory.Gap> gaps = new ArrayList<>();

    /// The decision that has begun the latest live migration of each resource. The migration may end in a later transition.
    private final Map<String, DecisionDraft> migrations = new HashMap<>();

    /// The running operations, by host and resource. They are marked as failed if their host goes down.
    private final Map<NodeName, Map<String, Pending>> pending = new HashMap<>();

    /// When each host last had an operation or an event. Its loss is not dated earlier than that.
    private final Map<NodeName, Instant> lastSeen = new HashMap<>();

    /// The migration reports, by key. A report may arrive after the result of its operation.
    private final Map<String, MigrationReport> reports = new HashMap<>();

    private final DowntimeTracker downtimes = new DowntimeTracker();
    private final PastDrainTracker drains = new PastDrainTracker();

    /// How long Corosync takes to give up a silent host, as the latest CIB with that value says.
    private Duration lossDelay = Duration.ZERO;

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
        lossDelay = LossDelay.of(document).orElse(lossDelay);
        reports.putAll(MigrationReport.all(document));
        if (before == null || changeFinder == null) {
            decidedLast = document;
            changeFinder = new ClusterChanges(document, entry.at());
            downtimes.begin(document);
            drains.follow(document, entry.at());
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
        news.hosts().forEach(event -> addHostEvent(backdated(event)));
        for (PastOperation operation : news.operations()) addOperation(operation, before, entry);
        // The removed copies are the incomplete domains that were stopped on the targets of failed
        // migrations.
        news.removedCopies().forEach(downtimes::followRemoval);
        drains.follow(document, entry.at());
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
        if (last == null) return Timeline.EMPTY;
        Set<String> uncloned =
                CibReader.fromTree(last.update().document()).resources().unclonedPrimitives();
        return new Timeline(downtimes.of(uncloned), drains.all());
    }

    /// Dates the loss of a host back to when the host fell silent. The other hosts can't change the CIB until Corosync gives the
    /// silent host up, even if they have fenced it already.
    private HostEvent backdated(HostEvent event) {
        // The CIB may show the fencing first, so an event with which resources went down counts
        // too.
        boolean isLoss = event.what() == HostEvent.Kind.LOST || !event.resources().isEmpty();
        if (!isLoss) return event;
        Instant silent = event.at().minus(lossDelay);
        Instant seen = lastSeen.getOrDefault(event.host(), silent);
        return new HostEvent(
                event.number(),
                seen.isAfter(silent) ? seen : silent,
                event.host(),
                event.what(),
                event.resources(),
                event.by());
    }

    private void addHostEvent(HostEvent event) {
        hostEvents.add(event);
        downtimes.follow(event);
        drains.follow(event);
        lastSeen.put(event.host(), event.at());
        var unfinished = pending.remove(event.host());
        if (unfinished != null
                && (event.what() == HostEvent.Kind.LOST || event.what() == HostEvent.Kind.FENCED))
            unfinished.values().forEach(it -> it.draft().cutOff(it.operation(), event));
    }

    private void addOperation(PastOperation operation, JournalEntry before, JournalEntry entry) {
        lastSeen.put(operation.host(), entry.at());
        var onHost = pending.computeIfAbsent(operation.host(), _ -> new HashMap<>());
        onHost.remove(operation.resource());
        Optional<DowntimeTracker.Down> down = downtimes.follow(operation);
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
                                    /* movements= */ List.of()));
            decidedLast = decidedOn;
            drafts.put(operation.transition(), draft);
        }
        if (operation.is(Task.MIGRATE_TO)) migrations.put(operation.resource(), draft);
        return draft;
    }
}
