package io.systole.scheduler.facts.drift;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.NodeState;
import io.systole.cib.status.ResourceHistory;
import io.systole.model.Behavior;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.BundleAddress;
import io.systole.scheduler.facts.situation.DeferredFailure;
import io.systole.scheduler.facts.situation.OperationHistory;
import io.systole.scheduler.facts.situation.Situation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Searches the histories for [Difference]s from the configuration, on all nodes on which a difference can be resolved.
final class DriftSearch {
    private final Situation situation;
    private final ReloadOrRestart comparison;
    private final KeptChanges keptChanges;
    private final List<Difference> differences = new ArrayList<>();
    private final List<DeferredComparison> deferredComparisons = new ArrayList<>();

    private final IdentityHashMap<ResourceHistory, OperationHistory> parsedHistories;

    DriftSearch(Situation situation, ReloadOrRestart comparison) {
        this.situation = situation;
        this.comparison = comparison;
        this.keptChanges = new KeptChanges(situation);
        this.parsedHistories = new IdentityHashMap<>(situation.histories().size());
        for (OperationHistory history : situation.histories())
            parsedHistories.put(history.record(), history);
    }

    List<Difference> differences() {
        return differences;
    }

    List<DeferredComparison> deferredComparisons() {
        return deferredComparisons;
    }

    void run() {
        // These are failures of bundles' connections. The address of the container's host is one of
        // their parameters, so only placement will show whether those have changed since.
        for (DeferredFailure check : situation.deferredFailures()) {
            deferredComparisons.add(
                    new DeferredComparison.OfFailure(
                            check.connection(), check.node(), check.lastFailure()));
        }
        var states = statesByName();
        for (Node node : situation.nodes()) {
            var condition = situation.of(node);
            var state = states.get(lowerCase(node.name().value()));
            // Pacemaker compares only on nodes that can run resources, or are in maintenance.
            boolean isComparable = condition.maintenance() || condition.isUsable();
            if (state == null) continue;
            for (ResourceHistory history : state.resources()) {
                if (history.entries().isEmpty()) continue;
                if (isComparable) search(node, history);
                else if (condition.isClean()) searchBeforeLeaving(node, history);
            }
        }
    }

    /// Compares resources with `on-change=keep` on a node that is in standby or shuts down. Pacemaker compares nothing
    /// there, but a migration would then use changed parameters that no change monitor has tested.
    private void searchBeforeLeaving(Node node, ResourceHistory history) {
        for (Primitive resource : situation.knownAs(history.id()))
            if (keptChanges.mayKeep(resource) && situation.isActiveOn(resource, node))
                searchEntries(resource, history);
    }

    private Map<String, NodeState> statesByName() {
        var states = new HashMap<String, NodeState>();
        for (NodeState state : situation.inventory().cib().status().nodes()) {
            state.name().ifPresent(name -> states.putIfAbsent(lowerCase(name), state));
        }
        return states;
    }

    private static String lowerCase(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /// Compares one history with the configuration. As in Pacemaker, the history of a removed resource is deleted, unless
    /// the resource is a surplus instance of an anonymous clone.
    private void search(Node node, ResourceHistory history) {
        var agent = history.agent();
        for (Primitive resource : situation.knownAs(history.id())) {
            if (resource.isRemoved()) {
                boolean isAnonymousInstance =
                        resource.top() instanceof Clone clone && !clone.isUnique();
                if (!isAnonymousInstance) cleanUp(resource, node);
                continue;
            }
            boolean active = situation.isActiveOn(resource, node);
            if (!agent.equals(resource.agent())) addAgentChange(resource, node, active);
            if (active) searchEntries(resource, history);
        }
    }

    private void addAgentChange(Primitive resource, Node node, boolean active) {
        if (resource.isFenceDevice()) {
            differences.add(new Difference.Unfence(resource, node, "Device definition changed"));
        }
        if (active) differences.add(new Difference.AgentChanged(resource, node));
        cleanUp(resource, node);
    }

    /// Requests the deletion of the node's history of the resource. As in Pacemaker, the history is kept if the resource
    /// has failed, or the node is offline or unclean.
    private void cleanUp(Primitive resource, Node node) {
        if (situation.of(resource).failed() || !situation.of(node).isClean()) return;
        differences.add(new Difference.CleanUp(resource, node));
    }

    /// Compares the entries of an active resource with its configuration. [KeptChanges] may put a check of the new
    /// parameters in the place of a restart (`on-change=keep`).
    private void searchEntries(Primitive resource, ResourceHistory record) {
        var history = parsedHistories.get(record);
        // A resource that was stopped after its last start has no parameters in effect there.
        if (history == null || history.startIndex() < history.stopIndex()) return;
        differences.addAll(
                keptChanges.differences(
                        resource, history, entry -> differences(resource, history, entry)));
    }

    private List<Difference> differences(
            Primitive resource, OperationHistory history, HistoryEntry entry) {
        Node node = history.node();
        boolean recurring = entry.isRecurring();
        if (recurring && isInMaintenance(resource, node))
            return List.of(ReloadOrRestart.cancel(resource, node, entry, "maintenance mode"));
        if (recurring ? isLastingFailure(resource, entry) : !setsParameters(entry))
            return List.of();
        return compare(resource, node, entry, history.rescheduled().contains(entry));
    }

    /// Whether the entry is a failure of an unmanaged resource, which no plan clears. Its former parameters would restart the
    /// monitor in each transition.
    private boolean isLastingFailure(Primitive resource, HistoryEntry entry) {
        return entry.isLastFailure()
                && !situation.of(resource).managed()
                && situation.follows(Behavior.RETRY_FAILED_MONITOR);
    }

    private boolean isInMaintenance(Primitive resource, Node node) {
        return situation.of(resource).maintenance() || situation.of(node).maintenance();
    }

    /// Whether the entry of this one-time operation shows the parameters with which the resource runs.
    private static boolean setsParameters(HistoryEntry entry) {
        return switch (TaskName.of(entry.task().toString().toLowerCase(Locale.ROOT))) {
            case Task.MONITOR, Task.START, Task.PROMOTE, Task.MIGRATE_FROM -> true;
            default -> false;
        };
    }

    /// Returns the entry's differences, as [ReloadOrRestart] judges them. If the parameters depend on where a bundle's
    /// container is placed, records a [DeferredComparison] instead, and returns none.
    ///
    /// @param rescheduled the operation must be run again although nothing has changed, for example because its failure has
    ///     expired
    private List<Difference> compare(
            Primitive resource, Node node, HistoryEntry entry, boolean rescheduled) {
        if (BundleAddress.dependsOnHost(
                resource, () -> situation.parameters(resource, Optional.of(node)))) {
            deferredComparisons.add(new DeferredComparison.OfOperation(resource, node, entry));
            return List.of();
        }
        return comparison.judge(
                resource, node, entry, rescheduled, /* address= */ Optional.empty());
    }
}
