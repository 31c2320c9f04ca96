package io.systole.scheduler.result.outage;

import io.systole.model.Task;
import io.systole.scheduler.facts.constraint.Inseparables;
import io.systole.scheduler.facts.hostfact.MemoryShortfall;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.MeasuredMemory;
import io.systole.scheduler.facts.situation.NodeCondition;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.HoldReason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// Compares the starts and migrations of a plan with the [MeasuredMemory] of their hosts.
public final class MemoryReview {
    private final ImpactAnalysis analysis;
    private final Situation situation;
    private final MeasuredMemory memory;

    /// The VMs that the plan brings to a host on which they take no memory yet.
    private final Map<Primitive, Node> arrivals = new LinkedHashMap<>();

    MemoryReview(ImpactAnalysis analysis) {
        this.analysis = analysis;
        this.situation = analysis.situation();
        this.memory = situation.memory();
        if (memory.counts())
            for (Primitive vm : memory.vms())
                analysis.assignment()
                        .node(vm)
                        .filter(host -> memory.need(List.of(vm), host) > 0 && arrives(vm))
                        .ifPresent(host -> arrivals.put(vm, host));
    }

    /// The last steps of a migration may be left for a later transition.
    private boolean arrives(Primitive vm) {
        return analysis.plans(vm, it -> it.is(Task.START) || it.is(Task.MIGRATE_TO));
    }

    private boolean has(Primitive vm, Task task, Node host) {
        return analysis.plans(vm, it -> it.is(task) && it.isOn(host));
    }

    /// Returns a hold for each migration that can wait, and whose VM does not fit with those that must run with it. The other
    /// arrivals get their memory first, then the VMs that an arrangement has placed, and then the largest.
    public List<Hold> holds() {
        if (arrivals.isEmpty()) return List.of();
        List<Primitive> voluntary =
                analysis.migrating().stream()
                        .filter(it -> arrivals.containsKey(it) && canWait(it))
                        .sorted(
                                Comparator.comparing((Primitive it) ->
                                                !analysis.assignment().holds().isDirected(it))
                                        .thenComparingLong(it -> -memory.size(it)))
                        .toList();
        Map<Node, Long> free = freeBeside(it -> !voluntary.contains(it));
        var holds = new ArrayList<Hold>();
        var open = new LinkedHashSet<>(voluntary);
        for (Primitive vm : voluntary) {
            if (!open.contains(vm)) continue;
            Node target = analysis.assignment().node(vm).orElseThrow();
            var vms = new ArrayList<>(List.of(vm));
            open.remove(vm);
            for (Primitive it : Inseparables.of(vm, analysis.constraints().all()))
                if (open.remove(it)) vms.add(it);
            var lack = shortfall(vms, target, free).map(HoldReason.LacksMemory::new);
            if (lack.isPresent()) holds.add(Hold.inPlace(vm, situation, lack.get()));
            else free.computeIfPresent(target, (_, left) -> left - memory.need(vms, target));
        }
        return List.copyOf(holds);
    }

    private boolean canWait(Primitive vm) {
        NodeCondition source = situation.of(situation.currentNode(vm).orElseThrow());
        return !source.shuttingDown()
                && source.isClean()
                && !memory.mayOverfill(vm)
                && !followsPartner(vm)
                && !lacksPartnerAtHome(vm);
    }

    /// Whether the VM must run with a clone that has no instance on its host, or only a failed one.
    private boolean lacksPartnerAtHome(Primitive vm) {
        Node home = situation.currentNode(vm).orElseThrow();
        return analysis.constraints().primaries(vm).stream()
                .filter(it -> it.score().isInfinity() && it.primary() instanceof Clone)
                .anyMatch(it -> !servesOn(it.primary(), home));
    }

    private boolean servesOn(Resource clone, Node host) {
        var there =
                clone.primitives().stream().filter(it -> situation.isActiveOn(it, host)).toList();
        return !there.isEmpty() && there.stream().noneMatch(it -> situation.of(it).failed());
    }

    /// Whether the VM must run with a resource that is on its target already, or on its way there.
    private boolean followsPartner(Primitive vm) {
        Optional<Node> target = analysis.assignment().node(vm);
        return Inseparables.of(vm, analysis.constraints().all()).stream()
                .map(it -> situation.of(it).requiredNode().or(() -> situation.currentNode(it)))
                .anyMatch(target::equals);
    }

    /// Returns what the host lacks for the resource and those that must run with it, beside the plan's other arrivals.
    public Optional<MemoryShortfall> shortfall(Primitive resource, Node host) {
        if (!memory.counts() || analysis.assignment().isOn(resource, host)) return Optional.empty();
        List<Primitive> vms = Inseparables.of(resource, analysis.constraints().all());
        return shortfall(vms, host, freeBeside(it -> !vms.contains(it)));
    }

    /// Returns the hosts that get VMs, and are overfilled when the plan is done.
    public List<MemoryShortfall> overfills() {
        Map<Node, Long> free = memory.free();
        var overfills = new ArrayList<MemoryShortfall>();
        for (Node host : new LinkedHashSet<>(arrivals.values())) {
            for (Primitive resident : situation.runningOn(host))
                if (has(resident, Task.STOP, host) && !has(resident, Task.START, host))
                    free.computeIfPresent(host, (_, left) -> left + memory.size(resident));
            shortfall(
                            arrivals.keySet().stream()
                                    .filter(it -> arrivals.get(it) == host)
                                    .toList(),
                            host,
                            free)
                    .ifPresent(overfills::add);
        }
        return overfills;
    }

    /// Returns the VMs that arrive where they don't fit, if only until another has left, and have no permission for that.
    public List<Primitive> overfilling() {
        var found = new LinkedHashSet<>(holds().stream().map(Hold::resource).toList());
        var hosts = overfills().stream().map(MemoryShortfall::host).toList();
        arrivals.forEach((vm, host) -> {
            if (hosts.contains(host.name()) && !memory.mayOverfill(vm)) found.add(vm);
        });
        return List.copyOf(found);
    }

    private Map<Node, Long> freeBeside(Predicate<Primitive> isCounted) {
        Map<Node, Long> free = memory.free();
        arrivals.forEach((vm, host) -> {
            if (isCounted.test(vm))
                free.computeIfPresent(host, (_, left) -> left - memory.size(vm));
        });
        return free;
    }

    private Optional<MemoryShortfall> shortfall(
            List<Primitive> resources, Node host, Map<Node, Long> free) {
        long needed = memory.need(resources, host);
        Long left = free.get(host);
        if (left == null || needed <= 0 || left >= needed) return Optional.empty();
        var vms = resources.stream().filter(vm -> memory.need(List.of(vm), host) > 0);
        return Optional.of(
                new MemoryShortfall(host.name(), vms.map(Primitive::id).toList(), needed, left));
    }
}
