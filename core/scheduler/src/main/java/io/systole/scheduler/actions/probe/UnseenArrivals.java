package io.systole.scheduler.actions.probe;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.AnnotatedStepNumber;
import io.systole.model.Behavior;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OnDrain;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.HiddenOperation;
import io.systole.scheduler.facts.situation.OperationHistory;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.transfer.TransferMode;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.List;
import java.util.Optional;

/// Finds the nodes to which a VM may have migrated without any history showing it. [Probes] probes them before the VM is
/// started, recovered or left down, so that it runs neither twice nor unnoticed. This applies only under the `continuity` policy.
///
/// A host can lose its history while a VM migrates away from it. Then the VM seems to run nowhere, and the target still
/// reports that it was stopped there long ago. So these nodes are probed:
///
/// - Each node whose last result for the VM is older than that of a host which the VM may have left unnoticed. That is a
///   host with only monitor results for the VM: a host that has lost its history is probed again, so it looks like
///   that. If the VM's migrations can continue after their agent was killed, it is any host.
/// - All nodes, if the VM seems stopped and some host has no history of it at all.
/// - A node on which a start may still be running, although a rewrite has erased its record ([HiddenOperation]). That also holds for
///   a resource that can't migrate, such as a file system.
final class UnseenArrivals {
    private final Situation situation;
    private final Assignment assignment;
    private final ProbeScope scope;

    UnseenArrivals(Situation situation, Assignment assignment) {
        this.situation = situation;
        this.assignment = assignment;
        this.scope = new ProbeScope(situation, assignment);
    }

    /// Returns the nodes to probe before the resource is started, or left down for lack of a node.
    List<Node> nodesToProbe(Primitive resource) {
        boolean hasNode = assignment.node(resource).isPresent();
        if (hasNode && !resource.isMigratable()) return hiddenStarts(resource);
        boolean isMissed =
                seemsStopped(resource)
                        ? hasNode || (shouldRun(resource) && !isStoppedByDrain(resource))
                        : hasNode && seemsFailed(resource);
        if (!isMissed) return List.of();
        List<OperationHistory> known = situation.histories(resource);
        // A node's result is stale if the VM may have arrived after it. If the VM seems stopped and
        // some host has no history at all, all results are stale. A host that is never probed
        // counts only before a start, or the probes would never end.
        boolean isForgotten =
                seemsStopped(resource)
                        && hostsWithoutHistory(resource).stream()
                                .anyMatch(it -> hasNode || scope.isProbed(resource, it));
        long staleBefore = isForgotten ? Long.MAX_VALUE : latestPossibleDeparture(resource, known);
        return known.stream()
                .filter(history ->
                        lastChange(history) < staleBefore || mayBeStarting(resource, history))
                .map(OperationHistory::node)
                .filter(node -> !node.isGuest() && !situation.isActiveOn(resource, node))
                .filter(this::canBeProbed)
                .toList();
    }

    /// A start on the same node needs no probe, because it is queued behind the hidden one.
    private List<Node> hiddenStarts(Primitive resource) {
        if (!situation.follows(Behavior.PROBE_AFTER_FAILED_MIGRATION)
                || !resource.isUnique()
                || resource.isFenceDevice()
                || resource.isConnection()
                || situation.of(resource).isActive()) return List.of();
        return situation.histories(resource).stream()
                .filter(it -> HiddenOperation.isPossible(it.entries()))
                .map(OperationHistory::node)
                .filter(it -> !it.isGuest() && !assignment.isOn(resource, it))
                .filter(it -> canBeProbed(it) && scope.isProbed(resource, it))
                .toList();
    }

    /// Returns the host that the plan has a VM leave, if a former DC's migration of it may still run there. A second
    /// `migrate_to` would be queued behind that one, and replace its record. A VM with a monitor is in doubt instead.
    Optional<Node> possiblyCopyingSource(Primitive vm) {
        var activity = situation.of(vm);
        if (!appliesTo(vm)
                || vm.isConnection()
                || !activity.managed()
                || activity.active().size() != 1
                || assignment.isOn(vm, activity.active()::contains)) return Optional.empty();
        return situation.histories(vm).stream()
                .filter(it -> activity.active().contains(it.node()) && canBeProbed(it.node()))
                .filter(it -> HiddenOperation.mayBeDeparture(it.record().entries()))
                .map(OperationHistory::node)
                .findFirst();
    }

