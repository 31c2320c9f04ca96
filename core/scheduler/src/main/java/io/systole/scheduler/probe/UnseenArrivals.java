package io.systole.scheduler.probe;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.StepNumber;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.situation.OperationHistory;
import io.systole.scheduler.situation.Situation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Finds nodes where a VM may run although it seems to run nowhere. Only the `continuity` policy looks for them.
///
/// A host can lose its history while a VM migrates away from it. Then no history tells of the migration, and the target
/// still reports that the VM was stopped there long ago. Such a VM is probed before it is started: on every node whose
/// last news of it is older than the history of a host that has only ever probed it, or on all if a host has no history.
final class UnseenArrivals {
    private final Situation situation;
    private final Assignment assignment;
    private final Map<Primitive, List<OperationHistory>> histories = new HashMap<>();

    UnseenArrivals(Situation situation, Assignment assignment) {
        this.situation = situation;
        this.assignment = assignment;
        for (OperationHistory history : situation.histories())
            histories.computeIfAbsent(history.resource(), _ -> new ArrayList<>()).add(history);
    }

    /// Nodes to probe before the resource is started.
    List<Node> possible(Primitive resource) {
        boolean isConcerned =
                switch (situation.inventory().policy()) {
                    case PACEMAKER -> false;
                    case CONTINUITY ->
                            resource.isMigratable()
                                    && resource.isUnique()
                                    && !situation.of(resource).isActive()
                                    && assignment.node(resource).isPresent();
                };
        if (!isConcerned) return List.of();
        List<OperationHistory> known = histories.getOrDefault(resource, List.of());
        long newestProbe =
                hostsWithoutHistory(resource).isEmpty() ? newestProbe(known) : Long.MAX_VALUE;
        return known.stream()
                .filter(history -> lastChange(history) < newestProbe)
                .map(OperationHistory::node)
                .filter(node -> !node.isGuest())
                .filter(this::canBeProbed)
                .toList();
    }

    List<Node> hostsWithoutHistory(Primitive resource) {
        var known =
                histories.getOrDefault(resource, List.of()).stream()
                        .map(OperationHistory::node)
                        .toList();
        return situation.inventory().nodes().stream()
                .filter(node -> node.isClusterNode() && canBeProbed(node) && !known.contains(node))
                .toList();
    }

    private boolean canBeProbed(Node node) {
        return assignment.of(node).online() && assignment.of(node).isClean();
    }

    private static long newestProbe(List<OperationHistory> known) {
        return known.stream()
                .filter(UnseenArrivals::hasOnlyProbed)
                .mapToLong(UnseenArrivals::lastChange)
                .max()
                .orElse(0);
    }

    /// A probe that was repeated for this reason is no sign of a lost history: else the hosts would be asked in turn for ever.
    private static boolean hasOnlyProbed(OperationHistory history) {
        return history.entries().stream()
                .allMatch(it ->
                        it.isProbe() && !(it.note() instanceof StepNumber.Note.RepeatedProbe));
    }

    private static long lastChange(OperationHistory history) {
        return history.entries().stream().mapToLong(HistoryEntry::lastChange).max().orElse(0);
    }
}
