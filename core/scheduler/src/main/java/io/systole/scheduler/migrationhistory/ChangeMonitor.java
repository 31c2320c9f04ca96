package io.systole.scheduler.migrationhistory;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.model.ExitCode;
import io.systole.model.StepNumber.Note;
import io.systole.scheduler.inventory.Primitive;
import java.util.List;

/// Recognizes the results of change monitors in a history. With `on-change=keep`, this one-time monitor replaces the restart
/// after a parameter change: it tests whether the agent finds the resource running with the new parameters.
///
/// Pacemaker's controller records it in the place of the start, with the new digest. A stop gets the parameters of the last start
/// or probe that ended as expected. So the monitor expects "running": after any other answer the stop still reaches what was
/// started.
public final class ChangeMonitor {
    /// The step's meta-attribute that holds the number of the attempt.
    public static final String NAME = "change-check";

    /// The meta-attribute that marks each step of a resource that has not been started since its parameters changed.
    public static final String KEPT = "change-kept";

    /// The attempt number of a monitor that only passes the parameters to the host. Its result decides nothing.
    public static final int REMINDER = 0;

    private ChangeMonitor() {}

    /// Whether the resource has `on-change=keep` and can use it. No monitor shows that a fence device, a connection or a
    /// container of a bundle fits its parameters.
    public static boolean isWantedFor(Primitive resource) {
        return resource.meta("on-change").filter("keep"::equalsIgnoreCase).isPresent()
                && !resource.isFenceDevice()
                && !resource.isConnection()
                && !resource.isBundled();
    }

    /// Returns the number of the attempt whose result the entry is; [#REMINDER] if there is none.
    public static int attemptOf(HistoryEntry entry) {
        return entry.note() instanceof Note.ChangeCheck(int question) ? question : REMINDER;
    }

    public static boolean isResult(HistoryEntry entry) {
        return entry.isProbe() && entry.note() instanceof Note.ChangeCheck;
    }

    /// Whether any entry is the result of a change monitor, or of its confirmation ([InconclusiveChange]).
    public static boolean isAmong(List<HistoryEntry> entries) {
        for (HistoryEntry entry : entries)
            if (entry.note() instanceof Note.ChangeCheck) return true;
        return false;
    }

    /// Returns the entries without an outdated failure of a change monitor. That stays recorded as the last failure even when a
    /// probe has replaced the restart that followed it.
    public static List<HistoryEntry> withoutOutdated(List<HistoryEntry> entries) {
        for (HistoryEntry entry : entries)
            if (entry.isLastFailure()
                    && isResult(entry)
                    && entries.stream()
                            .anyMatch(it -> it.isProbe() && HistoryOrder.isNewer(it, entry)))
                return entries.stream().filter(it -> it != entry).toList();
        return entries;
    }

    /// Whether a probe has found the resource running with changed parameters.
    public static boolean confirms(HistoryEntry entry) {
        return entry.isProbe()
                && entry.isAfterKeptChange()
                && entry.isCompleted()
                && NodeReport.ofExitCode(entry) == ProbeAnswer.RUNS;
    }

    /// Whether the host's latest result is that the agent can't find the resource with its changed parameters. Only the restart
    /// that follows shows whether anything still runs.
    ///
    /// @param entries of one node, oldest first
    public static boolean isDenied(List<HistoryEntry> entries) {
        if (entries.isEmpty()) return false;
        var last = entries.getLast();
        return isResult(last)
                && attemptOf(last) != REMINDER
                && last.isCompleted()
                && NodeReport.ofExitCode(last) != ProbeAnswer.RUNS;
    }

    /// Whether the resource was not found after a migration, with parameters that may name something else.
    ///
    /// @param entries of one node, oldest first
    public static boolean mayHaveMissed(List<HistoryEntry> entries) {
        if (entries.isEmpty()) return false;
        var last = entries.getLast();
        return last.isProbe()
                && last.exitCode() == ExitCode.NOT_RUNNING
                && last.expectedExitCode() != ExitCode.NOT_RUNNING
                && last.isAfterKeptChange();
    }
}
