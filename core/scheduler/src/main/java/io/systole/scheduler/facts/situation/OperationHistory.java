package io.systole.scheduler.facts.situation;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.ResourceHistory;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.ChangeMonitor;
import java.util.List;
import java.util.Set;

/// A node's history of one resource in chronological order.
///
/// @param record     the history as in the CIB, with the class, provider and type of that time
/// @param entries    sorted, oldest first
/// @param startIndex position of the last entry that implies a start, or −1
/// @param stopIndex  position of the last stop, or −1
/// @param rescheduled entries of recurring operations that must be run again although nothing has changed (expired
///                    failures)
public record OperationHistory(
        Primitive resource,
        Node node,
        ResourceHistory record,
        List<HistoryEntry> entries,
        int startIndex,
        int stopIndex,
        Set<HistoryEntry> rescheduled) {

    /// Finds the last start and stop. If no start is recorded, a promotion or demotion counts as one, otherwise a
    /// monitor that found the resource running.
    public static OperationHistory of(
            Primitive resource,
            Node node,
            ResourceHistory record,
            List<HistoryEntry> entries,
            Set<HistoryEntry> rescheduled) {
        int stop = -1;
        int start = -1;
        int lastRoleChange = -1;
        int seenRunning = -1;
        for (int i = 0; i < entries.size(); i++) {
            var entry = entries.get(i);
            switch (entry.task()) {
                case Task.STOP -> {
                    if (entry.status() == ExecutionStatus.DONE.code()) stop = i;
                }
                case Task.START, Task.MIGRATE_FROM -> start = i;
                case Task.PROMOTE, Task.DEMOTE -> lastRoleChange = i;
                case Task.MONITOR -> {
                    boolean runs =
                            entry.exitCode() == ExitCode.OK
                                    || entry.exitCode() == ExitCode.PROMOTED;
                    // The first such monitor since the last stop counts. A check of changed
                    // parameters is made only on a running resource, so it counts whatever its
                    // result.
                    if ((runs || ChangeMonitor.isResult(entry)) && seenRunning <= stop)
                        seenRunning = i;
                }
                default -> {}
            }
        }
        if (start == -1) start = lastRoleChange != -1 ? lastRoleChange : seenRunning;
        return new OperationHistory(
                resource,
                node,
                record,
                entries,
                start,
                stop,
                rescheduled.isEmpty() ? Set.of() : rescheduled);
    }

    /// Returns the entries since the last start on this node or, if the resource was stopped after that, those after the
    /// stop.
    public List<HistoryEntry> sinceStart() {
        int from = Math.max(startIndex, startIndex < stopIndex ? stopIndex + 1 : 0);
        return from == 0
                ? entries
                : entries.subList(Math.min(from, entries.size()), entries.size());
    }
}
