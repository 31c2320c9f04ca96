package io.systole.scheduler.facts.migrationhistory;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.cib.status.OperationHistories;
import io.systole.model.AnnotatedStepNumber;
import io.systole.model.ExecutionStatus;
import io.systole.model.Task;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Detects three failures that need not interrupt a resource which is known to run on another host: a failed probe on a host
/// where the resource was never started, a failed stop on a host from which it has migrated away, and "not running" from a
/// monitor on a host that only seemed to have a second copy.
///
/// For example, db runs on node1 and its probe fails on node2. Pacemaker considers db active on both hosts, and stops it on both.
/// But the failed probe doesn't mean that db runs on node2. So under `continuity` db keeps running on node1, and is stopped on
/// node2 to be safe. If that stop fails too, node2 is fenced. So a probe that Pacemaker takes for "stopped", such as "not
/// installed", is followed by no stop.
public final class FailedProbe {
    private FailedProbe() {}

    /// Whether one of these failures is the only sign that the resource runs on the host, while it runs on another
    /// one.
    ///
    /// @param isReachable whether a node can be probed, so that its history counts
    public static boolean isOnlyEvidence(
            String host,
            String resource,
            OperationHistories status,
            Predicate<String> isReachable) {
        // A shortcut: most resources have neither a failure nor a migration on record.
        if (status.isUneventful(resource)) return false;
        var entries = status.entries(host, resource);
        boolean hasVanished =
                latestResult(entries)
                        .filter(it -> it.isRecurring())
                        .filter(it -> NodeReport.meaning(it) == ProbeAnswer.ABSENT)
                        .isPresent();
        if (!hasVanished
                && !(isFailedProbeOrStop(latestResult(entries))
                        && wasNeverStartedOrHasLeft(entries))) return false;
        return status.nodes().stream()
                .filter(other -> !other.equalsIgnoreCase(host))
                .filter(isReachable)
                .map(other -> status.entries(other, resource))
                .anyMatch(it -> hasVanished ? isMonitored(it) : runsOn(it));
    }

    /// Whether the latest result is the success of a recurring monitor.
    private static boolean isMonitored(List<HistoryEntry> entries) {
        List<HistoryEntry> sorted = HistoryOrder.withLateFailureLast(HistoryOrder.sorted(entries));
        return !sorted.isEmpty() && sorted.getLast().isRecurring() && runs(sorted.getLast());
    }

    private static boolean wasNeverStartedOrHasLeft(List<HistoryEntry> entries) {
        return entries.stream().noneMatch(FailedProbe::impliesStart)
                || isStopAfterDeparture(entries);
    }

    /// Whether the resource migrated away, and only the stop that cleans up afterwards failed.
    private static boolean isStopAfterDeparture(List<HistoryEntry> entries) {
        // A failure is recorded twice: as the last operation, and as the last failure.
        return latestResult(entries)
                .filter(last -> last.is(Task.STOP))
                .flatMap(stop ->
                        latestResult(
                                entries.stream()
                                        .filter(it -> it.callId() != stop.callId())
                                        .toList()))
                .filter(entry -> entry.is(Task.MIGRATE_TO) && entry.succeeded())
                .isPresent();
    }

    private static Optional<HistoryEntry> latestResult(List<HistoryEntry> entries) {
        return HistoryOrder.newest(entries, FailedProbe::isRelevant);
    }

    private static boolean isRelevant(HistoryEntry entry) {
        return entry.isCompleted() && (entry.task().changesState() || entry.is(Task.MONITOR));
    }

    /// Whether the entry shows that the resource was started on its node at some time.
    private static boolean impliesStart(HistoryEntry entry) {
        return switch (entry.task()) {
            case Task.START, Task.PROMOTE, Task.DEMOTE, Task.MIGRATE_TO, Task.MIGRATE_FROM -> true;
            default -> entry.isRecurring();
        };
    }

    /// Whether the entry is a probe or a stop that shows the resource neither running nor absent.
    private static boolean isFailedProbeOrStop(Optional<HistoryEntry> latest) {
        return latest.filter(entry -> entry.is(Task.MONITOR) || entry.is(Task.STOP))
                .filter(entry -> !entry.isRecurring())
                .filter(entry -> !runs(entry) && NodeReport.meaning(entry) != ProbeAnswer.ABSENT)
                .isPresent();
    }

    /// Whether a node's entries show the resource running. A successful `migrate_to` counts, too: the resource is on its way to
    /// its target. A probe does not count if it was repeated because another host has lost its history. Such a probe may have
    /// found a paused domain that a failed migration has left.
    private static boolean runsOn(List<HistoryEntry> entries) {
        return latestResult(entries)
                .filter(it ->
                        runs(it) && !(it.note() instanceof AnnotatedStepNumber.Note.RepeatedProbe))
                .isPresent();
    }

    private static boolean runs(HistoryEntry entry) {
        return entry.status() == ExecutionStatus.DONE.code()
                && NodeReport.meaning(entry) == ProbeAnswer.RUNS;
    }
}
