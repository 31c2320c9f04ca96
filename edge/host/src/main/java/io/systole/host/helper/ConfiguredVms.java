package io.systole.host.helper;

import io.systole.cib.document.Element;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.control.guest.migration.Hypervisor.Guest;
import io.systole.control.guest.migration.PrecheckPolicy;
import io.systole.control.guest.vm.StorageResources;
import io.systole.model.AgentName;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.placement.observe.Observation;
import io.systole.scheduler.placement.observe.PrimitiveState;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The cluster's VMs, hosts and storage resources, as the root helper sees them. The helper reads the CIB itself, so that its
/// caller can't name other files or hosts.
final class ConfiguredVms {
    final NodeName host;
    final List<NodeName> hosts;
    final StorageResources storage;
    private final Map<String, Guest> vms = new LinkedHashMap<>();
    private final List<Guest> clones = new ArrayList<>();
    private final Element document;
    private final Observation observed;

    ConfiguredVms(Element document, NodeName host, Instant now) {
        var cluster = new Snapshot(document, now, _ -> Policy.PACEMAKER);
        this.document = document;
        this.host = host;
        this.hosts = cluster.hosts();
        this.storage = new StorageResources(cluster, host);
        this.observed = cluster.observe();
        PrecheckPolicy.defined(cluster, host).forEach(it -> vms.put(it.resource(), it));
        for (PrimitiveState it : observed.primitives())
            if (!vms.containsKey(it.id())
                    && observed.agent(it.id()).filter(AgentName::isLibvirtOrXen).isPresent())
                clones.add(new Guest(it.id(), observed.parameters(it.id(), host)));
    }

    /// Returns each resource that may have a guest, whether or not Systole can check it.
    List<Guest> withClones() {
        return Stream.concat(vms.values().stream(), clones.stream()).toList();
    }

    /// Returns empty unless the resource is a VM whose definition has an absolute path.
    Optional<Guest> find(String resource) {
        return Optional.ofNullable(vms.get(resource)).filter(it -> file(it).startsWith("/"));
    }

    /// Returns the VMs of these names, without those that [#find(String)] does not find.
    List<Guest> find(Collection<String> resources) {
        return resources.stream().flatMap(it -> find(it).stream()).toList();
    }

    /// Returns the VMs whose definitions have absolute paths.
    List<Guest> all() {
        return find(vms.keySet());
    }

    Guest vm(String resource) throws IOException {
        return find(resource)
                .orElseThrow(() -> new IOException(resource + " is not a VM of this cluster"));
    }

    Optional<CheckSettings> check(String vm) {
        return CheckSettings.of(document, vm);
    }

    static String file(Guest vm) {
        return vm.definition().orElse("");
    }

    List<NodeName> nodes(List<String> names) throws IOException {
        var nodes = new ArrayList<NodeName>();
        for (String name : names) nodes.add(node(name));
        return nodes;
    }

    /// Returns the cluster's host of this name. The name must be a plain host name, because it becomes an argument of
    /// commands.
    private NodeName node(String name) throws IOException {
        return hosts.stream()
                .filter(it -> it.isSame(name) && name.matches("\\w[\\w.-]*"))
                .findFirst()
                .orElseThrow(() -> new IOException(name + " is not a node of this cluster"));
    }

    /// Returns whether the cluster starts this storage resource before the VM, on the same host.
    boolean needs(String vm, String resource) {
        return !observed.lacksTie(vm, resource);
    }
}
