package io.systole.scheduler.facts.migrationhistory;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.model.AnnotatedStepNumber.Note;
import io.systole.model.ExitCode;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.List;

/// Recognizes the results of change monitors in a history. With `on-change=keep`, this one-time monitor replaces the restart
/// after a parameter change: it tests whether the agent finds the resource running with the new parameters.
///
/// Pacemaker's controller records the monitor's result in the place of the start, with the digest of the new parameters. A later
/// stop gets the parameters of the last start or probe that ended as expected. The monitor therefore expects "running". After any
/// other result, the stop still gets the old parameters, and so stops the guest that was actually started.
public final class ChangeMonitor {
    /// The step's meta-attribute that holds the number of the attempt.
    public static final String NAME = "change-check";

    /// The meta-attribute that marks each step of a resource that has not been started since its parameters changed.
    public static final String KEPT = "change-kept";

    /// The attempt number of a monitor that only makes the host's controller remember the current parameters for a later
    /// stop. After a migration or a clean-up the controller may have outdated ones, or none. The result decides nothing.
    public static final int REMINDER = 0;

    private ChangeMonitor() {}

    /// Whether the resource has `on-change=keep` and can use it. Fence devices, connections and parts of bundles can't, because
    /// their monitors don't show whether the new parameters are in effect.
    public static boolean isWantedFor(Primitive resource) {
        return resource.meta("on-change").filter("keep"::equalsIgnoreCase).isPresent()
                && !resource.isFenceDevice()
                && !resource.isConnection()
                && !resource.isBundled();
    }

    /// Returns the attempt number of a change monitor's entry; [#REMINDER] for any other entry.
    public static int attemptOf(HistoryEntry entry) {
        return entry.note() instanceof Note.ChangeCheck(int attempt) ? attempt : REMINDER;
    }

    /// Whether the entry is the result of a change monitor, which is recorded like a probe.
    public static boolean isResult(HistoryEntry entry) {
        return entry.isProbe() && entry.note() instanceof Note.ChangeCheck;
    }

    /// Whether any entry is the result of a change monitor, or of its confirmation ([InconclusiveChange]).
    public static boolean isAmong(List<HistoryEntry> entries) {
        for (HistoryEntry entry : entries)
            if (entry.note() instanceof Note.ChangeCheck) return true;
        return false;
    }

    /// Returns the entries without an outdated failure of a change monitor. Such a failure stays recorded as the last failure,
    /// even after the resource was restarted and a newer probe has replaced the entry of that start.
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

    /// Whether a probe after a migration may have missed the resource: the probe was expected to find it and did not, but
    /// used changed parameters that may name another guest.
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
