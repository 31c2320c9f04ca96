package io.systole.scheduler.actions.migration;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.plan.Relation;
import io.systole.scheduler.facts.drift.KeptChanges;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.ArrivalMonitor;
import io.systole.scheduler.facts.migrationhistory.ChangeMonitor;
import io.systole.scheduler.facts.situation.OperationHistory;
import io.systole.scheduler.facts.situation.Situation;
import java.util.List;
import java.util.Optional;

/// Ensures that each host's controller has the current parameters of a resource with `on-change=keep` before the parameters
/// change again. [MigrationHistoryCleanup] uses this class. With that option, a [ChangeMonitor] replaces the restart
/// after a change. That one-time monitor tests whether the agent finds the resource running with the new parameters.
///
/// A host stops a resource with the parameters of its own last start, or of its last probe that ended as expected. Arrivals by
/// migration and recurring monitors don't count. So after a migration the host may remember outdated parameters, and after a
/// clean-up it remembers none. A host that remembers none would call the stop with the changed parameters, and leave the former
/// guest running.
final class RememberedParameters {
    private final Situation situation;
    private final Primitive resource;
    private final List<OperationHistory> histories;

    /// @param histories the resource's histories on all nodes
    RememberedParameters(
            Situation situation, Primitive resource, List<OperationHistory> histories) {
        this.situation = situation;
        this.resource = resource;
        var activity = situation.of(resource);
        // This class applies only to a resource that runs on one node without a failure, that an
        // extra monitor can't harm, and that awaits no restart.
        boolean applies =
                (activity.change().isKept()
                                || ChangeMonitor.isWantedFor(resource)
                                || histories.stream()
                                        .anyMatch(RememberedParameters::hasOnlyPassedCheck))
                        && activity.active().size() == 1
                        && !activity.failed()
                        && KeptChanges.isMonitorHarmless(
                                situation, resource, activity.active().getFirst())
                        && histories.stream()
                                .filter(it -> activity.active().contains(it.node()))
                                .noneMatch(this::awaitsRestart);
        // Without histories, the other methods find nothing to do.
        this.histories =
                applies
                        ? histories.stream()
                                .filter(it ->
                                        situation.of(it.node()).isClean()
                                                && !situation.of(it.node()).maintenance())
                                .toList()
                        : List.of();
    }

    /// Whether a restart is pending. The host must keep the former parameters for the stop of that restart. A restart
    /// is pending if the latest non-recurring operation had former parameters, or was a [ChangeMonitor] that has not found
    /// the resource running with the new ones. `attemptOf` is `REMINDER` for all operations that are no such test,
    /// including the monitor of [#planReminder].
    private boolean awaitsRestart(OperationHistory history) {
        return history.sinceStart().reversed().stream()
                .filter(it -> !it.isRecurring() && !it.isLastFailure())
                .limit(1)
                .anyMatch(it ->
                        isOutdated(it, history.node())
                                || (ChangeMonitor.attemptOf(it) != ChangeMonitor.REMINDER
                                        && !ChangeMonitor.confirms(it)));
    }

    /// Returns the nodes whose histories have former parameters. The caller deletes these histories, because Pacemaker's
    /// scheduler would restart the resource even if only a `migrate_from` has such parameters.
    List<Node> outdated() {
        return histories.stream()
                .filter(it -> it.entries().stream().anyMatch(entry -> isOutdated(entry, it.node())))
                .map(OperationHistory::node)
                .toList();
    }

    /// Whether the entry is a non-recurring operation whose parameters differ from the configured ones.
    private boolean isOutdated(HistoryEntry entry, Node node) {
        if (entry.isRecurring()
                || entry.isLastFailure()
                || entry.is(Task.NOTIFY)
                // No host remembers its parameters, and they differ by the option that throttles a
                // guest.
                || entry.is(Task.MIGRATE_TO)) return false;
        return switch (situation
                .digests()
                .compare(
                        resource,
                        node,
                        entry,
                        /* rescheduled= */ false,
                        /* address= */ Optional.empty())) {
            case RESTART, DIFFERS -> true;
            case SAME, UNKNOWN -> false;
        };
    }

    /// Plans a *reminder*: a monitor that only passes the current parameters to the resource's host. It is needed if a
    /// probe on that host had an unexpected result, or if the host's history is about to be deleted.
    ///
    /// @param deletions the planned deletions of the resource's histories
    Optional<Action> planReminder(PlanDraft draft, List<Action> deletions) {
        for (OperationHistory history : histories) {
            Node node = history.node();
            if (!situation.isActiveOn(resource, node)) continue;
            var deletion = deletions.stream().filter(it -> it.isOn(node)).findFirst();
            if (deletion.isEmpty()
                    && !hasOnlyPassedCheck(history)
                    && !mayHideProbe(history)
                    && history.record().entries().stream()
                            .noneMatch(RememberedParameters::isUnexpectedProbeResult)) continue;
            Action reminder =
                    ChangeMonitorPlanner.check(
                            draft, situation, resource, node, ChangeMonitor.REMINDER);
            // A deletion aborts the transition, and then only steps of the highest priority begin.
            reminder.setPriority(Action.DESPITE_ABORT);
            deletion.ifPresent(first -> draft.relate(first, reminder, OrderFlag.PLAIN));
            // Marks the monitor's orders as inputs of the graph.
            reminder.before().forEach(Relation::take);
            return Optional.of(reminder);
        }
        return Optional.empty();
    }

    /// Whether the stop after an earlier departure may have replaced an unexpected probe result, which leaves a last failure.
    private static boolean mayHideProbe(OperationHistory history) {
        var entries = history.record().entries();
        return entries.stream().anyMatch(HistoryEntry::isLastFailure)
                && entries.stream()
                        .noneMatch(
                                it -> !it.isLastFailure() && (it.isProbe() || it.is(Task.START)));
    }

    /// Whether a `migration-check` has replaced the only entry by which a change of the parameters would be noticed. That
    /// concerns any VM.
    private static boolean hasOnlyPassedCheck(OperationHistory history) {
        var once =
                history.record().entries().stream()
                        .filter(it -> !it.isRecurring() && !it.isLastFailure())
                        .toList();
        return once.size() == 1
                && ArrivalMonitor.isResult(once.getFirst())
                && once.getFirst().succeeded();
    }

    /// Whether the entry is a probe with an unexpected result. A failed `migration-check` counts, too, because it has replaced
    /// the entry that showed which parameters the host remembers.
    private static boolean isUnexpectedProbeResult(HistoryEntry entry) {
        return entry.isProbe()
                && entry.isCompleted()
                && !entry.isLastFailure()
                && !ChangeMonitor.isResult(entry)
                && entry.exitCode() != entry.expectedExitCode();
    }
}
