package io.systole.scheduler.facts.status;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.cib.status.ResourceHistory;
import io.systole.model.Behavior;
import io.systole.model.ExitCode;
import io.systole.model.LenientParser;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.facts.alarm.StorageAnswer;
import io.systole.scheduler.facts.alarm.UnconfirmedFailure;
import io.systole.scheduler.facts.alarm.UnconfirmedFailureReader;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OnFail;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.ArrivalMonitor;
import io.systole.scheduler.facts.migrationhistory.ChangeMonitor;
import io.systole.scheduler.facts.migrationhistory.InconclusiveChange;
import io.systole.scheduler.facts.situation.OperationHistory;
import io.systole.scheduler.facts.situation.RecoveryNeed;
import io.systole.scheduler.facts.situation.ResourceActivity.Lock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Reads one node's history of one resource: finds the resource, sorts and replays the entries, and handles failures.
///
/// The results go into the [SituationBuilder]: into the resource's `activity`, which all nodes share, and into the node's
/// state.
final class HistoryReader {
    /// A probe that has not found the resource, perhaps only because it used changed parameters.
    private record Miss(Primitive resource, NodeConditionBuilder node, HistoryEntry probe) {}

    private final List<Miss> misses = new ArrayList<>();
    private final SituationBuilder builder;
    private final FailureExpiry expiry;
    private final ProbedMigrations migrations;
    private final HistoryResolver resolver;
    private final FailureHandling failureHandling;

    HistoryReader(
            SituationBuilder builder,
            FailureExpiry expiry,
            ProbedMigrations migrations,
            HistoryResolver resolver,
            FailureHandling failureHandling) {
        this.builder = builder;
        this.expiry = expiry;
        this.migrations = migrations;
        this.resolver = resolver;
        this.failureHandling = failureHandling;
    }

    /// Reads the history into the state of its resource and node.
    ///
    /// @return whether the history belongs to a resource that is no longer configured, and that ran inside a VM or
    ///     container
    boolean read(NodeConditionBuilder node, ResourceHistory history) {
        if (history.id().isEmpty()) return false;
        boolean hasShutdownLocks = builder.inventoryBuilder.options().shutdownLock();
        // A history without entries matters only for the shutdown lock that it may carry.
        if (history.entries().isEmpty() && !hasShutdownLocks) return false;
        var found = resolver.resourceOf(history, node);
        boolean isRemovedWithLauncher = false;
        if (found.isEmpty()) {
            if (history.entries().isEmpty()) return false;
            found = Optional.of(new RemovedResources(builder).add(history));
            isRemovedWithLauncher = history.attribute("container").isPresent();
        }
        Primitive resource = found.get();
        var activity = builder.of(resource);
        if (hasShutdownLocks) readLock(activity, resource, node.node, history);

        Role roleOnOtherNodes = activity.role;
        if (history.isOnlyAbsence() && isUneventful(resource, node))
            readAbsence(resource, node, history);
        else replay(resource, node, history);
        // Look for a failed `migration-check`, then limit the next role to the `target-role`.
        activity.health(resource)
                .read(node.node.name(), history.entries(), builder.inventoryBuilder.cib().root());
        activity.limitNextRole();
        // The resource's role is the highest that it has on any node.
        if (roleOnOtherNodes.above(activity.role)) activity.role = roleOnOtherNodes;
        return isRemovedWithLauncher;
    }

    /// Whether the resource is no anonymous instance, has neither a migration nor a failure on any node, and this node has
    /// no fail counts. Only then can [#readAbsence] replace the replay.
    private boolean isUneventful(Primitive resource, NodeConditionBuilder node) {
        return resource.isUnique()
                && builder.histories.isUneventful(resource.id())
                && !builder.counts.existOn(node.node);
    }

    /// Gives the same result as [#replay] for a resource that was only found absent, at a fraction of the cost.
    private void readAbsence(
            Primitive resource, NodeConditionBuilder node, ResourceHistory history) {
        var activity = builder.of(resource);
        activity.role = Role.STOPPED;
        activity.requestedRole = Role.UNKNOWN;
        node.histories.add(
                OperationHistory.of(resource, node.node, history, history.entries(), Set.of()));
        failureHandling.handle(resource, node, OnFail.IGNORE, /* failedAt= */ -1);
    }

