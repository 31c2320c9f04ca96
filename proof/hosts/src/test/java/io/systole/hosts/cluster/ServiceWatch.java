package io.systole.hosts.cluster;

import static java.util.stream.Collectors.joining;

import io.systole.hosts.cluster.History.End;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/// Observes the resources from outside the cluster, from its creation on.
///
/// Its sources are the agents' log, the guests' serial ports, and the hosts' power cuts.
public final class ServiceWatch {
    /// Operations that failed, decisions to fence a host, and requests to do so.
    private static final String FENCING = "error: Result of|Actions: Fence|wants to fence";

    private final Cluster cluster;
    private final Instant began = Instant.now();
    private final Map<String, Guest> before;

    ServiceWatch(Cluster cluster) {
        this.cluster = cluster;
        this.before = Guest.readAll(cluster.shared());
    }

    /// Interruptions of resources whose host was up, each as a sentence. There should be none.
    public List<String> interruptions() {
        return interruptions(_ -> true);
    }

    /// The same for guests alone, where other resources have to be restarted to move.
    public List<String> interruptionsOfGuests() {
        return interruptions(Guest.readAll(cluster.shared())::containsKey);
    }

    /// Each time that the storage was told to stop while a guest ran from it, as a sentence.
    public List<String> storageTaken() {
        var found = new ArrayList<String>();
        for (String line : cluster.lines("storage-taken.log")) {
            String[] words = line.split(" ", 3);
            Instant at = Instant.ofEpochMilli(Long.parseLong(words[0]));
            if (at.isAfter(began))
                found.add(
                        "the storage was stopped under %s on %s at %s"
                                .formatted(words[2], words[1], at));
        }
        return found;
    }

    private List<String> interruptions(Predicate<String> resources) {
        var found = new ArrayList<>(storageTaken());
        var ends = new TreeMap<String, Integer>();
        for (End end : ends()) {
            ends.merge(end.resource(), 1, Integer::sum);
            if (!end.hostLostPower() && resources.test(end.resource())) {
                found.add(
                        "%s was stopped on %s at %s"
                                .formatted(end.resource(), end.host(), end.at()));
            }
        }
        Guest.readAll(cluster.shared())
                .forEach((name, now) -> {
                    Guest then = before.getOrDefault(name, now);
                    if (now.boots() - then.boots() > ends.getOrDefault(name, 0)) {
                        found.add(
                                "%s rebooted although its agent had not stopped it"
                                        .formatted(name));
                    }
                    if (now.lostTicks() > then.lostTicks()) {
                        found.add(
                                "%s lost %d ticks"
                                        .formatted(name, now.lostTicks() - then.lostTicks()));
                    }
                });
        return found;
    }

    /// The hosts that were fenced, each with the lines of all hosts' logs that say why.
    public List<String> fencings() {
        return cluster.power().fencings().stream()
                .filter(fencing -> fencing.at().isAfter(began))
                .map(fencing ->
                        "%s was fenced at %s:\n%s"
                                .formatted(fencing.host(), fencing.at(), reasons(fencing.at())))
                .toList();
    }

    private String reasons(Instant fenced) {
        return cluster.logged(FENCING).stream()
                .filter(line -> line.at().isAfter(began) && line.at().isBefore(fenced))
                .sorted(Comparator.comparing(LogLine::at))
                .map(LogLine::text)
                .collect(joining("\n"));
    }

    /// Resources that ended because their host lost power.
    public List<String> lostWithTheirHost() {
        return ends().stream().filter(End::hostLostPower).map(End::resource).toList();
    }

    /// The operations of this kind that have ended since the watch began.
    public List<Operation> operations(String action, String resource) {
        return cluster.operations().stream()
                .filter(operation -> operation.at().isAfter(began))
                .filter(operation -> operation.is(action, resource) && operation.hasEnded())
                .toList();
    }

    /// Whether the last such operation since the watch began is still running.
    public boolean isUnderWay(String action, String resource) {
        return cluster.operations().stream()
                .filter(operation -> operation.at().isAfter(began))
                .filter(operation ->
                        operation.action().equals(action) && operation.resource().equals(resource))
                .reduce((_, last) -> last)
                .filter(last -> !last.hasEnded())
                .isPresent();
    }

    private List<End> ends() {
        return cluster.history().ends().stream().filter(end -> end.at().isAfter(began)).toList();
    }
}
