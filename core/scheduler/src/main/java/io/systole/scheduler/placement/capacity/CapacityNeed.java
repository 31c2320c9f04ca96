package io.systole.scheduler.placement.capacity;

import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.inventory.Utilization;
import io.systole.scheduler.placement.decision.Placements;
import java.util.BitSet;
import java.util.List;

/// Calculates how much capacity a set of resources that must run together still needs on a node.
public final class CapacityNeed {
    private final BitSet together = new BitSet();
    private final Placements placements;

    private CapacityNeed(List<Resource> together, Placements placements) {
        for (Resource resource : together) this.together.set(resource.index());
        this.placements = placements;
    }

    /// Adds up the needs of the resources that are not placed yet. Those that are placed have taken their capacity already.
    public static Utilization of(List<Resource> together, Placements placements) {
        var need = new CapacityNeed(together, placements);
        Utilization sum = Utilization.NONE;
        for (Resource resource : together)
            if (placements.isUnassigned(resource)) sum = sum.plus(need.needOf(resource));
        return sum;
    }

    private Utilization needOf(Resource resource) {
        return switch (resource) {
            case Primitive primitive -> primitive.need();
            case Group group -> ofGroup(group);
            case Clone clone -> ofClone(clone);
            // Like a clone, a bundle counts one instance. Its container has the utilization.
            case Bundle bundle ->
                    bundle.replicas().isEmpty()
                            ? Utilization.NONE
                            : needOf(bundle.replicas().getFirst().container());
        };
    }

    /// Adds up the members that are not placed yet, except those in the set, which are counted on their own. If the members
    /// need not share a node and the group is not cloned, only the first member counts.
    private Utilization ofGroup(Group group) {
        Utilization sum = Utilization.NONE;
        boolean countsAllMembers = group.isCollocated() || group.parent().isPresent();
        for (Primitive member : group.members()) {
            if (placements.isUnassigned(member) && !contains(member)) sum = sum.plus(member.need());
            if (!countsAllMembers) break;
        }
        return sum;
    }

    /// Counts one instance, because only one runs on the node. Counts none if the set already contains an instance of the clone.
    /// If the set contains a member of a cloned group, counts the rest of that group.
    private Utilization ofClone(Clone clone) {
        boolean hasInstance = false;
        for (Resource instance : placements.children(clone)) {
            if (contains(instance)) {
                hasInstance = true;
            } else if (instance instanceof Group group && containsMemberOf(group)) {
                return ofGroup(group);
            }
        }
        if (hasInstance || clone.children().isEmpty()) return Utilization.NONE;
        return needOf(placements.children(clone).getFirst());
    }

    private boolean containsMemberOf(Group group) {
        for (Resource member : group.children()) if (contains(member)) return true;
        return false;
    }

    private boolean contains(Resource resource) {
        return together.get(resource.index());
    }
}
