package io.systole.hosts.cluster;

import io.systole.hosts.machine.Host;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Where each resource ran and when it ended, from the agents' log and the hosts' power cuts.
///
/// A stop on a host that the resource has left live is only a clean-up, and does not end it. Instances of clones come and go with
/// their hosts, so they only count for whether a host is in use.
final class History {

    /// A resource no longer runs on its host.
    record End(Instant at, String resource, String host, boolean hostLostPower) {}

    private record Instance(String resource, String host) {}

    private record PowerCut(Instant at, String host) {}

    private final Map<String, String> where = new TreeMap<>();
    private final Set<Instance> instances = new HashSet<>();
    private final List<End> ends = new ArrayList<>();

    static History of(List<Operation> operations, List<Host> hosts) {
        var history = new History();
        var cuts =
                new ArrayList<>(
                        hosts.stream()
                                .flatMap(host ->
                                        host.powerCuts().stream()
                                                .map(at -> new PowerCut(at, host.name())))
                                .sorted(Comparator.comparing(PowerCut::at))
                                .toList());
        for (Operation operation : operations) {
            while (!cuts.isEmpty() && cuts.getFirst().at().isBefore(operation.at())) {
                history.add(cuts.removeFirst());
            }
            history.add(operation);
        }
        cuts.forEach(history::add);
        return history;
    }

    /// The host of a resource; empty if it does not run.
    String where(String resource) {
        return where.getOrDefault(resource, "");
    }

    boolean isInUse(String host) {
        return where.containsValue(host)
                || instances.stream().anyMatch(instance -> instance.host().equals(host));
    }

    List<End> ends() {
        return ends;
    }

    private void add(Operation operation) {
        if (operation.isOfClone()) {
            var instance = new Instance(operation.resource(), operation.host());
            if (operation.done("start")) instances.add(instance);
            if (operation.done("stop")) instances.remove(instance);
        } else if (Stream.of("start", "migrate_from", "probe", "monitor")
                .anyMatch(operation::done)) {
            where.put(operation.resource(), operation.host());
        } else if (operation.done("stop") && where.remove(operation.resource(), operation.host())) {
            ends.add(new End(operation.at(), operation.resource(), operation.host(), false));
        }
    }

    private void add(PowerCut cut) {
        where.forEach((resource, host) -> {
            if (host.equals(cut.host())) ends.add(new End(cut.at(), resource, host, true));
        });
        instances.removeIf(instance -> instance.host().equals(cut.host()));
        where.values().removeIf(cut.host()::equals);
    }
}
