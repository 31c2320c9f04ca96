package io.systole.random.simulation;

import io.systole.cib.document.Element;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The declared `memory` of hosts and resources, and how much of it is really in use. It is read without the product's help.
final class DeclaredRoom {
    private final SimulatedCluster cluster;
    private final Layout layout;
    private final Map<String, Integer> amounts = new HashMap<>();
    private final boolean isInForce;

    DeclaredRoom(SimulatedCluster cluster, Layout layout, Element configuration) {
        this.cluster = cluster;
        this.layout = layout;
        isInForce = TrueStorage.has(configuration, "placement-strategy");
        for (Element owner : configuration.selfAndDescendants().toList())
            owner.children("utilization")
                    .flatMap(it -> it.children().stream())
                    .forEach(it ->
                            amounts.put(
                                    owner.attribute("uname", owner.id()),
                                    Integer.valueOf(it.attribute("value", "0"))));
    }

    boolean isInForce() {
        return isInForce;
    }

    int of(String name) {
        return isInForce ? amounts.getOrDefault(name, 0) : 0;
    }

    /// Returns the share of all capacity that the resources need, with an instance of each clone on every host.
    double load() {
        double capacity = cluster.hosts().stream().mapToInt(it -> of(it.name().value())).sum();
        return amounts.keySet().stream()
                        .filter(it ->
                                cluster.hosts().stream().noneMatch(host -> host.name().isSame(it)))
                        .mapToInt(it ->
                                of(it)
                                        * (layout.singles().contains(it)
                                                ? 1
                                                : cluster.hosts().size()))
                        .sum()
                / capacity;
    }

    /// Whether the resource fits beside what runs on the host, or is being started there or migrated to it.
    boolean fits(String resource, NodeName host) {
        return fitsBeside(Set.of(), resource, host);
    }

    /// Whether it still fits if all that is down gets its room there first.
    boolean surelyFits(String resource, NodeName host) {
        var down = new HashSet<>(layout.singles());
        down.removeIf(it -> !cluster.running().hosts(it).isEmpty());
        return fitsBeside(down, resource, host);
    }

    private boolean fitsBeside(Set<String> others, String resource, NodeName host) {
        if (of(resource) == 0) return true;
        var there = new HashSet<>(others);
        there.add(resource);
        there.addAll(cluster.running().on(host));
        for (SimulatedHost any : cluster.hosts())
            for (SimulatedHost.Call it : any.calls())
                if (it.call().is(Task.MIGRATE_TO)
                        ? it.call().partner().equals(Optional.of(host))
                        : it.call().is(Task.START) && any.name().equals(host))
                    there.add(it.call().resource());
        return there.stream().mapToInt(this::of).sum() <= of(host.value());
    }
}