    /// Replays the history with [HistoryReplay], and hands the result to [FailureHandling]. The entries that must not count
    /// as failures are taken out first: inconclusive results after a change of parameters ([InconclusiveChange]), and a
    /// failed monitor that is repeated before it counts ([UnconfirmedFailure]).
    private void replay(Primitive resource, NodeConditionBuilder node, ResourceHistory history) {
        var activity = builder.of(resource);
        activity.role = Role.UNKNOWN;
        var entries = HistoryOrder.sorted(migrations.withoutObsolete(history.entries()));
        Optional<InconclusiveChange> inconclusive = Optional.empty();
        // With `on-change=keep`, a change monitor tests changed parameters instead of a restart.
        if (ChangeMonitor.isAmong(entries)) {
            entries = ChangeMonitor.withoutOutdated(entries);
            inconclusive =
                    InconclusiveChange.read(builder.inventoryBuilder, resource, node.node, entries);
            if (inconclusive.isPresent()) activity.changeDoubt = inconclusive;
            entries = InconclusiveChange.counted(entries, inconclusive.isPresent());
        }
        if (builder.follows(Behavior.READ_HIDDEN_FAILURES))
            entries = HistoryOrder.withLateFailureLast(entries);
        boolean hasSilentProbe = builder.storage.excusesProbe(resource, node.node, entries);
        if (hasSilentProbe)
            entries = entries.stream().filter(it -> !StorageAnswer.isSilentProbe(it)).toList();
        // A failed monitor can be repeated only where the cluster may act on the resource.
        Optional<UnconfirmedFailure> unconfirmed =
                node.online && !node.maintenance && !activity.maintenance && !activity.blocked
                        ? UnconfirmedFailureReader.read(
                                builder.inventoryBuilder,
                                resource,
                                node.node,
                                history.id(),
                                entries,
                                builder.storage.outages())
                        : Optional.empty();
        if (unconfirmed.isPresent()) entries = excludeUnconfirmed(unconfirmed.get(), node, entries);
        // The replay adds the entries of the recurring operations that must be started again.
        Set<HistoryEntry> rescheduled = new HashSet<>();
        var replay = new HistoryReplay(builder, expiry, migrations, resource, node, rescheduled);
        for (HistoryEntry entry : entries) replay.read(entry);
        // Until its failure is confirmed, the resource counts as running here.
        if (unconfirmed.isPresent() || hasSilentProbe) replay.raiseToActive();
        if (node.isClean()
                && unconfirmed.filter(it -> it.isOpen() || it.needsSteps()).isEmpty()
                && replay.strategy() == OnFail.IGNORE) {
            rescheduled.addAll(builder.storage.monitorsToRepeat(resource, entries));
            // Pacemaker's own tools would go on showing the failed probe.
            if (hasSilentProbe
                    && !builder.storage.isAwaited(resource)
                    && entries.getLast().succeeded())
                builder.recoveryNeeds.add(new RecoveryNeed.ProbeUnanswered(resource, node.node));
        }

        // Notes whether the monitor after a migration (`migration-check`) is still due. Its results
        // are left out of the history that later stages see.
        if (ArrivalMonitor.isDue(entries)) activity.uncheckedOn = Optional.of(node.node);
        entries = ArrivalMonitor.withoutResults(entries);
        var recorded = OperationHistory.of(resource, node.node, history, entries, rescheduled);
        node.histories.add(recorded);
        if (node.online) noteRecurring(recorded);
        // After a failed migration, the probes of both ends may correct the role on this node, and
        // with it the reaction to the failures.
        OnFail reaction = migrations.apply(resource, node, replay.strategy());
        failureHandling.handle(resource, node, reaction, replay.lastFailureAt());
        noteEffectsOfChange(resource, node, entries, inconclusive.isPresent());
        if (unconfirmed.filter(it -> !it.isOpen()).isPresent()
                && lacksParameters(resource, history)) activity.knownOn.remove(node.node);
    }

