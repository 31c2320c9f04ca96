package io.systole.simulator.forecast;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.status.HistoryEntry;
import io.systole.model.ExitCode;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.placement.observe.NodeStatus;
import io.systole.scheduler.placement.observe.Observation;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Ends the operations that a CIB shows as running, so that a [Forecast] can go on to what waits for them.
final class RunningOperations {
    private RunningOperations() {}

    /// Returns the plan's CIB with their results, or empty if none is running. Each succeeds, except a migration whose target is gone.
    static Optional<Element> ended(Schedule plan) {
        Observation state = plan.explanation().observation();
        Set<NodeName> online =
                state.status().nodes().stream()
                        .filter(it -> it.isOnline() && !plan.explanation().isLost(it.name()))
                        .map(NodeStatus::name)
                        .collect(Collectors.toSet());
        Element root = plan.input().cib().root();
        Element status = root.child("status").orElse(null);
        if (status == null) return Optional.empty();
        Element ended =
                TreeEdit.each(
                        status,
                        it ->
                                it.is("node_state")
                                        && online.contains(
                                                new NodeName(it.attribute("uname", it.id()))),
                        node ->
                                TreeEdit.each(
                                        node,
                                        RunningOperations::hasRunningOperation,
                                        it -> ended(it, online)));
        return ended == status ? Optional.empty() : Optional.of(root.replacing(status, ended));
    }

    private static boolean hasRunningOperation(Element history) {
        return history.is("lrm_resource")
                && history.children().stream().anyMatch(RunningOperations::isRunning);
    }

    /// A recurring monitor whose first run has failed stays recorded as pending.
    private static boolean isRunning(Element operation) {
        var entry = new HistoryEntry(operation.attributes());
        return entry.isPending() && !entry.isRecurring();
    }

    private static Element ended(Element history, Set<NodeName> online) {
        long call =
                1
                        + history.children().stream()
                                .mapToLong(it -> new HistoryEntry(it.attributes()).callId())
                                .reduce(0, Math::max);
        return TreeEdit.each(
                history,
                it -> it.is("lrm_rsc_op") && isRunning(it),
                it -> {
                    var entry = new HistoryEntry(it.attributes());
                    boolean fails =
                            entry.is(Task.MIGRATE_TO)
                                    && !online.contains(
                                            new NodeName(it.attribute("migrate_target", "")));
                    int exitCode = fails ? ExitCode.ERROR : entry.expectedExitCode();
                    return it.with("op-status", "0")
                            .with("rc-code", Integer.toString(exitCode))
                            .with("call-id", Long.toString(call))
                            .with(
                                    "transition-magic",
                                    "0:%d;%s"
                                            .formatted(
                                                    exitCode, it.attribute("transition-key", "")));
                });
    }
}
