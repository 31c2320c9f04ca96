package io.systole.scheduler.facts.migrationhistory;

import io.systole.cib.status.HostFact;
import io.systole.cib.status.HostFact.DomainState;
import io.systole.cib.status.OperationHistories;
import io.systole.model.Behavior;
import io.systole.scheduler.facts.inventory.InventoryBuilder;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The states of domains that the hosts have reported ([HostFact.Domain]). Use it only after the nodes' attributes have been
/// read.
public final class DomainReports {
    private final InventoryBuilder inventory;
    private final OperationHistories histories;

    /// The reports by VM and host, read on first use.
    private @Nullable Map<String, Map<Node, HostFact.Domain>> reports;

    public DomainReports(InventoryBuilder inventory, OperationHistories histories) {
        this.inventory = inventory;
        this.histories = histories;
    }

    /// Whether hosts report on this resource, and the policy follows them.
    private boolean cover(Primitive vm) {
        return inventory.policy().has(Behavior.ASK_THE_HYPERVISORS)
                && vm.isUnique()
                && !vm.isRemoved()
                && vm.agent().isLibvirtOrXen();
    }

    /// Whether the resource is a VM of which a probe may have found a paused copy, or about which a host reports.
    public boolean areNeededFor(Primitive vm) {
        return vm.isMigratable()
                && (histories.wasFoundByProbe(vm.id()) || !about(vm).isEmpty())
                && cover(vm);
    }

    /// Returns the state that the host has seen after all recorded operations of the VM.
    public Optional<DomainState> current(Primitive vm, Node host) {
        return Optional.ofNullable(about(vm).get(host))
                .filter(it -> it.isCurrent(histories))
                .map(HostFact.Domain::state);
    }

    /// Whether this is the host's latest report, which may be outdated. It can justify waiting, but never a new stop.
    boolean wasLast(Primitive vm, Node host, DomainState state) {
        return Optional.ofNullable(about(vm).get(host))
                .filter(it -> it.state() == state)
                .isPresent();
    }

    private Map<Node, HostFact.Domain> about(Primitive vm) {
        if (reports == null) reports = read();
        return reports.isEmpty() || !cover(vm) ? Map.of() : reports.getOrDefault(vm.id(), Map.of());
    }

    private Map<String, Map<Node, HostFact.Domain>> read() {
        var all = new HashMap<String, Map<Node, HostFact.Domain>>();
        for (Node host : inventory.nodes())
            if (host.isClusterNode())
                for (HostFact fact :
                        host.attribute(HostFact.ATTRIBUTE).map(HostFact::parse).orElse(List.of()))
                    if (fact instanceof HostFact.Domain it)
                        all.computeIfAbsent(it.resource(), _ -> new LinkedHashMap<>())
                                .put(host, it);
        return all;
    }
}