    /// Whether the resource needs a probe because only its monitors are on record. That is so if a failed monitor has ended just
    /// after a clean-up. A later change of the parameters would go unnoticed.
    private static boolean lacksParameters(Primitive resource, ResourceHistory history) {
        return resource.isUnique() && history.entries().stream().allMatch(it -> it.isRecurring());
    }

    /// Records what a change of parameters has led to: a probe may have missed the resource, the change was kept without a
    /// restart, or the agent can't find the resource.
    private void noteEffectsOfChange(
            Primitive resource,
            NodeConditionBuilder node,
            List<HistoryEntry> entries,
            boolean isInconclusive) {
        var activity = builder.of(resource);
        if (activity.role == Role.STOPPED && ChangeMonitor.mayHaveMissed(entries))
            misses.add(new Miss(resource, node, entries.getLast()));
        if (activity.role.above(Role.STOPPED) && !entries.isEmpty())
            activity.keptAfterChange |= entries.getLast().isAfterKeptChange();
        activity.missedAfterChange |= isInconclusive || ChangeMonitor.isDenied(entries);
    }

    /// Records the unconfirmed failure, and takes it out of the fail counts. While it is *open*, which means
    /// that its monitors have yet to be repeated, it is still listed as a failed operation. If the plan must start the
    /// monitors again (`needsSteps`), they are recorded as active.
    ///
    /// @return the entries without the unconfirmed failure, and without monitors that stay recorded as pending because
    ///     their first run failed
    private List<HistoryEntry> excludeUnconfirmed(
            UnconfirmedFailure unconfirmed, NodeConditionBuilder node, List<HistoryEntry> entries) {
        builder.unconfirmedFailures.add(unconfirmed);
        builder.counts.discount(unconfirmed);
        if (unconfirmed.isOpen())
            builder.recordFailure(
                    unconfirmed.resource(),
                    node,
                    unconfirmed.failures().getLast(),
                    /* masked= */ false);
        var counted = new ArrayList<>(entries);
        counted.removeAll(unconfirmed.failures());
        if (!unconfirmed.needsSteps() && !unconfirmed.isOpen()) return counted;
        for (UnconfirmedFailure.Monitor monitor : unconfirmed.monitors()) {
            counted.removeIf(it -> it.interval().equals(monitor.interval()) && it.isPending());
            builder.recoveryNeeds.add(
                    new RecoveryNeed.RecurringActive(
                            unconfirmed.resource(), node.node, Task.MONITOR, monitor.interval()));
        }
        return counted;
    }

    /// Recovers each resource that no node has found with its changed parameters. The resource may still run with the former
    /// parameters, so it is stopped on each node whose probe has missed it. Call this once the state of all nodes and
    /// resources is known.
    void recoverMissed() {
        var foundNowhere =
                misses.stream()
                        .filter(it ->
                                builder.of(it.resource()).active.isEmpty()
                                        && it.node().isClean()
                                        && !mayHaveArrivedSince(it))
                        .toList();
        for (Miss miss : foundNowhere) {
            var activity = builder.of(miss.resource());
            activity.role = activity.activeRole();
            activity.failToStop();
            builder.recordFailure(miss.resource(), miss.node(), miss.probe(), /* masked= */ false);
            builder.recorder.add(miss.resource(), miss.node(), /* failed= */ true);
        }
    }

    /// Whether a host has lost its history since the probe, perhaps with the record of another migration. The VM is then
    /// looked for as any other that seems stopped.
    private boolean mayHaveArrivedSince(Miss miss) {
        return builder.inventoryBuilder.nodes().stream()
                .filter(it -> it.isClusterNode() && builder.of(it).isClean())
                .map(it -> builder.entries(it, miss.resource().id()))
                .anyMatch(entries ->
                        entries.stream()
                                .allMatch(it ->
                                        it.isProbe()
                                                && !it.isAfterKeptChange()
                                                && HistoryOrder.compareAcrossNodes(it, miss.probe())
                                                        > 0));
    }

