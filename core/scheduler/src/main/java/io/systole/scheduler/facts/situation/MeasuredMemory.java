package io.systole.scheduler.facts.situation;

import io.systole.cib.status.MemoryReport;
import io.systole.model.Behavior;
import io.systole.model.MemoryAttributes;
import io.systole.scheduler.facts.hostfact.UnfitHosts;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The memory of hosts and VMs by the hosts' [MemoryReport]s, in MiB. It counts only where no capacities of memory are in force.
/// Unlike those, it never keeps a VM down: it steers placement, and prevents migrations that can wait.
public final class MeasuredMemory {
    private final Situation situation;

    /// Of the hosts that are online and have reported, with `memory-overcommit` applied.
    private final Map<Node, Long> capacities = new LinkedHashMap<>();

    private final Map<Primitive, Long> sizes = new LinkedHashMap<>();
    private final Map<Node, Long> used = new HashMap<>();
    private final boolean counts;
    private final boolean isOvercommitted;

    public MeasuredMemory(Situation situation) {
        this.situation = situation;
        Inventory inventory = situation.inventory();
        if (inventory.policy().has(Behavior.COUNT_MEASURED_MEMORY)) read(inventory);
        this.counts = !capacities.isEmpty() && !isDeclared(inventory);
        long running =
                sizes.keySet().stream()
                        .filter(it -> situation.of(it).isActive())
                        .mapToLong(this::size)
                        .sum();
        this.isOvercommitted =
                inventory.nodes().stream()
                                .filter(Node::isClusterNode)
                                .allMatch(capacities::containsKey)
                        && running > capacities.values().stream().mapToLong(Long::longValue).sum();
    }

    private void read(Inventory inventory) {
        double factor =
                inventory
                        .options()
                        .raw(MemoryAttributes.OVERCOMMIT)
                        .flatMap(MemoryAttributes::overcommit)
                        .orElse(1.0);
        var reports = new ArrayList<String>();
        for (Node host : inventory.nodes()) {
            String report = host.attribute(MemoryReport.ATTRIBUTE).orElse(null);
            if (report == null) continue;
            reports.add(report);
            if (situation.of(host).isReachable())
                MemoryReport.capacityIn(report)
                        .ifPresent(it -> capacities.put(host, (long) (it * factor)));
        }
        if (reports.isEmpty()) return;
        Map<String, Long> reported = MemoryReport.largestSizes(reports);
        for (Primitive vm : inventory.primitives())
            if (vm.agent().isLibvirtOrXen()) {
                // No host can read a definition before its storage has started.
                long size = reported.containsKey(vm.id()) ? reported.get(vm.id()) : vm.memory();
                if (size == 0) continue;
                sizes.put(vm, size);
                for (Node host : occupiedBy(vm)) used.merge(host, size, Long::sum);
            }
    }

    /// Whether capacities of memory are declared, and `placement-strategy` puts them in force.
    public static boolean isDeclared(Inventory inventory) {
        return inventory.options().countsCapacity()
                && inventory.nodes().stream()
                        .anyMatch(it ->
                                MemoryAttributes.NAMES.stream()
                                        .anyMatch(it.utilization()::containsKey));
    }

    /// A migrating VM takes its memory on both hosts, and so may one whose migration has failed.
    private List<Node> occupiedBy(Primitive vm) {
        ResourceActivity activity = situation.of(vm);
        MigrationState state = activity.migration();
        List<Node> leftovers = activity.migrations().leftovers();
        if (state instanceof MigrationState.None && leftovers.isEmpty()) return activity.active();
        var hosts = new LinkedHashSet<>(activity.active());
        hosts.addAll(leftovers);
        state.node().ifPresent(hosts::add);
        // That state names all hosts, and nearly always for nothing.
        if (!(state instanceof MigrationState.PossiblyCopying)) hosts.addAll(state.possibleNodes());
        return List.copyOf(hosts);
    }

    /// Whether placement takes these figures into account.
    public boolean counts() {
        return counts;
    }

    /// Returns the VMs whose size is known.
    public Set<Primitive> vms() {
        return Collections.unmodifiableSet(sizes.keySet());
    }

    /// Returns 0 for a resource that is no VM, or whose size is unknown.
    public long size(Primitive resource) {
        return sizes.getOrDefault(resource, 0L);
    }

    public Optional<Long> capacity(Node host) {
        return Optional.ofNullable(capacities.get(host)).filter(_ -> counts);
    }

    /// Returns what is free now on each host that has reported, in a new map. An overfilled host has a negative amount.
    public Map<Node, Long> free() {
        var free = new LinkedHashMap<Node, Long>();
        if (counts)
            capacities.forEach(
                    (host, capacity) -> free.put(host, capacity - used.getOrDefault(host, 0L)));
        return free;
    }

    /// Returns how much more these resources would take on the host than they do now.
    public long need(Collection<Primitive> resources, Node host) {
        long need = 0;
        for (Primitive it : resources) if (!occupiedBy(it).contains(host)) need += size(it);
        return need;
    }

    /// Whether the VM may migrate to a host on which it does not fit: by `--force`, or because all hosts together are too small
    /// for what runs, so that the cluster is evidently overcommitted on purpose.
    public boolean mayOverfill(Primitive vm) {
        return isOvercommitted
                || situation.of(vm).active().stream()
                        .map(UnfitHosts::forcedOn)
                        .anyMatch(it ->
                                it.contains(vm.id())
                                        || it.contains(vm.id() + UnfitHosts.ONLY_MEMORY));
    }
}
