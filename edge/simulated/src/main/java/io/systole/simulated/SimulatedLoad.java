package io.systole.simulated;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.LoadReport;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// Produces the load reports of the simulated hosts. A VM's CPU demand takes effect at once, as if it had lasted for half an
/// hour.
public final class SimulatedLoad {
    private static final int HOST_CORES = 16;
    private static final long HOST_MEMORY_MIB = 256 * 1024;
    private static final double IDLE_CORES = 0.2;
    private static final long VM_MEMORY_MIB = 512;
    private static final int MEASURED_MINUTES = 30;

    /// The usual names of utilization attributes, set by administrators or by the agents `VirtualDomain` and `NodeUtilization`.
    private static final Set<String> CORES = Set.of("cpu", "cpus", "cores");

    private static final Set<String> MEMORY = Set.of("memory", "hv_memory", "host_memory");

    /// The host of a VM, and when the VM moved there; empty if it has never moved.
    private record Place(NodeName host, Optional<Instant> arrived) {}

    private final SimulatedCluster cluster;
    private final Map<String, Double> demands = new HashMap<>();
    private final Map<String, Place> places = new HashMap<>();

    SimulatedLoad(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    public void set(String vm, double cores) {
        demands.put(vm, cores);
    }

    /// Records when each VM arrives on another host. Call this after each change.
    void notice() {
        for (String vm : cluster.resources().vms())
            cluster.running()
                    .host(vm)
                    .ifPresent(host ->
                            places.merge(
                                    vm,
                                    new Place(host, Optional.empty()),
                                    (known, _) ->
                                            known.host().equals(host)
                                                    ? known
                                                    : new Place(host, Optional.of(cluster.now()))));
    }

    List<LoadReport> reports() {
        Instant at = cluster.now().truncatedTo(ChronoUnit.MINUTES);
        var primitives = new HashMap<String, Element>();
        CibValues.entries(cluster.document(), "resources")
                .flatMap(Element::selfAndDescendants)
                .filter(it -> it.is("primitive"))
                .forEach(it -> primitives.put(it.id(), it));
        var nodes = new HashMap<String, Element>();
        CibValues.entries(cluster.document(), "nodes")
                .forEach(it -> nodes.put(it.attribute("uname", ""), it));
        return cluster.hosts().stream()
                .filter(it -> it.isUp() && !cluster.isRemote(it.name()))
                .map(it ->
                        report(
                                it.name(),
                                nodes.getOrDefault(it.name().value(), Element.of("node")),
                                primitives,
                                at))
                .toList();
    }

    private LoadReport report(
            NodeName host, Element node, Map<String, Element> primitives, Instant at) {
        var vms = new ArrayList<LoadReport.Vm>();
        for (String vm : cluster.resources().vms()) {
            Place place = places.get(vm);
            Element primitive = primitives.get(vm);
            if (place == null || primitive == null || !place.host().equals(host)) continue;
            vms.add(
                    new LoadReport.Vm(
                            vm,
                            new LoadReport.Amount(
                                    demands.getOrDefault(vm, IDLE_CORES),
                                    declared(primitive, MEMORY).orElse(VM_MEMORY_MIB)),
                            place.arrived()
                                    .map(it -> Math.max(0, Duration.between(it, at).toMinutes()))
                                    .orElse(LoadReport.Vm.NEVER_MOVED)));
        }
        var capacity =
                new LoadReport.Amount(
                        (double) declared(node, CORES).orElse(HOST_CORES),
                        declared(node, MEMORY).orElse(HOST_MEMORY_MIB));
        return new LoadReport(host, at, MEASURED_MINUTES, capacity, LoadReport.Amount.NONE, vms);
    }

    /// Returns the first positive utilization value of a node or resource that has one of these names.
    private static OptionalLong declared(Element owner, Set<String> names) {
        return owner.children("utilization")
                .flatMap(it -> it.children("nvpair"))
                .filter(it -> names.contains(it.attribute("name", "")))
                .map(it -> it.attribute("value", ""))
                .filter(it -> it.matches("[1-9]\\d{0,11}"))
                .mapToLong(Long::parseLong)
                .findFirst();
    }
}
