package io.systole.scheduler.facts.alarm;

import io.systole.cib.config.OperationDefinition;
import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.model.AnnotatedStepNumber.Note.MonitorRetry;
import io.systole.model.Interval;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OperationOptions;
import io.systole.scheduler.facts.inventory.Primitive;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What the monitors on one host say about a [StorageOutage].
///
/// @param repetitions how often a monitor has been repeated without an answer
/// @param at the time of the result
public record StorageAnswer(NodeName host, Kind kind, int repetitions, Instant at) {
    public enum Kind {
        /// A monitor has timed out.
        SILENT,
        /// The probe has timed out, as after a clean-up during the outage, and no monitor has followed.
        SILENT_PROBE,
        /// The monitor that had timed out has just succeeded, so other hosts may be about to follow.
        RETURNED,
        ANSWERS,
        /// No monitor has a result yet.
        PENDING
    }

    /// Returns empty if the storage has failed with an answer, or if its failure can't wait.
    ///
    /// @param recorded the host's history of the storage, in any order
    /// @param hasFailed whether the storage counts as failed unless it is waited for
    public static Optional<StorageAnswer> of(
            Inventory inventory,
            Primitive storage,
            Node node,
            List<HistoryEntry> recorded,
            boolean hasFailed) {
        var entries = HistoryOrder.withLateFailureLast(HistoryOrder.sorted(recorded));
        var history = MonitorHistory.of(entries);
        HistoryEntry failure = history.lastFailure().orElse(null);
        if (failure != null && !history.hasSucceededSince(failure.interval(), failure))
            return failure.hasTimedOut() && mayWait(inventory, storage, node, failure.interval())
                    ? of(node, Kind.SILENT, failure)
                    : Optional.empty();
        HistoryEntry last = entries.getLast();
        if (isSilentProbe(last)) {
            // No monitor could be started without knowing the role.
            boolean canBeMonitored =
                    !storage.top().options().promotable()
                            && storage.operations().stream()
                                    .anyMatch(
                                            it -> mayWait(inventory, storage, node, it.interval()));
            return canBeMonitored && history.results().isEmpty()
                    ? of(node, Kind.SILENT_PROBE, last)
                    : Optional.empty();
        }
        if (hasFailed) return Optional.empty();
        if (history.results().isEmpty()
                || history.results().stream().anyMatch(HistoryEntry::isPending))
            return of(node, Kind.PENDING, last);
        if (failure != null && failure.hasTimedOut())
            for (HistoryEntry it : history.results())
                if (it != failure && it.callId() == failure.callId())
                    return of(node, Kind.RETURNED, it);
        return of(node, Kind.ANSWERS, history.results().getLast());
    }

    public static boolean isSilentProbe(HistoryEntry entry) {
        return entry.isProbe() && entry.hasTimedOut();
    }

    public boolean isSilent() {
        return kind == Kind.SILENT || kind == Kind.SILENT_PROBE;
    }

    private static Optional<StorageAnswer> of(Node node, Kind kind, HistoryEntry entry) {
        int repetitions = MonitorHistory.noteOf(entry).map(MonitorRetry::question).orElse(0);
        return Optional.of(
                new StorageAnswer(
                        node.name(), kind, repetitions, Instant.ofEpochSecond(entry.end())));
    }

    private static boolean mayWait(
            Inventory inventory, Primitive storage, Node node, Interval monitor) {
        return monitor.isRecurring()
                && storage.operation(Task.MONITOR, monitor)
                        .filter(OperationDefinition::isEnabled)
                        .isPresent()
                && UnconfirmedFailureReader.mayWait(
                        OperationOptions.of(
                                inventory, storage, Task.MONITOR, monitor, Optional.of(node)));
    }
}
