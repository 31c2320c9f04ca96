package io.systole.scheduler.placement.observe;

import io.systole.cib.config.ResourceTree;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.ChangeMonitor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Lists the configured primitives for commands and diagnostics, with their options as the scheduler resolves them. Lists are in
/// CIB order.
public final class ConfiguredResources {
    private final Inventory inventory;
    private final ResourceTree tree;

    /// The primitives by configured id. A cloned primitive is represented by its first instance.
    private final Map<String, Primitive> primitives = new HashMap<>();

    private final Set<String> single;

    ConfiguredResources(Inventory inventory) {
        this.inventory = inventory;
        tree = inventory.cib().resources();
        single = tree.unclonedPrimitives();
        for (Primitive it : inventory.primitives()) primitives.putIfAbsent(it.baseId(), it);
    }

    /// Returns the primitives that are not cloned, without fence devices.
    public Set<String> single() {
        return single;
    }

    /// Returns the VMs among [#single]. If none is a VM, returns all of [#single], which commands then treat as the
    /// cluster's VMs.
    public List<String> vms() {
        List<String> vms = single().stream().filter(this::isVm).toList();
        return vms.isEmpty() ? List.copyOf(single()) : vms;
    }

    /// Returns the primitives of [#single], then the cloned ones.
    public List<String> all() {
        return Stream.concat(single().stream(), tree.primitives(tree::isCloned).stream()).toList();
    }

    public Set<String> promotable() {
        return tree.primitives(
                id -> primitive(id).filter(it -> it.options().promotable()).isPresent());
    }

    public boolean isVm(String name) {
        return primitive(name).filter(Primitive::isVm).isPresent();
    }

    /// Returns the capacity that a primitive needs, as written.
    public Map<String, String> utilization(String name) {
        return primitive(name).map(Primitive::utilization).orElse(Map.of());
    }

    /// Returns the parameters of a primitive's agent, without those that depend on the node.
    public Map<String, String> parameters(String name) {
        return primitive(name)
                .map(it -> inventory.parameters(it, Optional.empty()))
                .orElse(Map.of());
    }

    /// Whether the primitive has `on-change=keep`.
    public boolean keepsRunningAfterChange(String name) {
        return primitive(name).filter(ChangeMonitor::isWantedFor).isPresent();
    }

    public boolean hasFenceDevice() {
        return !tree.primitives(tree::isFenceDevice).isEmpty();
    }

    private Optional<Primitive> primitive(String name) {
        return tree.find(name).map(it -> primitives.get(it.id()));
    }
}
