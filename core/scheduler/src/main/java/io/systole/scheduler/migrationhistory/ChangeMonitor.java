package io.systole.scheduler.migrationhistory;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.model.ExitCode;
import io.systole.model.StepNumber.Note;
import io.systole.scheduler.inventory.Primitive;
import java.util.List;

/// The monitor that asks a host once for a running resource with its changed parameters (`on-change=keep`).
///
/// Pacemaker's controller records it in the place of the start, with the new digest. A stop gets the parameters of the
/// last start or probe that ended as expected. So the check expects "running": after any other answer the stop
/// still reaches what was started.
public final class ChangeMonitor {
    /// The meta-attribute of the step: the number of the question.
    public static final String NAME = "change-check";

    /// The same for each step of a resource that has not been started since its parameters changed.
    public static final String KEPT = "change-kept";

    /// In the place of that number: the check only tells the host the parameters, and its answer decides nothing.
    public static final int REMINDER = 0;

    private ChangeMonitor() {}

    /// Whether it has `on-change=keep`. No monitor shows that a fence device, a connection or a container of a bundle
    /// fits its parameters.
    public static boolean isWantedFor(Primitive resource) {
        return resource.meta("on-change").filter("keep"::equalsIgnoreCase).isPresent()
                && !resource.isFenceDevice()
                && !resource.isConnection()
                && !resource.isBundled();
    }

    /// The number of the question that the entry answers; [#REMINDER] if it answers none.
    public static int question(HistoryEntry entry) {
        return entry.note() instanceof Note.ChangeCheck(int question) ? question : REMINDER;
    }

    public static boolean isResult(HistoryEntry entry) {
        return entry.isProbe() && entry.note() instanceof Note.ChangeCheck;
    }

    /// Whether any entry is the result of a check, or of its confirmation ([InconclusiveChange]).
    public static boolean isAmong(List<HistoryEntry> entries) {
        for (HistoryEntry entry : entries)
            if (entry.note() instanceof Note.ChangeCheck) return true;
        return false;
    }

    /// A failed check stays as the last failure, also when a probe has replaced the restart that followed it.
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

    /// Whether the host's last word is that it can't find the resource with its changed parameters. Only the restart that follows
    /// shows whether anything still runs.
    ///
    /// @param entries of one node, oldest first
    public static boolean isDenied(List<HistoryEntry> entries) {
        if (entries.isEmpty()) return false;
        var last = entries.getLast();
        return isResult(last)
                && question(last) != REMINDER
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
