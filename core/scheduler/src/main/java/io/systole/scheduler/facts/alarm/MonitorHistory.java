package io.systole.scheduler.facts.alarm;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.model.AnnotatedStepNumber.Note;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.Interval;
import io.systole.model.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The results of a resource's recurring monitors on one node, since the resource got its present role there.
///
/// [UnconfirmedFailureReader] judges from them whether a failure is still unconfirmed.
///
/// @param results  oldest first
/// @param failures the failed results that no probe has followed
record MonitorHistory(List<HistoryEntry> results, List<HistoryEntry> failures) {
    /// Collects the results from the entries, which must be sorted oldest first. A change of role discards all earlier
    /// results. A completed probe discards the earlier failures, because it has determined the state anew.
    static MonitorHistory of(List<HistoryEntry> entries) {
        var results = new ArrayList<HistoryEntry>();
        var failures = new ArrayList<HistoryEntry>();
        for (HistoryEntry entry : entries) {
            if (isRecurringMonitor(entry)) {
                results.add(entry);
                if (hasFailed(entry)) failures.add(entry);
            } else if (changesRole(entry)) {
                results.clear();
                failures.clear();
            } else if (entry.isProbe() && !entry.isPending()) {
                failures.clear();
            }
        }
        return new MonitorHistory(results, failures);
    }

    /// Whether the entry is a recurring monitor that has failed, or that was restarted because of an [UnconfirmedFailure].
    static boolean indicatesAlarm(HistoryEntry entry) {
        return isRecurringMonitor(entry) && (hasFailed(entry) || noteOf(entry).isPresent());
    }

    static Optional<Note.MonitorRetry> noteOf(HistoryEntry entry) {
        return entry.note() instanceof Note.MonitorRetry note
                ? Optional.of(note)
                : Optional.empty();
    }

    /// Whether the entry is of a monitor that was started for a [SuspectedCrash].
    static boolean isCrashCheck(HistoryEntry entry) {
        return entry.note() instanceof Note.CrashCheck;
    }

    /// Whether the failure confirms a [SuspectedCrash]: the first run of its check has not found the guest. Later runs of
    /// that monitor have the same note, but the success of the first is recorded beside them.
    boolean confirmsCrash(HistoryEntry failure) {
        return isCrashCheck(failure)
                && failure.exitCode() == ExitCode.NOT_RUNNING
                && results.stream()
                        .filter(MonitorHistory::hasSucceeded)
                        .noneMatch(it -> it.transitionKey().equals(failure.transitionKey()));
    }

    Optional<HistoryEntry> lastFailure() {
        return failures.isEmpty() ? Optional.empty() : Optional.of(failures.getLast());
    }

    Optional<HistoryEntry> lastOf(Interval monitor) {
        return results.reversed().stream().filter(it -> it.interval().equals(monitor)).findFirst();
    }

    boolean hasSucceededSince(Interval monitor, HistoryEntry failure) {
        return results.stream()
                .anyMatch(it ->
                        it.interval().equals(monitor)
                                && hasSucceeded(it)
                                && HistoryOrder.isNewer(it, failure));
    }

    /// Whether the entry is a recurring monitor that expects the resource to run. Monitors of the role `Stopped` are left
    /// out.
    private static boolean isRecurringMonitor(HistoryEntry entry) {
        return entry.isRecurring()
                && entry.is(Task.MONITOR)
                && (entry.expectedExitCode() == ExitCode.OK
                        || entry.expectedExitCode() == ExitCode.PROMOTED);
    }

    private static boolean changesRole(HistoryEntry entry) {
        return entry.task().changesState()
                || (entry.isProbe() && entry.exitCode() == ExitCode.NOT_RUNNING);
    }

    private static boolean hasSucceeded(HistoryEntry entry) {
        int degraded =
                entry.expectedExitCode() == ExitCode.OK
                        ? ExitCode.DEGRADED
                        : ExitCode.DEGRADED_PROMOTED;
        return entry.status() == ExecutionStatus.DONE.code()
                && (entry.exitCode() == entry.expectedExitCode() || entry.exitCode() == degraded);
    }

    /// Whether the monitor has a result other than success. `NOT_CONNECTED` is no result: the executor on the node has
    /// ended, which says nothing about the resource. An unknown status counts as no result, too.
    private static boolean hasFailed(HistoryEntry entry) {
        return !hasSucceeded(entry)
                && switch (ExecutionStatus.of(entry.status()).orElse(ExecutionStatus.CANCELLED)) {
                    case PENDING, CANCELLED, NOT_CONNECTED -> false;
                    case DONE,
                            TIMED_OUT,
                            UNSUPPORTED,
                            ERROR,
                            HARD_ERROR,
                            FATAL_ERROR,
                            NOT_INSTALLED,
                            INVALID,
                            NO_FENCE_DEVICE,
                            NO_SECRETS ->
                            true;
                };
    }
}
