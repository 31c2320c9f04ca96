package io.systole.scheduler.status;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HostFact;
import io.systole.cib.status.IncompatibleHosts;
import io.systole.model.Task;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.situation.OperationHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds the hosts that can't continue a running guest: its [IncompatibleHosts], or just after its boot all hosts that may be among them.
final class Incompatibilities {
    private final SituationBuilder builder;
    private final List<Node> lackingHosts = new ArrayList<>();
    private final Set<Primitive> justBooted = new HashSet<>();

    Incompatibilities(SituationBuilder builder) {
        this.builder = builder;
    }

    /// Call this after the histories have been read.
    void read() {
        var inventory = builder.inventoryBuilder;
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

    /// Returns none for a VM that will boot anew.
    Map<Node, HostFact.Unfit> of(Primitive vm) {
        Optional<String> noted = vm.meta(IncompatibleHosts.ATTRIBUTE);
        var activity = builder.of(vm);
        if ((noted.isEmpty() && !justBooted.contains(vm))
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
        activity.active.forEach(defects::remove);
        return Collections.unmodifiableMap(defects);
    }
}
