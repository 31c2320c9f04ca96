package io.systole.simulated;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.cib.status.DrbdReport;
import io.systole.cib.xml.CibReader;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.DependencyGraph;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.storage.StorageUse;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Injects the faults of storage into the simulated cluster: a mount that hangs, and a copy of DRBD that is behind or disconnected.
public final class SimulatedStorage {
    /// The score that LINBIT's agent gives to current data.
    static final String CURRENT = "10000";

    /// @param users the resources whose agents hang with the storage
    private record Outage(
            String storage, List<String> users, List<NodeName> hosts, Instant until) {}

    private record Cut(String resource, NodeName host, Instant until) {}

    private final List<Cut> cuts = new ArrayList<>();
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

    /// Returns the storage, and the resources that are directly tied to it.
    public List<String> frozenWith(String storage) {
        Cib cib = CibReader.fromTree(cluster.document());
        var graph = new DependencyGraph(cib);
        List<StorageUse> uses = Scheduler.observe(cib, time.now()).storageUses();
        return cluster.resources().all().stream()
                .filter(it ->
                        it.equals(storage)
                                || uses.stream()
                                        .anyMatch(use ->
                                                !use.isPresumed()
                                                        && use.user().equals(it)
                                                        && graph.overlap(use.storage(), storage))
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

    private void reportLinks() {
        for (SimulatedHost host : cluster.hosts()) {
            if (!host.isUp() || !CibValues.isOnline(cluster.document(), host.name())) continue;
            String value =
                    DrbdReport.format(
                            cuts.stream()
                                    .filter(it -> it.host.equals(host.name()))
                                    .map(it ->
                                            new DrbdReport(
                                                    drbdName(it.resource),
                                                    DrbdReport.Disk.CURRENT,
                                                    DrbdReport.Link.CONNECTING,
                                                    DrbdReport.Fencing.NONE,
                                                    List.of(),
                                                    List.of()))
                                    .distinct()
                                    .toList());
            if (!value.equals(
                    CibValues.transientAttribute(
                                    cluster.document(), host.name(), DrbdReport.ATTRIBUTE)
                            .orElse(""))) cluster.report(host.name(), DrbdReport.ATTRIBUTE, value);
        }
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
