package io.systole.scheduler.migrationhistory;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.ExecutionStatus;
import io.systole.model.Task;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// A failed probe on a host where the resource was never started, or a failed stop after it had migrated away, while
/// the resource is known to run on another host.
///
/// Pacemaker considers the resource active on both hosts and stops it on both. But a failed probe doesn't mean that the
/// resource runs. So it keeps running where it is known to run. On the host of the failed probe it is stopped to be
/// safe; if that fails too, this host is fenced.
public final class FailedProbe {
    private FailedProbe() {}

    /// Whether a failed probe or stop is the only sign that the resource runs on the host, while it runs on another
    /// one.
    ///
    /// @param isReachable whether a node can be probed, so that its history counts
    public static boolean isOnlyEvidence(
            String host, String resource, StatusIndex status, Predicate<String> isReachable) {
        if (status.isUneventful(resource)) return false;
        var entries = status.entries(host, resource);
        return isFailedProbeOrStop(latest(entries))
                && (entries.stream().noneMatch(FailedProbe::impliesStart) || hasLeftBefore(entries))
                && status.nodes().stream()
                        .filter(other -> !other.equalsIgnoreCase(host))
                        .filter(isReachable)
                        .anyMatch(other -> isRunning(latest(status.entries(other, resource))));
    }

    /// It migrated away, and only the stop that cleans up afterwards failed.
    private static boolean hasLeftBefore(List<HistoryEntry> entries) {
        var last = latest(entries);
        var earlier = entries.stream().filter(entry -> !isSameOperation(entry, last)).toList();
        return last.filter(entry -> entry.task().equals(Task.STOP)).isPresent()
                && latest(earlier)
                        .filter(entry -> entry.task().equals(Task.MIGRATE_TO))
                        .filter(MigrationTraces::succeeded)
                        .isPresent();
    }

    /// A failure is recorded twice: as the last operation, and as the last failure.
    private static boolean isSameOperation(HistoryEntry entry, Optional<HistoryEntry> other) {
        return other.filter(it -> it.callId() == entry.callId()).isPresent();
    }

    private static Optional<HistoryEntry> latest(List<HistoryEntry> entries) {
        return HistoryOrder.newest(entries, FailedProbe::isRelevant);
    }

    private static boolean isRelevant(HistoryEntry entry) {
        return NodeReport.isCompleted(entry)
                && switch (entry.task()) {
                    case Task.START,
                            Task.STOP,
                            Task.PROMOTE,
                            Task.DEMOTE,
                            Task.MONITOR,
                            Task.MIGRATE_TO,
                            Task.MIGRATE_FROM ->
                            true;
                    default -> false;
                };
    }

    private static boolean impliesStart(HistoryEntry entry) {
        return switch (entry.task()) {
            case Task.START, Task.PROMOTE, Task.DEMOTE, Task.MIGRATE_TO, Task.MIGRATE_FROM -> true;
            default -> entry.interval().isRecurring();
        };
    }

    private static boolean isFailedProbeOrStop(Optional<HistoryEntry> latest) {
        return latest.filter(entry ->
                        entry.task().equals(Task.MONITOR) || entry.task().equals(Task.STOP))
                .filter(entry -> !entry.interval().isRecurring())
                .filter(entry -> !runs(entry) && NodeReport.meaning(entry) != ProbeAnswer.ABSENT)
                .isPresent();
    }

    /// A successful `migrate_to` counts, too: the resource is on its way to where it will run.
    private static boolean isRunning(Optional<HistoryEntry> latest) {
        return latest.filter(FailedProbe::runs).isPresent();
    }

    private static boolean runs(HistoryEntry entry) {
        return entry.status() == ExecutionStatus.DONE.code()
                && NodeReport.meaning(entry) == ProbeAnswer.RUNS;
    }
}