    private boolean mayBeStarting(Primitive resource, OperationHistory history) {
        return seemsStopped(resource) && HiddenOperation.isPossible(history.entries());
    }

    /// Whether these rules apply: the policy is `continuity`, and the resource can migrate and is no anonymous instance.
    private boolean appliesTo(Primitive resource) {
        return situation.follows(Behavior.PROBE_AFTER_FAILED_MIGRATION)
                && resource.isMigratable()
                && resource.isUnique();
    }

    private static boolean shouldRun(Primitive resource) {
        return resource.targetRole() != Role.STOPPED && !resource.isRemoved();
    }

    /// Only the record of the stop keeps such a VM off for the rest of the drain, and a probe would replace that record.
    private boolean isStoppedByDrain(Primitive resource) {
        return resource.onDrain() == OnDrain.STOP
                && situation.histories(resource).stream()
                        .filter(it -> situation.of(it.node()).isDrained())
                        .anyMatch(it -> it.startIndex() < it.stopIndex());
    }

    private boolean seemsStopped(Primitive resource) {
        return appliesTo(resource) && !situation.of(resource).isActive();
    }

    /// Whether the VM has failed, and the cluster is free to recover it, which would start it again.
    private boolean seemsFailed(Primitive resource) {
        var activity = situation.of(resource);
        return appliesTo(resource)
                && activity.failed()
                && activity.managed()
                && !activity.isLocationUncertain()
                && !resource.isConnection();
    }

    /// Returns those [#hostsWithoutHistory] on which the VM may run unnoticed, so that they are probed even if probes are
    /// disabled. There are none if a start or arrival is recorded where the VM is active, because that shows where it went.
    List<Node> withoutHistory(Primitive resource) {
        if (!appliesTo(resource) || !shouldRun(resource)) return List.of();
        var active = situation.of(resource).active();
        for (OperationHistory history : situation.histories(resource)) {
            if (!active.contains(history.node())) continue;
            for (HistoryEntry entry : history.entries())
                if (entry.is(Task.START) || entry.is(Task.MIGRATE_FROM)) return List.of();
        }
        return hostsWithoutHistory(resource);
    }

    /// Returns the clean cluster nodes that have no history of the resource.
    List<Node> hostsWithoutHistory(Primitive resource) {
        var known = situation.histories(resource).stream().map(OperationHistory::node).toList();
        return situation.nodes().stream()
                .filter(node -> node.isClusterNode() && canBeProbed(node) && !known.contains(node))
                .toList();
    }

    private boolean canBeProbed(Node node) {
        return assignment.of(node).isClean();
    }

    /// Returns the time of the latest result from a host that the VM may have left unnoticed. If the VM counts as active,
    /// only its present hosts are considered. The probes that this class has caused don't count, or the hosts would be
    /// probed in turn forever.
    private long latestPossibleDeparture(Primitive resource, List<OperationHistory> known) {
        var active = situation.of(resource).active();
        boolean outlivesAgent =
                TransferMode.of(situation.parameters(resource, Optional.empty())).outlivesAgent();
        return known.stream()
                .filter(it -> outlivesAgent || hasOnlyMonitored(it))
                .filter(it -> active.isEmpty() || active.contains(it.node()))
                .flatMap(it -> it.entries().stream())
                .filter(it -> !(it.note() instanceof AnnotatedStepNumber.Note.RepeatedProbe))
                .mapToLong(HistoryEntry::lastChange)
                .max()
                .orElse(0);
    }

    private static boolean hasOnlyMonitored(OperationHistory history) {
        return history.entries().stream().allMatch(it -> it.is(Task.MONITOR));
    }

    private static long lastChange(OperationHistory history) {
        return history.entries().stream().mapToLong(HistoryEntry::lastChange).max().orElse(0);
    }
}