    /// A node that must be fenced can't repeat a monitor, so its unconfirmed failures count: the resource is marked as
    /// failed, and needs a stop. Call this once it is known which nodes are unclean.
    void confirmFailuresOnUncleanNodes() {
        for (UnconfirmedFailure unconfirmed : builder.unconfirmedFailures)
            if (unconfirmed.isOpen() && builder.of(unconfirmed.node()).unclean)
                builder.of(unconfirmed.resource()).failToStop();
        builder.unconfirmedFailures.removeIf(it -> builder.of(it.node()).unclean);
    }

    /// Reads the shutdown lock, which keeps a resource from starting elsewhere while its node is shut down. After
    /// `shutdown-lock-limit` the history is deleted instead, which ends the lock.
    private void readLock(
            ActivityBuilder activity, Primitive resource, Node node, ResourceHistory history) {
        long since = LenientParser.integer(history.attribute("shutdown-lock", "0")).orElse(0);
        if (since == 0) return;
        long limit = builder.inventoryBuilder.options().shutdownLockLimit().roundedSeconds();
        if (limit > 0 && builder.inventoryBuilder.now().getEpochSecond() > since + limit) {
            builder.recoveryNeeds.add(new RecoveryNeed.HistoryObsolete(resource, node));
        } else {
            activity.lock = Optional.of(new Lock(node, since));
        }
    }

    /// Whether a recurring monitor has failed since the last start. If so, pending monitors count as active. A monitor whose
    /// first run fails stays recorded as pending, and the history keeps only the last failure. If two monitors failed like that
    /// and the resource was not recovered, they would otherwise be restarted in turn forever.
    private boolean hasFailedMonitorSinceStart(OperationHistory history) {
        return builder.follows(Behavior.READ_HIDDEN_FAILURES)
                && history.sinceStart().stream()
                        .anyMatch(it ->
                                it.isLastFailure()
                                        && it.isRecurring()
                                        && !history.rescheduled().contains(it));
    }

    /// Records that the recurring operations since the last start are still active on the node.
    private void noteRecurring(OperationHistory history) {
        for (HistoryEntry entry : history.sinceStart()) {
            if (!entry.isRecurring()
                    || isCancelledByMigration(entry, history)
                    || isFromFormerStay(entry, history)) continue;
            if (entry.isPending() && !hasFailedMonitorSinceStart(history)) continue;
            builder.recoveryNeeds.add(
                    new RecoveryNeed.RecurringActive(
                            history.resource(), history.node(), entry.task(), entry.interval()));
        }
    }

    /// Whether the monitor's entry may date from an earlier stay of the VM on this node. A stop ended that monitor. The VM
    /// then migrated back, and the entry of a probe has replaced the entry of the stop. The record of that migration may be
    /// gone, and it does no harm to start a monitor again.
    private boolean isFromFormerStay(HistoryEntry monitor, OperationHistory history) {
        return builder.follows(Behavior.PROBE_AFTER_FAILED_MIGRATION)
                && history.resource().isMigratable()
                && history.entries().stream()
                        .anyMatch(it ->
                                it.isProbe()
                                        && it.isCompleted()
                                        && HistoryOrder.isNewer(it, monitor)
                                        && (it.expectedExitCode() == ExitCode.NOT_RUNNING
                                                || isOfMigrationTarget(history)));
    }

    private boolean isOfMigrationTarget(OperationHistory history) {
        return builder.histories.migrations(history.resource().baseId()).stream()
                .anyMatch(it -> it.isDeparture() && it.goesTo(history.node().name().value()));
    }

    /// Whether a `migrate_to` has ended the monitor. The controller cancels the monitors before `migrate_to`, but keeps
    /// their entries. That does not matter under the policy `pacemaker`, which stops a resource whose migration has failed.
    private boolean isCancelledByMigration(HistoryEntry monitor, OperationHistory history) {
        return builder.follows(Behavior.PROBE_AFTER_FAILED_MIGRATION)
                && history.sinceStart().stream()
                        .filter(it -> it.is(Task.MIGRATE_TO) && it.isCompleted())
                        .anyMatch(it -> HistoryOrder.isNewer(it, monitor));
    }
}
