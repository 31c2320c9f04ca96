package io.systole.simulated;

import io.systole.cib.document.Element;
import io.systole.cib.status.DrbdReport;
import io.systole.cib.xml.CibReader;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.DependencyGraph;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Injects the faults of storage into the simulated cluster: a mount that hangs, and a copy of DRBD that is behind or disconnected.
public final class SimulatedStorage {
    /// The score that LINBIT's agent gives to current data.
    static final String CURRENT = "10000";

    /// @param users the resources whose agents hang with the storage
    private record Outage(
            String storage, List<String> users, List<NodeName> hosts, Instant until) {}

    private record Cut(String resource, NodeName host, Instant until) {}

    private final List<Cut> cuts = new ArrayList<>();

    /// By resource, the hosts whose VMs have written to it since its link was cut.
    private final Map<String, Set<NodeName>> writers = new HashMap<>();

    /// By VM, the storage on which its disks really lie.
    private final Map<String, String> disks = new HashMap<>();

    private boolean isWatching;
    private final SimulatedCluster cluster;
    private final SimulatedTime time;
    private final List<Outage> outages = new ArrayList<>();

    SimulatedStorage(SimulatedCluster cluster, SimulatedTime time) {
        this.cluster = cluster;
        this.time = time;
    }

    /// Makes all operations of the storage and of its users wait on these hosts, as on a hard NFS mount that has the definitions, too.
    public void hang(String storage, List<NodeName> hosts, Duration length) {
        var users = frozenWith(storage);
        var outage = new Outage(storage, users, hosts, time.now().plus(length));
        outages.add(outage);
        time.after(length, () -> outages.remove(outage));
        for (NodeName host : hosts)
            users.forEach(
                    it -> cluster.host(host).reportSoon(it, /* exitCode= */ Optional.empty()));
    }

    /// Puts the disks of a VM on this storage, whatever the constraints say.
    public void putDisks(String vm, String storage) {
        disks.put(vm, storage);
    }

    /// Returns the storage, the VMs whose disks were put there, and the resources that are directly tied to it.
    public List<String> frozenWith(String storage) {
        var graph = new DependencyGraph(CibReader.fromTree(cluster.document()));
        return cluster.resources().all().stream()
                .filter(it ->
                        it.equals(storage)
                                || (disks.containsKey(it) && graph.overlap(disks.get(it), storage))
                                || (graph.localNeeds(it).contains(storage)
                                        && graph.path(it, storage, DependencyGraph.Effect.MAY_STOP)
                                                .filter(path -> path.size() == 1)
                                                .isPresent()))
                .toList();
    }

    /// Whether any storage hangs.
    public boolean isAway() {
        return !outages.isEmpty();
    }

