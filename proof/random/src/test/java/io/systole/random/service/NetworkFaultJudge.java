package io.systole.random.service;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.status.CutOffNote;
import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.HostFact;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import io.systole.simulated.SimulatedNetwork.Port;
import io.systole.transition.Step;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Judges a [ServiceWalk] while ports of the guests' switch fail.
final class NetworkFaultJudge {
    /// A drain's own migration, one to a second target, and the way back.
    private static final int MOST_MIGRATIONS = 3;

    private final SimulatedCluster cluster;
    private final List<String> vms;
    private final Map<String, Integer> counts;
    private final Map<String, Integer> allowed = new HashMap<>();
    private final Set<String> migrating = new HashSet<>();
    private final Map<NodeName, Instant> onlineSince = new HashMap<>();
    private Instant changedAt = Instant.EPOCH;

    NetworkFaultJudge(SimulatedCluster cluster, List<String> vms, Map<String, Integer> counts) {
        this.cluster = cluster;
        this.vms = vms;
        this.counts = counts;
        eventHappens();
    }

    private int migrations(String vm) {
        return cluster.running().counters(vm, cluster.now()).migrations();
    }

    void eventHappens() {
        vms.forEach(it ->
                allowed.put(
                        it,
                        migrations(it)
                                + MOST_MIGRATIONS
                                + (cluster.migrations().containsKey(it) ? 1 : 0)));
    }

    /// The hosts need some time to learn of it.
    void networkChanges(Instant until) {
        if (until.isAfter(changedAt)) changedAt = until;
    }

    /// Call this for each new CIB.
    Optional<String> finding() {
        for (String vm : vms)
            if (migrations(vm) > allowed.getOrDefault(vm, 0))
                return Optional.of("it circles: " + vm);
        return knowingCutOff().or(this::delayedStart);
    }

    private Optional<String> knowingCutOff() {
        for (SimulatedHost it : cluster.hosts())
            if (!CibValues.isOnline(cluster.document(), it.name()))
                onlineSince.put(it.name(), Instant.MAX);
            else onlineSince.replace(it.name(), Instant.MAX, cluster.now());
        migrating.retainAll(cluster.migrations().keySet());
        for (SimulatedHost source : cluster.hosts())
            for (SimulatedHost.Call it : source.calls()) {
                if (!it.call().is(Task.MIGRATE_TO)
                        || !migrating.add(it.call().resource())
                        || it.began().isBefore(changedAt.plusSeconds(20))) continue;
                // A host that has just joined needs one test, and the other's confirmation.
                if (onlineSince
                        .getOrDefault(it.call().partner().orElseThrow(), Instant.MIN)
                        .isAfter(it.began().minusSeconds(6))) continue;
                counts.merge("migrations beside a failed port", 1, Integer::sum);
                Port target = cluster.network().port(it.call().partner().orElseThrow());
                if (cluster.network().port(source.name()) == Port.UP
                        && (target == Port.NO_CARRIER || target == Port.SILENT))
                    return Optional.of(
                            "it migrates to a host without the network: " + it.call().resource());
            }
        return Optional.empty();
    }

    /// Compares the plan with that of a cluster which suspects nothing.
    private Optional<String> delayedStart() {
        if (vms.stream().allMatch(it -> cluster.running().host(it).isPresent()))
            return Optional.empty();
        Element unsuspecting =
                TreeEdit.each(
                        cluster.document(),
                        it -> it.is("nvpair"),
                        it ->
                                switch (it.attribute("name", "")) {
                                    case CutOffNote.ATTRIBUTE,
                                            CutOffNote.NETWORK_LOST,
                                            FailedCheck.ATTRIBUTE ->
                                            it.with("name", "unused");
                                    case HostFact.ATTRIBUTE ->
                                            it.with(
                                                    "value",
                                                    HostFact.format(
                                                            HostFact.parse(
                                                                            it.attribute(
                                                                                    "value", ""))
                                                                    .stream()
                                                                    .filter(fact ->
                                                                            !(fact
                                                                                    instanceof
                                                                                    HostFact.Unfit))
                                                                    .toList()));
                                    default -> it;
                                });
        counts.merge("recovery plans beside a failed port", 1, Integer::sum);
        List<String> planned = recoveries(cluster.document());
        return recoveries(unsuspecting).stream()
                .filter(it -> !planned.contains(it))
                .findFirst()
                .map("a suspicion delays the start of "::concat);
    }

    private List<String> recoveries(Element document) {
        return new Snapshot(document, cluster.now(), _ -> Policy.CONTINUITY)
                .schedule().graph().steps().stream()
                        .filter(it ->
                                it.kind() == Step.Kind.RESOURCE
                                        && it.operation().equals(Task.START))
                        .flatMap(it -> it.resource().stream())
                        .map(Step.ResourceName::id)
                        .filter(vms::contains)
                        .toList();
    }
}
