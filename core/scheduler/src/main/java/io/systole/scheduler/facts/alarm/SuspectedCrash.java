package io.systole.scheduler.facts.alarm;

import io.systole.cib.config.OperationDefinition;
import io.systole.cib.status.HistoryEntry;
import io.systole.model.Interval;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.InventoryBuilder;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OnFail;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A VM that counts as healthy, although its host's hypervisor reports the guest as absent. The report stops nothing. It only
/// has a recurring monitor started again, which runs it at once. That is the *crash check*. If the monitor agrees, the failure
/// is confirmed without a repetition.
///
/// @param monitor the interval of the monitor to run. It is only one, because each monitor that fails raises the fail count
public record SuspectedCrash(Primitive vm, Node node, Interval monitor) {

    /// Chooses the monitor that would have noticed the crash first. Returns empty if there is none, or if its failure would
    /// fence the host: that is never hastened.
    ///
    /// @param entries the VM's history on the node, oldest first
    public static Optional<SuspectedCrash> of(
            InventoryBuilder inventory, Primitive vm, Node node, List<HistoryEntry> entries) {
        var history = MonitorHistory.of(entries);
        return vm.operations().stream()
                .filter(it -> it.task().equals(Task.MONITOR) && it.isEnabled())
                .map(OperationDefinition::interval)
                .filter(it -> history.lastOf(it).isPresent())
                .map(it -> new SuspectedCrash(vm, node, it))
                .filter(it -> it.onFail(inventory) != OnFail.IGNORE)
                .min(Comparator.comparingLong(it -> it.monitor.millis()))
                .filter(it ->
                        it.onFail(inventory) != OnFail.FENCE && !it.wasRefuted(inventory, history));
    }

    private OnFail onFail(InventoryBuilder inventory) {
        return inventory
                .operation(vm, Task.MONITOR, monitor, Optional.of(node))
                .onFail(/* managed= */ true);
    }

    /// Whether the monitor has contradicted such a report lately. The host renews its report after each result, so a
    /// hypervisor and an agent that keep disagreeing would cause one check after the other.
    private boolean wasRefuted(InventoryBuilder inventory, MonitorHistory history) {
        HistoryEntry last = history.lastOf(monitor).orElseThrow();
        return MonitorHistory.isCrashCheck(last)
                && inventory.now().isBefore(last.began().plus(UnconfirmedFailure.QUIET_TIME));
    }
}
