package io.systole.scheduler.placement.observe;

import io.systole.model.NodeName;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.MeasuredMemory;
import io.systole.scheduler.facts.situation.Situation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The [MeasuredMemory] of hosts and VMs by their names, in MiB.
public final class ObservedMemory {
    private final Situation situation;
    private final MeasuredMemory memory;

    ObservedMemory(Situation situation) {
        this.situation = situation;
        this.memory = situation.memory();
    }

    /// Whether placement goes by measured memory.
    public boolean counts() {
        return memory.counts();
    }

    /// Whether placement goes by declared capacities of memory.
    public boolean isDeclared() {
        return MeasuredMemory.isDeclared(situation.inventory());
    }

    /// Returns what the host has for guests, with `memory-overcommit` applied; empty unless that [#counts].
    public Optional<Long> capacity(NodeName host) {
        return situation.inventory().node(host.value()).flatMap(memory::capacity);
    }

    public Optional<Long> size(String vm) {
        return situation
                .inventory()
                .resource(vm)
                .map(it -> it instanceof Primitive primitive ? memory.size(primitive) : 0L)
                .filter(it -> it > 0);
    }

    /// Returns the hosts whose VMs have more than its capacity, with the excess.
    public Map<NodeName, Long> overfilled() {
        var excess = new LinkedHashMap<NodeName, Long>();
        memory.free()
                .forEach((host, free) -> {
                    if (free < 0) excess.put(host.name(), -free);
                });
        return excess;
    }

    /// Returns the hosts in service that have not reported, although others have.
    public List<NodeName> unchecked() {
        return situation.nodes().stream()
                .filter(it ->
                        counts()
                                && it.isClusterNode()
                                && situation.of(it).isUsable()
                                && memory.capacity(it).isEmpty())
                .map(Node::name)
                .toList();
    }
}
