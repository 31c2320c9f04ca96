package io.systole.control.text.output;

import io.systole.cib.status.FailedCheck;
import io.systole.control.assessment.status.SuspicionText;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.CutOffNotes;
import io.systole.control.cluster.edit.NameLookup;
import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.workflow.DrainWithdrawal;
import io.systole.control.cluster.workflow.FailedCheckNotes;
import io.systole.control.past.history.ClusterEvent;
import io.systole.control.request.change.Progress;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.control.request.execution.OperatedCluster.Event;
import io.systole.control.text.format.WaitingText;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/// Waits until a request has reached its goal. Meanwhile it reports events, and makes the follow-up changes that are due.
public final class ProgressWatcher {
    /// After this long without an event, the watcher reports what it is waiting for.
    private static final Duration LONGEST_SILENCE = Duration.ofSeconds(20);

    private final OperatedCluster cluster;
    private final Consumer<Event> listener;

    /// The resources and hosts whose events are reported. `follow` tests an event, and adds a resource that comes to or
    /// leaves one of these hosts.
    private final RequestScope scope = new RequestScope();

    private final Map<String, FailedCheck> failedChecks = new LinkedHashMap<>();

    /// The VMs that were started again after their service check had failed.
    private final Set<String> restarted = new HashSet<>();

    /// All resources in the scope that were started during the wait.
    private final Set<String> started = new HashSet<>();

    private int reportedEventCount;

    /// When something was last reported, or the wait began.
    private Instant lastNews;

    private String lastWaitingText = "";
    private List<LeftoverDomain> leftovers = List.of();

    /// @param listener receives the events from now on, as far as they are in [#scope]
    public ProgressWatcher(OperatedCluster cluster, Consumer<Event> listener) {
        this.cluster = cluster;
        this.listener = listener;
        this.lastNews = cluster.now();
        this.reportedEventCount = cluster.eventsAfter(0).size();
    }

    public RequestScope scope() {
        return scope;
    }

    /// Polls the cluster until the goal is reached or can't be, or the deadline has passed.
    ///
    /// @return [Progress.UnderWay] only if the time was up
    public Progress until(Function<ClusterView, Progress> goal, Instant deadline)
            throws InterruptedException {
        String lastObstacle = "";
        String reportedObstacle = "";
        lastNews = cluster.now();
        while (true) {
            boolean isChanged = cluster.followUp();
            ClusterView view = cluster.view();
            Progress progress =
                    CibValues.isAnyHostOnline(view.document())
                            ? goal.apply(view)
                            : Progress.notJoined();
            if (progress instanceof Progress.UnderWay(var obstacle)) {
                if (!obstacle.isEmpty() && !obstacle.equals(reportedObstacle)) {
                    cluster.announce(obstacle);
                    reportedObstacle = obstacle;
                }
                lastObstacle = obstacle;
            }
            reportLeftovers();
            reportEvents();
            // A follow-up change gives the cluster new work, so the goal must be tested again.
            boolean isOver =
                    !isChanged && !(progress instanceof Progress.UnderWay) && !awaitsRescue(view);
            if (isOver) return progress;
            if (cluster.now().isAfter(deadline)) return new Progress.UnderWay(lastObstacle);
            if (lastObstacle.isEmpty()) reportWaiting();
            cluster.pause();
        }
    }

    /// Whether a migration has cut a VM off during the wait, and the cluster is not done with that.
    private boolean awaitsRescue(ClusterView view) {
        if (failedChecks.isEmpty()) return false;
        var cutOff =
                CutOffNotes.all(view.document()).keySet().stream()
                        .filter(failedChecks::containsKey)
                        .toList();
        return DrainWithdrawal.isAnyRescueOpen(view, cutOff)
                || !cutOff.stream().allMatch(view::isSettled);
    }

    /// Like [#until], but also waits until the VMs in the scope that have a service check or `migration-check` are
    /// settled. The check of a Xen guest that has moved runs only with its first monitor on the new host.
    public Progress untilChecked(Function<ClusterView, Progress> goal, Instant deadline)
            throws InterruptedException {
        return until(
                view -> {
                    Progress progress = goal.apply(view);
                    // MustStayOn means that a host is empty, but the quorum needs it.
                    boolean isReached =
                            progress instanceof Progress.Done
                                    || progress instanceof Progress.MustStayOn;
                    return isReached && FailedCheckNotes.isAnyAwaited(view, scope.resources())
                            ? new Progress.UnderWay("")
                            : progress;
                },
                deadline);
    }

    /// Returns a sentence for each VM whose service check has failed during the wait. A VM is left out if it has recovered
    /// without a restart.
    ///
    /// @param withEarlier whether to include the VMs of the request that were unhealthy before
    public List<String> failedChecks(boolean withEarlier) {
        var sentences = new LinkedHashMap<String, String>();
        for (FailedCheck it : failedChecks.values())
            if (restarted.contains(it.resource()))
                sentences.put(
                        it.resource(),
                        "%s was restarted after it became unhealthy: %s."
                                .formatted(it.resource(), it.because()));
        for (FailedCheck it : cluster.view().snapshot().observe().failedChecks())
            if (failedChecks.containsKey(it.resource())
                    || (withEarlier && scope.resources().contains(it.resource())))
                sentences.put(
                        it.resource(),
                        it.describe()
                                + ". "
                                + FailedCheckNotes.advice(cluster.view().snapshot(), it));
        Optional<String> suspicion =
                SuspicionText.of(cluster.view().snapshot())
                        .filter(it -> !Collections.disjoint(it.vms(), failedChecks.keySet()))
                        .map(SuspicionText::sentences);
        return Stream.concat(sentences.values().stream(), suspicion.stream()).toList();
    }

    /// Whether a part of the resource has been started during the wait.
    public boolean hasStarted(String resource) {
        return !Collections.disjoint(started, NameLookup.parts(cluster.document(), resource));
    }

    /// Records the failed service checks, and the restarts after them, for [#failedChecks(boolean)].
    private void recordCheckEvent(ClusterEvent event) {
        if (event instanceof ClusterEvent.Started(var resource, _)) started.add(resource);
        if (event instanceof ClusterEvent.CheckFailed(var check))
            failedChecks.put(check.resource(), check);
        // If the check of a start has failed, this event is that same start, and no restart.
        if (event instanceof ClusterEvent.Started(var vm, _)
                && failedChecks.containsKey(vm)
                && failedChecks.get(vm).occasion() != FailedCheck.Occasion.START) restarted.add(vm);
    }

    /// Announces each leftover of a failed migration once, when a host first reports it.
    private void reportLeftovers() {
        List<LeftoverDomain> known = leftovers;
        leftovers = cluster.cluster().leftoverDomains().orElse(known);
        for (LeftoverDomain it : leftovers)
            if (!known.contains(it)) cluster.announce(it.sentence());
    }

    /// Passes the new events to the listener: those in the scope, and the announcements, which have no source.
    private void reportEvents() {
        var events = cluster.eventsAfter(reportedEventCount);
        reportedEventCount += events.size();
        for (Event event : events)
            if (event.source().map(scope::follow).orElse(true)) {
                lastNews = cluster.now();
                event.source().ifPresent(this::recordCheckEvent);
                listener.accept(event);
            }
    }

    private void reportWaiting() {
        if (cluster.now().isBefore(lastNews.plus(LONGEST_SILENCE))) return;
        lastNews = cluster.now();
        String now = WaitingText.of(cluster.view()).orElse(lastWaitingText);
        if (!now.equals(lastWaitingText)) cluster.announce(now);
        lastWaitingText = now;
    }
}
