package io.systole.random.definition;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.DefinitionNotes;
import io.systole.control.guest.definition.DefinitionCopy;
import io.systole.control.guest.replication.DefinitionHelper;
import io.systole.model.NodeName;
import io.systole.simulated.ActualResources;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import io.systole.simulated.SimulatedTime;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Simulates managed definitions: a [SimulatedGuest] for each VM, and a [DefinitionHost] for each host. The hosts poll each second,
/// so such a cluster always has a next event.
public final class SimulatedDefinitions implements ActualResources.Listener {
    /// A copy of a definition, and when the agent has read it.
    private record Read(DefinitionCopy copy, Instant at) {}

    private final SimulatedCluster cluster;
    private final Map<String, SimulatedGuest> guests = new LinkedHashMap<>();
    private final Map<NodeName, DefinitionHost> hosts = new LinkedHashMap<>();

    /// What each starting VM has read. The guest boots from this copy, even if the file changes during the start.
    private final Map<String, Read> readAtStart = new HashMap<>();

    private UnaryOperator<DefinitionHelper> alteration = it -> it;

    /// Call this before any VM has started.
    public SimulatedDefinitions(SimulatedCluster cluster) {
        SimulatedTime time = cluster.time();
        cluster.running().listen(this);
        this.cluster = cluster;
        var threads = new SimulatedThreads(time);
        for (SimulatedHost it : cluster.hosts()) {
            var host = new DefinitionHost(cluster, this, time, threads, it.name());
            // The daemons start at different times, so that they don't poll in step.
            time.after(Duration.ofMillis(290L * hosts.size()), host::keepDaemonRunning);
            hosts.put(it.name(), host);
        }
        for (String vm : cluster.resources().vms()) {
            var guest = new SimulatedGuest(vm);
            guests.put(vm, guest);
            var first = DefinitionCopy.next(guest.definition(), /* known= */ Stream.empty());
            hosts.values().forEach(it -> it.copies().put(vm, first));
            Element document = cluster.document();
            cluster.change(
                    document,
                    DefinitionNotes.NONE
                            .withVersion(first.version().orElseThrow(), /* lacking= */ List.of())
                            .in(document, vm));
        }
    }

    /// Turns the running guest of a removed VM into one that Systole has never seen: only its host's libvirt defines it.
    public void handToLibvirt(String vm, NodeName host) {
        hosts.values().forEach(it -> it.copies().forget(vm));
        guest(vm).forgetSavedState();
        host(host).libvirt().define(vm);
    }

    public SimulatedGuest guest(String vm) {
        return Objects.requireNonNull(guests.get(vm), vm);
    }

    public DefinitionHost host(NodeName name) {
        return Objects.requireNonNull(hosts.get(name), name.value());
    }

    /// Wraps the helper of each daemon that starts from now on, to plant a defect.
    public void alterHelpers(UnaryOperator<DefinitionHelper> wrapper) {
        alteration = wrapper;
    }

    DefinitionHelper altered(DefinitionHelper helper) {
        return alteration.apply(helper);
    }

    @Override
    public void starting(String resource, NodeName host) {
        readAtStart.remove(resource);
        host(host)
                .copies()
                .of(resource)
                .ifPresent(it -> readAtStart.put(resource, new Read(it, cluster.now())));
    }

    @Override
    public void started(String resource, NodeName host) {
        if (!readAtStart.containsKey(resource)) starting(resource, host);
        Read read = readAtStart.remove(resource);
        if (read != null)
            guest(resource).boot(host, SimulatedGuest.parse(read.copy.text()), read.at);
    }

    /// libvirt's hook saves the state.
    @Override
    public void released(String resource) {
        if (guests.containsKey(resource)) guest(resource).release();
    }
}