    /// Returns how long a call that begins now has to wait. Where nothing is mounted, only the start of the storage does.
    public Duration delay(AgentCall call, NodeName host) {
        return outages.stream()
                .filter(it -> it.hosts().contains(host) && it.users().contains(call.resource()))
                .filter(it ->
                        cluster.running().isThere(it.storage(), host)
                                || (call.is(Task.START) && call.resource().equals(it.storage())))
                .map(it -> Duration.between(time.now(), it.until()))
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /// Cuts the replication link of this host, without DRBD's fencing. A primary keeps its score, so only the reports show it.
    public void disconnect(String resource, NodeName host, Duration length) {
        var cut = new Cut(resource, host, time.now().plus(length));
        if (!isWatching)
            cluster.watch(_ -> {
                if (!cuts.isEmpty()) time.after(Duration.ZERO, this::reportLinks);
            });
        isWatching = true;
        cuts.add(cut);
        if (cluster.running().runs(resource, host)
                && cluster.running().role(resource, host) != Role.PROMOTED)
            cluster.report(host, AgentAttributes.SCORE + resource, "1000");
        reportLinks();
        time.after(
                length,
                () -> {
                    cuts.remove(cut);
                    if (cuts.stream().noneMatch(it -> it.resource.equals(resource)))
                        writers.remove(resource);
                    reportLinks();
                    if (cluster.running().runs(resource, host))
                        cluster.report(host, AgentAttributes.SCORE + resource, CURRENT);
                });
    }

    /// Whether what is written on one of the hosts fails to reach the other.
    public boolean isCut(String resource, NodeName one, NodeName other) {
        return cuts.stream()
                .anyMatch(it ->
                        it.resource.equals(resource)
                                && (it.host.equals(one) || it.host.equals(other)));
    }

    /// Whether a VM on the host has written to the resource since its link was cut.
    public boolean isAhead(String resource, NodeName host) {
        return writers.getOrDefault(resource, Set.of()).contains(host);
    }

    private void reportLinks() {
        List<String> resources = cuts.stream().map(Cut::resource).distinct().toList();
        resources.forEach(this::noteWriters);
        for (SimulatedHost host : cluster.hosts()) {
            if (!host.isUp() || !CibValues.isOnline(cluster.document(), host.name())) continue;
            String value =
                    DrbdReport.format(
                            resources.stream()
                                    .flatMap(it -> report(it, host.name()).stream())
                                    .toList());
            if (!value.equals(
                    CibValues.transientAttribute(
                                    cluster.document(), host.name(), DrbdReport.ATTRIBUTE)
                            .orElse(""))) cluster.report(host.name(), DrbdReport.ATTRIBUTE, value);
        }
    }

    private void noteWriters(String resource) {
        for (NodeName host : cluster.running().hosts(resource))
            if (!isAhead(resource, host)
                    && cluster.running().role(resource, host) == Role.PROMOTED
                    && cluster.resources().vms().stream()
                            .anyMatch(it ->
                                    cluster.running().runs(it, host)
                                            && frozenWith(resource).contains(it)))
                writers.computeIfAbsent(resource, _ -> new HashSet<>()).add(host);
    }

    /// Returns empty for a host that reaches all copies.
    private Optional<DrbdReport> report(String resource, NodeName host) {
        List<NodeName> peers =
                cluster.running().hosts(resource).stream().filter(it -> !it.equals(host)).toList();
        List<String> lost =
                peers.stream()
                        .filter(it -> isCut(resource, host, it))
                        .map(NodeName::value)
                        .toList();
        boolean isAlone = lost.size() == peers.size();
        if (!isCut(resource, host, host)
                && (lost.isEmpty() || !cluster.running().runs(resource, host)))
            return Optional.empty();
        return Optional.of(
                new DrbdReport(
                        drbdName(resource),
                        DrbdReport.Disk.CURRENT,
                        isAlone ? DrbdReport.Link.CONNECTING : DrbdReport.Link.CONNECTED,
                        DrbdReport.Fencing.NONE,
                        /* minors= */ List.of(),
                        isAlone ? List.of() : lost,
                        isAhead(resource, host)));
    }

    private String drbdName(String resource) {
        return ResourceSettings.find(cluster.document(), resource).stream()
                .flatMap(Element::selfAndDescendants)
                .filter(it -> it.attribute("name", "").equals("drbd_resource"))
                .map(it -> it.attribute("value", ""))
                .findFirst()
                .orElse(resource);
    }

    /// Sets the promotion scores that LINBIT's agent has while the copy on this host is resynchronized, and afterwards.
    public void resync(String resource, NodeName target, Duration length) {
        String score = AgentAttributes.SCORE + resource;
        for (SimulatedHost host : cluster.hosts())
            if (cluster.running().runs(resource, host.name()) && !host.name().equals(target))
                cluster.report(host.name(), score, CURRENT);
        cluster.report(target, score, "10");
        time.after(
                length,
                () -> {
                    if (cluster.running().runs(resource, target))
                        cluster.report(target, score, CURRENT);
                });
    }
}
