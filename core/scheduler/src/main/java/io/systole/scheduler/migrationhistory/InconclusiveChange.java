package io.systole.scheduler.migrationhistory;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.model.Behavior;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.Interval;
import io.systole.model.StepNumber.Note;
import io.systole.model.Task;
import io.systole.scheduler.inventory.InventoryBuilder;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.OperationOptions;
import io.systole.scheduler.inventory.Primitive;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A [ChangeMonitor] has not found a VM, but its agent may not have looked. The VM is left as it is.
///
/// If its parameters are invalid or its file is missing, `VirtualDomain` answers a probe with "not running", and a recurring
/// monitor with an error. So only "not running" from a recurring monitor, the confirmation, shows another guest. The
/// confirmation has an interval of its own, so that it replaces no configured monitor. It keeps running, and so notices
/// when the file appears.
///
/// @param question that of the check
/// @param answer   the confirmation's result in words; empty before there is one
public record InconclusiveChange(Stage stage, int question, String answer) {
    public static final Interval INTERVAL = new Interval(30_001);

    public enum Stage {
        /// The confirmation is to be started.
        UNCONFIRMED,
        /// The confirmation fails: a restart would stop the VM, and could not start it.
        REJECTED,
        /// The confirmation has found the VM, so the check is to be repeated.
        WITHDRAWN
    }

    /// @param entries of one node, oldest first
    public static Optional<InconclusiveChange> read(
            InventoryBuilder inventory, Primitive resource, Node node, List<HistoryEntry> entries) {
        if (!inventory.policy().has(Behavior.KEEP_AFTER_CHANGE)
                || !resource.agent().isLibvirtOrXen()
                || !ChangeMonitor.isWantedFor(resource)) return Optional.empty();
        var once = entries.stream().filter(it -> !it.interval().isRecurring()).toList();
        if (!ChangeMonitor.isDenied(once)
                || once.getLast().status() == ExecutionStatus.TIMED_OUT.code()
                || OperationOptions.of(
                                inventory, resource, Task.MONITOR, INTERVAL, Optional.of(node))
                        .failureResetsHost(inventory.options())) return Optional.empty();
        HistoryEntry check = once.getLast();
        if (entries.stream().anyMatch(InconclusiveChange::isDeath)) return Optional.empty();
        int question = ChangeMonitor.question(check);
        var confirmation =
                HistoryOrder.newest(
                        entries, it -> isConfirmation(it) && it.callId() > check.callId());
        if (confirmation.isEmpty())
            return Optional.of(new InconclusiveChange(Stage.UNCONFIRMED, question, ""));
        HistoryEntry result = confirmation.get();
        boolean isAnswered = result.status() == ExecutionStatus.DONE.code();
        if (isAnswered && result.exitCode() == ExitCode.NOT_RUNNING) return Optional.empty();
        // The check's words name the parameter, while the monitor's say "considered stopped".
        String words =
                Stream.of(check, result)
                        .flatMap(it -> it.attribute("exit-reason").stream())
                        .filter(it -> !it.isBlank())
                        .findFirst()
                        .orElse(isAnswered ? ExitCode.text(result.exitCode()) : "no answer");
        boolean runs = isAnswered && result.exitCode() == ExitCode.OK;
        return Optional.of(
                new InconclusiveChange(runs ? Stage.WITHDRAWN : Stage.REJECTED, question, words));
    }

    /// A configured monitor still has the former parameters, so it does look for the guest.
    private static boolean isDeath(HistoryEntry entry) {
        return isFailedMonitor(entry)
                && !isConfirmation(entry)
                && entry.exitCode() == ExitCode.NOT_RUNNING;
    }

    private static boolean isFailedMonitor(HistoryEntry entry) {
        return entry.isLastFailure() && entry.interval().isRecurring();
    }

    /// Whether the host's next answer decides it.
    public boolean endsByItself() {
        return stage != Stage.REJECTED;
    }

    /// What the agent says, if it fails.
    public Optional<String> rejection() {
        return stage == Stage.REJECTED ? Optional.of(answer) : Optional.empty();
    }

    public static boolean isConfirmation(HistoryEntry entry) {
        return entry.interval().isRecurring() && entry.note() instanceof Note.ChangeCheck;
    }

    /// The entries that show the state of the VM. In doubt the error or timeout of a monitor does not count: with these
    /// parameters it could not be repeated.
    public static List<HistoryEntry> counted(List<HistoryEntry> entries, boolean isInDoubt) {
        return entries.stream()
                .filter(it -> !isConfirmation(it))
                .filter(it -> !(isInDoubt && isFailedMonitor(it)))
                .toList();
    }
}
