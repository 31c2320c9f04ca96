package io.systole.control.cluster.workflow;

import io.systole.cib.document.Element;
import io.systole.cib.status.ClusterShutdown;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.EditedDefinitions;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.edit.TemporaryRule;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.view.UnfinishedMigrations;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// Computes the next change of the CIB that continues the operators' requests: it removes temporary rules and notes, and advances
/// restarts and maintenance runs. Call it after each change of the CIB, until nothing is due.
public final class PendingChanges {
    private PendingChanges() {}

    /// Whether any operator request is unfinished. Use this as a cheap test before [#due]; it does not run the scheduler.
    public static boolean hasUnfinishedRequests(Element document) {
        return !TemporaryRule.resources(document).isEmpty()
                || !Restart.resources(document).isEmpty()
                || RestartInPlace.exists(document)
                || !HardStop.marked(document).isEmpty()
                || MaintenanceRun.isOpen(document)
                || ClusterShutdown.isNoted(document)
                || EditedDefinitions.withoutObsoleteNote(document).isPresent()
                || ForcedMigrations.exist(document)
                || FailedCheckNotes.exist(document)
                || CibValues.hosts(document).keySet().stream()
                        .anyMatch(host -> Drain.isReturning(document, host));
    }

    /// Returns the changed CIB, if a change is due and would not break a migration.
    public static Optional<Element> due(ClusterView view) {
        // During a shutdown all hosts would seem drained, and all restarts half done.
        if (ClusterShutdown.isInForce(view.document())) return Optional.empty();
        return next(view)
                .filter(it -> new UnfinishedMigrations(view.snapshot()).endangers(it).isEmpty());
    }

    /// Returns the first change that is due. Each source returns the changed CIB, or empty if it has nothing to do.
    /// `ClusterView.allowsChange` is false while a change would end a transition that should finish.
    private static Optional<Element> next(ClusterView view) {
        return FailedCheckNotes.due(view.snapshot())
                .or(() -> DrainWithdrawal.due(view))
                .or(() -> HardStop.due(view))
                .or(() -> Restart.due(view))
                .or(() -> RestartInPlace.due(view))
                .or(() ->
                        withoutFinishedRule(view)
                                .map(it -> ForcedMigrations.withoutEnded(view, it)))
                .or(() -> withoutFinishedRefill(view))
                .or(() -> ForcedMigrations.due(view))
                .or(() -> ShutdownSteps.due(view))
                .or(() -> MaintenanceRun.due(view))
                .or(() ->
                        EditedDefinitions.withoutObsoleteNote(view.document())
                                .filter(_ -> view.allowsChange()));
    }

    /// Returns the CIB without one [TemporaryRule], the location rule of a single move. A rule is finished if it has
    /// expired, or if its move has succeeded, has failed or is impossible.
    private static Optional<Element> withoutFinishedRule(ClusterView view) {
        Element document = view.document();
        for (String resource : TemporaryRule.resources(document)) {
            NodeName target = TemporaryRule.target(document, resource).orElseThrow();
            // Remove the rule at once, before the backoff ends and the migration is retried. The
            // change does no harm: the failure has already ended the transition.
            if (hasFailed(view, resource, target))
                return Optional.of(TemporaryRule.removed(document, resource));
            // `movableOn` lists the resources that are active on the host.
            boolean hasArrived =
                    Drain.movableOn(document, target).contains(resource)
                            && view.uncertainVms(resource).isEmpty();
            boolean isFinished =
                    hasArrived
                            || isImpossible(view, resource, target)
                            || TemporaryRule.isExpired(document, resource, view.now());
            // The rules for a host that is being refilled stay until all VMs have arrived.
            if (isFinished
                    && view.isSettled(resource)
                    && (!Drain.isReturning(document, target) || view.isSettled(target))
                    && view.allowsChange())
                return Optional.of(TemporaryRule.removed(document, resource));
        }
        return Optional.empty();
    }

    /// Whether the target reports a defect, such as a missing disk, or lacks the memory, or the move has [LastingObstacles].
    private static boolean isImpossible(ClusterView view, String resource, NodeName target) {
        Snapshot cluster = view.snapshot();
        List<String> parts = ResourceSettings.primitives(view.document(), resource);
        if (!ForcedMigrations.obstacles(cluster, parts, List.of(target)).isEmpty()) return true;
        if (!view.isSettled()) return false;
        return !LastingObstacles.of(cluster.schedule(), parts, target).isEmpty()
                || (cluster.observe().memory().counts()
                        && !ForcedMigrations.lackOfMemory(cluster.schedule(), parts, target)
                                .isEmpty());
    }

    /// Whether the move has finally failed. `systole migrate` gets one attempt; a return after a drain gets `migration-attempts`.
    private static boolean hasFailed(ClusterView view, String resource, NodeName target) {
        // Only failures since the rule was added count, and none if that time is unknown.
        Instant since = TemporaryRule.since(view.document(), resource).orElse(Instant.MAX);
        boolean isRetried = Drain.isReturning(view.document(), target);
        return view.parts(resource).stream()
                .filter(it -> !isRetried || it.hasUsedUpAttempts())
                .flatMap(it -> it.failedMigrations().stream())
                .anyMatch(it ->
                        it.to().equals(target)
                                && it.at().filter(at -> !at.isBefore(since)).isPresent());
    }

    /// Returns the CIB without the drain's note on one host to which no resource is still returning.
    private static Optional<Element> withoutFinishedRefill(ClusterView view) {
        Element document = view.document();
        return CibValues.hosts(document).keySet().stream()
                .filter(host -> Drain.isReturning(document, host))
                .filter(host ->
                        Drain.ran(document, host).stream()
                                .noneMatch(resource ->
                                        TemporaryRule.target(document, resource).isPresent()))
                .findFirst()
                .map(host -> Drain.withoutNote(document, host));
    }
}
