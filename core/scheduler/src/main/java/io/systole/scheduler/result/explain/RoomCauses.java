package io.systole.scheduler.result.explain;

import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.inventory.Utilization;
import io.systole.scheduler.placement.decision.UtilizationLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Explains why a node has too little capacity for a resource. A part of [CauseSearch].
record RoomCauses(DecidedPlan decided) {
    /// Returns the cause: the node does not declare a capacity that the resource needs, or has too little of it left.
    Cause of(Resource resource, Node node) {
        List<Reason.Shortage> shortages = shortages(resource, node);
        List<String> undeclared =
                shortages.stream()
                        .map(Reason.Shortage::what)
                        .filter(it -> !node.utilization().containsKey(it))
                        .toList();
        if (!undeclared.isEmpty()) return new Reason.NoCapacity(node.name(), undeclared).asLeaf();
        var why = new ArrayList<>(newcomers(resource, node));
        for (Reason.Shortage it : shortages) capacitySetByAgent(node, it).ifPresent(why::add);
        return new Reason.NoRoom(resource.plainName(), node.name(), shortages).causedBy(why);
    }

    /// Returns a cause if an agent has set the node's capacity, and even the empty node would be too small by that value.
    private Optional<Cause> capacitySetByAgent(Node node, Reason.Shortage shortage) {
        String name = shortage.what();
        int capacity = Utilization.read(node.utilization()).of(name);
        if (capacity >= shortage.needed()) return Optional.empty();
        return decided.situation.runningOn(node).stream()
                .filter(it -> it.definition().writesCapacity(name))
                .findFirst()
                .map(it ->
                        new Reason.CapacityWritten(
                                        node.name(), name, Integer.toString(capacity), it.baseId())
                                .asLeaf());
    }

    /// Names the resources that arrive on the node and take the capacity that this resource has been using there.
    List<Cause> newcomers(Resource resource, Node node) {
        var found = new ArrayList<Cause>();
        var there = decided.situation.runningOn(node);
        if (!there.contains(resource)) return found;
        for (UtilizationLine line : decided.assignment.utilizationLines())
            if (line instanceof UtilizationLine.Taken(Primitive it, _, var need)
                    && decided.isPlaced(it, node)
                    && !there.contains(it)
                    && !need.byName().isEmpty())
                found.add(
                        decided.higherPriority(it, resource, node)
                                .orElseGet(() -> new Reason.RoomTaken(node.name(), it.plainName()))
                                .asLeaf());
        return found;
    }

    /// Returns the utilization attributes of which the resource needs more than the node has left after the placement.
    List<Reason.Shortage> shortages(Resource resource, Node node) {
        var found = new ArrayList<Reason.Shortage>();
        for (UtilizationLine line : decided.assignment.utilizationLines())
            if (line instanceof UtilizationLine.Remaining(var where, var free)
                    && where == node
                    && resource instanceof Primitive primitive)
                primitive
                        .need()
                        .byName()
                        .forEach((what, need) ->
                                found.add(new Reason.Shortage(what, need, free.of(what))));
        return found.stream().filter(it -> it.free() < it.needed()).toList();
    }
}
