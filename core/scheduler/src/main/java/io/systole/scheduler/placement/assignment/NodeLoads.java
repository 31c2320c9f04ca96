package io.systole.scheduler.placement.assignment;

import io.systole.model.Role;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Utilization;
import io.systole.scheduler.facts.situation.NodeCondition;
import io.systole.scheduler.facts.situation.NodeCondition.FencingDemand;
import io.systole.scheduler.facts.situation.RecoveryNeed;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.NodeOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Tracks the condition, the free capacity and the number of resources of each node while resources are being placed.
final class NodeLoads implements NodeOrder.Load {
    private final Inventory inventory;
    private final List<NodeCondition> conditions;
    private final List<Utilization> free;

    /// The number of resources placed on each node. Like the two lists above, it is indexed by node.
    private final int[] resources;

    /// Caches [#unusable()] until the condition of a node changes.
    private @Nullable List<Node> unusable;

    NodeLoads(Inventory inventory, Situation situation, Constraints constraints) {
        this.inventory = inventory;
        int count = inventory.nodes().size();
        resources = new int[count];
        conditions = new ArrayList<>();
        free = new ArrayList<>();
        var byIndex = new Node[count];
        for (Node node : inventory.nodes()) byIndex[node.index()] = node;
        for (Node node : byIndex) {
            conditions.add(situation.of(node));
            free.add(Utilization.read(node.utilization()));
        }
        for (RecoveryNeed.FencingWanted demand : constraints.demands()) markForFencing(demand);
    }

    /// Marks a node that must be fenced because of a lost ticket; a guest node is reset instead. A node that is already
    /// unclean keeps its reason for fencing, unless it was to be evacuated first: the new demand allows no such delay.
    private void markForFencing(RecoveryNeed.FencingWanted demand) {
        Node node = demand.node();
        var before = of(node);
        if (node.isGuest()) {
            change(node, before.toBeReset());
        } else if (!before.unclean() || before.isBeingEvacuated()) {
            change(
                    node,
                    before.toBeFenced(
                            new FencingDemand(demand.reason(), demand.considerPriorityDelay())));
        }
    }

    /// Updates a remote node's condition after its connection has been placed. The node can be used only if the connection
    /// will be up.
    void connectionPlaced(Node remote, Optional<Node> host, Role nextRole) {
        var before = of(remote);
        boolean up = host.isPresent() && nextRole != Role.STOPPED;
        change(remote, up ? before.toBeConnected() : before.toBeDisconnected());
    }

    private void change(Node node, NodeCondition condition) {
        conditions.set(node.index(), condition);
        unusable = null;
    }

    /// Returns the nodes that can't run new resources, in natural name order.
    List<Node> unusable() {
        if (unusable == null)
            unusable = inventory.nodes().stream().filter(node -> !isUsable(node)).toList();
        return unusable;
    }

    NodeCondition of(Node node) {
        return conditions.get(node.index());
    }

    /// Returns the conditions of all nodes, by node index.
    List<NodeCondition> conditions() {
        return conditions;
    }

    /// Counts a resource on the node, and subtracts its utilization. [#giveBack] undoes this.
    void take(Node node, Utilization need) {
        resources[node.index()]++;
        free.set(node.index(), free(node).minus(need));
    }

    void giveBack(Node node, Utilization need) {
        resources[node.index()]--;
        free.set(node.index(), free(node).plus(need));
    }

    /// Keeps capacity free for a resource that will be placed there later.
    void reserve(Node node, Utilization need) {
        free.set(node.index(), free(node).minus(need));
    }

    /// Undoes [#reserve].
    void release(Node node, Utilization need) {
        free.set(node.index(), free(node).plus(need));
    }

    @Override
    public boolean isUsable(Node node) {
        return of(node).isUsable();
    }

    @Override
    public Utilization free(Node node) {
        return free.get(node.index());
    }

    @Override
    public int resources(Node node) {
        return resources[node.index()];
    }

    /// Returns the nodes whose capacity the utilization output lists: all except those inside bundles.
    List<Node> withReportedCapacity() {
        return inventory.nodes().stream().filter(node -> node.kind() != Node.Kind.BUNDLE).toList();
    }
}
