package io.systole.random.simulation;

import io.systole.cib.document.Element;
import io.systole.cib.status.MemoryReport;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.HostPlatform;
import io.systole.control.guest.facts.CompatibilityNotes;
import io.systole.control.guest.facts.GuestNeeds;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// The sizes of the VMs, and the memory and processors of the hosts, which it reports as `systoled` does.
final class Hardware {
    private final SimulatedCluster cluster;
    private final Layout layout;

    /// Of hosts and VMs, by name.
    private final Map<String, Long> memory = new TreeMap<>();

    private final Set<NodeName> oldHosts = new HashSet<>();
    private final Map<String, NodeName> bootHosts = new HashMap<>();
    private Element reportedFor = Element.of("cib");

    Hardware(SimulatedCluster cluster, Layout layout) {
        this.cluster = cluster;
        this.layout = layout;
    }

    void measure(List<String> amounts) {
        for (String it : amounts)
            memory.put(it.split("=", 2)[0], Long.valueOf(it.split("=", 2)[1]));
    }

    void makeOld(NodeName host) {
        oldHosts.add(host);
    }

    void started(String vm, NodeName host) {
        if (!cluster.running().runs(vm, host)) bootHosts.put(vm, host);
    }

    boolean isMeasured() {
        return !memory.isEmpty();
    }

    long memoryOf(String name) {
        return memory.getOrDefault(name, 0L);
    }

    /// Counts the guests that are there or on their way.
    boolean fits(String vm, NodeName host) {
        return fits(List.of(vm), host);
    }

    boolean fits(List<String> vms, NodeName host) {
        return layout.machines().stream()
                        .filter(it ->
                                vms.contains(it)
                                        || cluster.running().isThere(it, host)
                                        || migratesTo(it, host))
                        .mapToLong(this::memoryOf)
                        .sum()
                <= memoryOf(host.value());
    }

    boolean migratesTo(String vm, NodeName target) {
        return cluster.hosts().stream()
                .flatMap(it -> it.calls().stream())
                .map(SimulatedHost.Call::call)
                .anyMatch(it ->
                        it.is(Task.MIGRATE_TO)
                                && it.resource().equals(vm)
                                && it.partner().equals(Optional.of(target)));
    }

    boolean isCompatible(String vm, NodeName host) {
        return !oldHosts.contains(host) || oldHosts.contains(bootHosts.getOrDefault(vm, host));
    }

    /// To be called whenever time has passed.
    void report() {
        if ((memory.isEmpty() && oldHosts.isEmpty()) || cluster.document() == reportedFor) return;
        reportedFor = cluster.document();
        for (SimulatedHost it : cluster.hosts()) {
            NodeName host = it.name();
            if (!it.isUp() || !CibValues.isOnline(cluster.document(), host)) continue;
            if (isMeasured())
                publish(
                        host,
                        MemoryReport.ATTRIBUTE,
                        new MemoryReport(
                                        memoryOf(host.value()),
                                        layout.machines().stream()
                                                .collect(
                                                        Collectors.toMap(vm -> vm, this::memoryOf)))
                                .format());
            if (!oldHosts.isEmpty()) reportProcessor(host);
        }
    }

    private void reportProcessor(NodeName host) {
        var platform =
                HostPlatform.parse(oldHosts.contains(host) ? "features sse" : "features avx,sse");
        publish(host, HostPlatform.ATTRIBUTE, platform.format());
        var guests = new TreeMap<String, GuestNeeds>();
        for (String vm : layout.machines())
            if (cluster.running().runs(vm, host) && !cluster.migrations().containsKey(vm))
                guests.put(vm, new GuestNeeds("1", new GuestNeeds.HostProcessor(List.of()), ""));
        Element document = cluster.document();
        Element noted =
                new CompatibilityNotes(document, host, platform, cluster.now())
                        .in(document, guests, Set.of());
        if (noted != document) cluster.change(document, noted);
    }

    private void publish(NodeName host, String attribute, String value) {
        if (!CibValues.transientAttribute(cluster.document(), host, attribute)
                .equals(Optional.of(value))) cluster.report(host, attribute, value);
    }
}
