package io.systole.scheduler.facts.migrationhistory;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.model.Task;
import java.util.List;

/// Detects whether a rewrite of a history may have erased the record of an operation that is still running. A new DC replaces
/// each history by the results that the node's controller remembers, and any DC replaces its own when a host joins. A running
/// operation has no result yet, so it is missing until it ends. Any operation can be hidden in this way. The callers
/// look for a start or a half of a live migration, during which the history no longer shows where a VM runs.
public final class HiddenOperation {
    private HiddenOperation() {}

    /// Whether the node has reported nothing since the rewrite. An active recurring monitor rules out a hidden operation: a
    /// stopped resource has no monitors, and `migrate_to` cancels them. The entry that keeps the resource's last failure
    /// (`isLastFailure`) remains after its monitor has ended, so it does not show that a monitor is active.
    ///
    /// @param entries of one resource on one node
    public static boolean isPossible(List<HistoryEntry> entries) {
        for (HistoryEntry entry : entries) {
            boolean isRunningMonitor = entry.isRecurring() && !entry.isLastFailure();
            if (!entry.isRewritten() || isRunningMonitor) return false;
        }
        return !entries.isEmpty();
    }

    /// Whether the hidden operation may be a `migrate_to`. That is impossible if the node's last entry is a successful stop, a
    /// failed start, or a probe that found nothing.
    public static boolean mayBeDeparture(List<HistoryEntry> entries) {
        if (!isPossible(entries)) return false;
        HistoryEntry last = HistoryOrder.sorted(entries).getLast();
        boolean isStopped =
                (last.isProbe() || last.is(Task.STOP))
                        && NodeReport.meaning(last) == ProbeAnswer.ABSENT;
        return !isStopped && !(last.is(Task.START) && last.hasFailed());
    }
}
