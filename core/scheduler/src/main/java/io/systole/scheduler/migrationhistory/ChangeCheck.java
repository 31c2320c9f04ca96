package io.systole.scheduler.migrationhistory;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.ExitCode;
import io.systole.model.LenientParser;
import io.systole.model.StepNumber;
import java.util.List;

/// The monitor that asks a host once for a running resource with its changed parameters (`on-change=keep`).
///
/// Pacemaker's controller records it in the place of the start, with the new digest. A stop gets the parameters of the
/// last start or probe that ended as expected. So the check expects "running": after any other answer the stop
/// still reaches what was started.
public final class ChangeCheck {
    /// The meta-attribute of the step, and the attribute of a simulated result: the number of the question.
    public static final String NAME = "change-check";

    /// The same for each step of a resource that has not been started since its parameters changed.
    public static final String KEPT = "change-kept";

    /// In the place of that number: the check only tells the host the parameters, and its answer decides nothing.
    public static final int REMINDER = 0;

    private ChangeCheck() {}

    /// The number of the question that the entry answers; [#REMINDER] if it answers none.
    public static int question(HistoryEntry entry) {
        return StepNumber.noteIn(step(entry)) instanceof StepNumber.Note.ChangeCheck(int question)
                ? question
                : LenientParser.atLeast(entry.attribute(NAME, "0"), REMINDER);
    }

    public static boolean isResult(HistoryEntry entry) {
        return entry.isProbe()
                && (entry.attribute(NAME).isPresent()
                        || StepNumber.noteIn(step(entry)) instanceof StepNumber.Note.ChangeCheck);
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

    /// Whether the operation was made after a change, and before the next start.
    public static boolean isKept(HistoryEntry entry) {
        return StepNumber.isKept(step(entry)) || entry.attribute(KEPT).isPresent();
    }

    /// Whether a probe has found the resource running with changed parameters.
    public static boolean confirms(HistoryEntry entry) {
        return entry.isProbe()
                && isKept(entry)
                && NodeReport.isCompleted(entry)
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
                && NodeReport.isCompleted(last)
                && NodeReport.ofExitCode(last) != ProbeAnswer.RUNS;
    }

    /// Whether the resource was sought in vain after a migration, with parameters that may name something else.
    ///
    /// @param entries of one node, oldest first
    public static boolean mayHaveMissed(List<HistoryEntry> entries) {
        if (entries.isEmpty()) return false;
        var last = entries.getLast();
        return last.isProbe()
                && last.exitCode() == ExitCode.NOT_RUNNING
                && last.expectedExitCode() != ExitCode.NOT_RUNNING
                && isKept(last);
    }

    private static long step(HistoryEntry entry) {
        var key = entry.transitionKey();
        return key.isPresent() ? key.get().action() : 0;
    }
}
