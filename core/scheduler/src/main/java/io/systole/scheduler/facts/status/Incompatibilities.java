package io.systole.scheduler.facts.status;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HostFact;
import io.systole.cib.status.IncompatibleHosts;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.OperationHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds the hosts that can't continue a running guest: its [IncompatibleHosts], and those that are yet to be compared with it, because the
/// guest has just booted or the host has just joined.
final class Incompatibilities {
    private final SituationBuilder builder;
    private final List<Node> lackingHosts = new ArrayList<>();
    private final Set<Primitive> justBooted = new HashSet<>();

    /// The hosts that have just joined, with the end of their comparison.
    private final Map<Node, Instant> justJoined = new LinkedHashMap<>();

    Incompatibilities(SituationBuilder builder) {
        this.builder = builder;
    }

    /// Call this after the histories have been read.
    void read() {
        var inventory = builder.inventoryBuilder;
        if (inventory.nodes().stream().anyMatch(it -> platform(it).isPresent()))
            inventory.nodes().forEach(this::readJoin);
        for (Node host : inventory.nodes())
            if (host.attribute(IncompatibleHosts.SAVED_PLATFORM).isPresent())
                lackingHosts.add(host);
        if (lackingHosts.isEmpty()) return;
        for (Node host : inventory.nodes())
            for (OperationHistory history : builder.of(host).histories)
                for (HistoryEntry entry : history.entries()) {
                    if (!entry.is(Task.START)
                            || !entry.succeeded()
                            || !history.resource().isMigratable()) continue;
                    Instant booted = Instant.ofEpochSecond(entry.end());
                    if (Duration.between(booted, inventory.now())
                                    .abs()
                                    .compareTo(IncompatibleHosts.COMPARISON)
                            >= 0) continue;
                    justBooted.add(history.resource());
                    inventory.changes().at(booted.plus(IncompatibleHosts.COMPARISON));
                }
    }

    /// A host has joined when its oldest result was recorded. Without any, its probes are yet to come.
    private void readJoin(Node host) {
        var inventory = builder.inventoryBuilder;
        if (!host.isClusterNode()
                || !builder.of(host).isClean()
                || !inventory.options().startupProbes()) return;
        Instant joined =
                builder.of(host).histories.stream()
                        .flatMap(it -> it.entries().stream())
                        .map(HistoryEntry::began)
                        .min(Comparator.naturalOrder())
                        .orElse(inventory.now());
        if (Duration.between(joined, inventory.now()).abs().compareTo(IncompatibleHosts.COMPARISON)
                < 0) justJoined.put(host, joined.plus(IncompatibleHosts.COMPARISON));
    }

    private static Optional<String> platform(Node host) {
        return host.attribute(IncompatibleHosts.PLATFORM);
    }

    /// Returns none for a VM that will boot anew.
    Map<Node, HostFact.Unfit> of(Primitive vm) {
        Optional<String> noted = vm.meta(IncompatibleHosts.ATTRIBUTE);
        var activity = builder.of(vm);
        if ((noted.isEmpty() && !justBooted.contains(vm) && justJoined.isEmpty())
                || !vm.isMigratable()
                || activity.failed
                || activity.active.stream()
                        .map(builder::of)
                        .noneMatch(it -> it.isClean() || it.isBeingEvacuated())) return Map.of();
        var defects = new LinkedHashMap<Node, HostFact.Unfit>();
        IncompatibleHosts.parse(vm.id(), noted.orElse(""))
                .defects()
                .forEach((name, defect) ->
                        builder.inventoryBuilder
                                .node(name.value())
                                .ifPresent(it -> defects.put(it, defect)));
        if (justBooted.contains(vm))
            lackingHosts.forEach(it ->
                    defects.putIfAbsent(
                            it, new HostFact.Unfit(vm.id(), HostFact.Defect.NOT_COMPARED, "")));
        Optional<String> own = activity.active.stream().findFirst().flatMap(it -> platform(it));
        justJoined.forEach((host, end) -> {
            if (own.isEmpty() || own.equals(platform(host))) return;
            defects.putIfAbsent(
                    host, new HostFact.Unfit(vm.id(), HostFact.Defect.NOT_COMPARED, ""));
            builder.inventoryBuilder.changes().at(end);
        });
        activity.active.forEach(defects::remove);
        return Collections.unmodifiableMap(defects);
    }
}
