package io.systole.scheduler.migration;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.Score;
import io.systole.model.Task;
import io.systole.scheduler.drift.KeptChanges;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.migrationhistory.ChangeMonitor;
import io.systole.scheduler.plan.Action;
import io.systole.scheduler.plan.OrderFlag;
import io.systole.scheduler.plan.PlanDraft;
import io.systole.scheduler.plan.Relation;
import io.systole.scheduler.situation.OperationHistory;
import io.systole.scheduler.situation.Situation;
import java.util.List;
import java.util.Optional;

/// Sees to it that each host knows the present parameters of a resource with `on-change=keep`, before the next change.
///
/// A host stops a resource with the parameters of its own last start, or of its last probe that ended as expected.
/// Arrivals and recurring monitors don't count. So after a migration it may have long outdated ones, and after a
/// clean-up none: it would take the new ones, and leave the former guest running.
final class RememberedParameters {
    private final Situation situation;
    private final Primitive resource;
    private final List<OperationHistory> histories;

    /// @param histories those of the resource
    RememberedParameters(
            Situation situation, Primitive resource, List<OperationHistory> histories) {
        this.situation = situation;
        this.resource = resource;
        var activity = situation.of(resource);
        boolean applies =
                (activity.change().isKept() || ChangeMonitor.isWantedFor(resource))
                        && activity.active().size() == 1
                        && !activity.failed()
                        && KeptChanges.isCheckHarmless(
                                situation, resource, activity.active().getFirst())
                        && histories.stream()
                                .filter(it -> activity.active().contains(it.node()))
                                .noneMatch(this::awaitsRestart);
        this.histories =
                applies
                        ? histories.stream()
                                .filter(it ->
                                        situation.of(it.node()).isClean()
                                                && !situation.of(it.node()).maintenance())
                                .toList()
                        : List.of();
    }

    /// Its host must keep the former parameters for the stop.
    private boolean awaitsRestart(OperationHistory history) {
        return history.sinceStart().reversed().stream()
                .filter(it -> !it.interval().isRecurring() && !it.isLastFailure())
                .limit(1)
                .anyMatch(it ->
                        isOutdated(it, history.node())
                                || (ChangeMonitor.question(it) != ChangeMonitor.REMINDER
                                        && !ChangeMonitor.confirms(it)));
    }

    /// The nodes whose histories have former parameters. For such an arrival Pacemaker's scheduler would also restart it.
    List<Node> outdated() {
        return histories.stream()
                .filter(it -> it.entries().stream().anyMatch(entry -> isOutdated(entry, it.node())))
                .map(OperationHistory::node)
                .toList();
    }

    private boolean isOutdated(HistoryEntry entry, Node node) {
        if (entry.interval().isRecurring()
                || entry.isLastFailure()
                || entry.task().equals(Task.NOTIFY)) return false;
        return switch (situation
                .digests()
                .compare(resource, node, entry, false, Optional.empty())) {
            case RESTART, DIFFERS -> true;
            case SAME, UNKNOWN -> false;
        };
    }

    /// Tells the host of the resource its parameters, if that has found it by surprise or is about to forget it.
    Optional<Action> planReminder(PlanDraft draft, List<Action> deletions) {
        for (OperationHistory history : histories) {
            Node node = history.node();
            if (!situation.of(resource).active().contains(node)) continue;
            var deletion = deletions.stream().filter(it -> it.isOn(node)).findFirst();
            if (deletion.isEmpty()
                    && history.record().entries().stream()
                            .noneMatch(RememberedParameters::isSurprise)) continue;
            Action check =
                    ChangeMonitorPlanner.check(
                            draft, situation, resource, node, ChangeMonitor.REMINDER);
            // A deletion aborts the transition.
            check.setPriority(Score.INFINITY.points());
            deletion.ifPresent(first -> draft.relate(first, check, OrderFlag.PLAIN));
            check.before().forEach(Relation::take);
            return Optional.of(check);
        }
        return Optional.empty();
    }

    /// A failed `migration-check` counts, too: it has replaced the entry that showed what the host remembers.
    private static boolean isSurprise(HistoryEntry entry) {
        return entry.isProbe()
                && entry.isCompleted()
                && !entry.isLastFailure()
                && !ChangeMonitor.isResult(entry)
                && entry.exitCode() != entry.expectedExitCode();
    }
}
