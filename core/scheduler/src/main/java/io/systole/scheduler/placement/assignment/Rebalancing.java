package io.systole.scheduler.placement.assignment;

import io.systole.model.Behavior;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.inventory.ClusterOptions.PlacementStrategy;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Utilization;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.capacity.CapacityLedger;

/// Decides whether a running resource without stickiness or preferences should move to an equally good node that is
/// emptier.
final class Rebalancing {
    private final Inventory inventory;
    private final Situation situation;
    private final Constraints constraints;
    private final boolean isAnyMigrating;

    Rebalancing(Inventory inventory, Situation situation, Constraints constraints) {
        this.constraints = constraints;
        this.inventory = inventory;
        this.situation = situation;
        this.isAnyMigrating =
                inventory.topLevel().stream()
                        .flatMap(it -> it.primitives().stream())
                        .anyMatch(it -> situation.of(it).migration().route().isPresent());
    }

    boolean isWorthwhile(Primitive resource, Node from, Node to) {
        // In Pacemaker the emptier node always wins, even if the resource has to move.
        if (!inventory.policy().has(Behavior.BALANCE_CALMLY)) return true;
        // While a resource is migrating, it is unclear which node is emptier. A resource that
        // moved for balance now would move back after the arrival, and others after it.
        return !isAnyMigrating
                && lasts(resource, from, to)
                && !displaces(resource, to)
                && !drawsOtherAlong(resource, from);
    }

    /// Whether the move to `node` would force another resource off that node by a colocation with -INFINITY, which would
    /// change the balance again.
    private boolean displaces(Primitive resource, Node node) {
        return resource.lineage().stream()
                .flatMap(it -> constraints.withThis(it).stream())
                .filter(it -> it.score().isMinusInfinity())
                .flatMap(it -> it.dependent().primitives().stream())
                .anyMatch(it -> situation.isActiveOn(it, node));
    }

    /// Whether a colocated resource would follow this one away from `node` at a cost: it can't migrate, or its colocation is
    /// optional, so that it may come in a later transition and reverse the balance.
    private boolean drawsOtherAlong(Primitive resource, Node node) {
        return resource.lineage().stream()
                .flatMap(it -> constraints.withThis(it).stream())
                .filter(it -> it.explicit() && !it.score().isNegative())
                .flatMap(rule ->
                        rule.dependent().primitives().stream()
                                .filter(it -> !it.isMigratable() || !rule.score().isInfinity()))
                .anyMatch(it -> situation.isActiveOn(it, node));
    }

    /// Whether the new balance lasts: the loads of the two nodes must differ by more than the resource's own load. Otherwise the
    /// move would just reverse the difference, and the resource could move back and forth forever.
    private boolean lasts(Primitive resource, Node from, Node to) {
        var need = Utilization.read(resource.utilization());
        // Without balanced utilization, the load of a node is its number of resources.
        if (inventory.options().placement() != PlacementStrategy.BALANCED || need.isEmpty())
            return situation.runningOn(from).size() - situation.runningOn(to).size() > 1;
        // The balance improves if the sum of the squares of the free capacities falls. For each
        // kind of capacity, the move lowers that sum by 2 * need * gain.
        var gain = free(to).minus(free(from)).minus(need);
        return need.byName().keySet().stream()
                        .mapToLong(name -> (long) need.of(name) * gain.of(name))
                        .sum()
                > 0;
    }

    private Utilization free(Node node) {
        return CapacityLedger.free(node, situation.runningOn(node));
    }
}
