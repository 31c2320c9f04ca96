package io.systole.scheduler.facts.migrationhistory;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.model.AnnotatedStepNumber.Note;
import io.systole.model.Behavior;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.Interval;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.InventoryBuilder;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The state of a VM with `on-change=keep` whose parameters have changed, after a one-time monitor ([ChangeMonitor]) has
/// not found it with the new ones. That result is inconclusive, because the agent may have failed before it looked for the
/// guest. The VM is left as it is.
///
/// If the parameters are invalid or the definition file is missing, `VirtualDomain` answers a probe with "not running", but a
/// recurring monitor with an error. So an extra recurring monitor is started, the *confirmation*. Only its "not running" shows
/// that the new parameters name another guest. The confirmation has an interval of its own, so that it replaces no configured
/// monitor. It keeps running, and so notices when the file appears.
///
/// @param attempt  the number of the change monitor, which may be repeated
/// @param answer   the confirmation's result in words; empty before there is one
public record InconclusiveChange(Stage stage, int attempt, String answer) {
    /// The interval of the confirmation: 30.001 s, which a configured monitor is unlikely to have.
    public static final Interval INTERVAL = new Interval(30_001);

    public enum Stage {
        /// The confirmation is to be started.
        UNCONFIRMED,
        /// The confirmation fails: a restart would stop the VM, and could not start it.
        REJECTED,
        /// The confirmation has found the VM, so the change monitor is to be repeated.
        WITHDRAWN
    }

    /// Reads the state from one node's history. Returns empty if the change monitor has found the VM or has timed out, or
    /// if a recurring monitor has reliably reported "not running". It is also empty with `on-fail=fence` under SBD without
    /// a disk: a confirmation may well fail, and SBD would then reset the host within seconds.
    ///
    /// @param entries of one node, oldest first
    public static Optional<InconclusiveChange> read(
            InventoryBuilder inventory, Primitive resource, Node node, List<HistoryEntry> entries) {
        if (!inventory.policy().has(Behavior.KEEP_AFTER_CHANGE)
                || !resource.agent().isLibvirtOrXen()
                || !ChangeMonitor.isWantedFor(resource)) return Optional.empty();
        var oneTimeEntries = entries.stream().filter(it -> !it.isRecurring()).toList();
        // *Denied* means that the latest result is a change monitor that has not found the VM.
        if (!ChangeMonitor.isDenied(oneTimeEntries)
                || oneTimeEntries.getLast().hasTimedOut()
                || inventory
                        .operation(resource, Task.MONITOR, INTERVAL, Optional.of(node))
                        .failureResetsHost(inventory.options())) return Optional.empty();
        HistoryEntry changeResult = oneTimeEntries.getLast();
        if (entries.stream().anyMatch(InconclusiveChange::isGuestFoundStopped))
            return Optional.empty();
        int attempt = ChangeMonitor.attemptOf(changeResult);
        var confirmation =
                HistoryOrder.newest(
                        entries, it -> isConfirmation(it) && it.callId() > changeResult.callId());
        if (confirmation.isEmpty())
            return Optional.of(
                    new InconclusiveChange(Stage.UNCONFIRMED, attempt, /* answer= */ ""));
        HistoryEntry result = confirmation.get();
        boolean isAnswered = result.status() == ExecutionStatus.DONE.code();
        if (isAnswered && result.exitCode() == ExitCode.NOT_RUNNING) return Optional.empty();
        // The change monitor's message names the parameter; the confirmation's only says
        // "considered stopped".
        String message =
                Stream.of(changeResult, result)
                        .flatMap(it -> it.exitReason().stream())
                        .findFirst()
                        .orElse(isAnswered ? ExitCode.text(result.exitCode()) : "no answer");
        boolean runs = isAnswered && result.exitCode() == ExitCode.OK;
        return Optional.of(
                new InconclusiveChange(runs ? Stage.WITHDRAWN : Stage.REJECTED, attempt, message));
    }

    /// Whether a configured monitor has found the guest stopped. Such a monitor still uses the former parameters, so its result
    /// is reliable.
    private static boolean isGuestFoundStopped(HistoryEntry entry) {
        return isFailedRecurringMonitor(entry)
                && !isConfirmation(entry)
                && entry.exitCode() == ExitCode.NOT_RUNNING;
    }

    private static boolean isFailedRecurringMonitor(HistoryEntry entry) {
        return entry.isLastFailure() && entry.isRecurring();
    }

    /// Whether the host's next result decides whether the change is kept.
    public boolean endsByItself() {
        return stage != Stage.REJECTED;
    }

    /// Returns the agent's message if the confirmation fails.
    public Optional<String> rejection() {
        return stage == Stage.REJECTED ? Optional.of(answer) : Optional.empty();
    }

    public static boolean isConfirmation(HistoryEntry entry) {
        return entry.isRecurring() && entry.note() instanceof Note.ChangeCheck;
    }

    /// Returns the entries that show the state of the VM. A confirmation never does, because it tests the new parameters.
    /// While a change is inconclusive (`isInDoubt`), the error or timeout of a configured monitor does not count either:
    /// such a failure is normally repeated before it counts, which is not possible with the changed parameters.
    public static List<HistoryEntry> counted(List<HistoryEntry> entries, boolean isInDoubt) {
        return entries.stream()
                .filter(it -> !isConfirmation(it))
                .filter(it -> !(isInDoubt && isFailedRecurringMonitor(it)))
                .toList();
    }
}
