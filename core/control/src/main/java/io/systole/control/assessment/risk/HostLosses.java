package io.systole.control.assessment.risk;

import io.systole.control.assessment.status.HostStatus;
import io.systole.control.assessment.status.PlacedResource;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.migration.AbortForecast;
import io.systole.model.NodeName;
import io.systole.scheduler.result.outage.InterruptionCause;
import io.systole.scheduler.result.outage.ResourceImpact.Outage;
import io.systole.simulator.audit.AuditFinding;
import io.systole.simulator.audit.EventImpact.Unpromoted;
import io.systole.simulator.audit.HostScenario;
import io.systole.simulator.forecast.Forecast;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Predicts the outcome of losing each host that is online: first by quorum and fencing, which take no plan, then by a [Forecast].
final class HostLosses {
    /// The budget for simulations, as hosts times resources. In a larger cluster, only the fullest hosts' losses are simulated.
    private static final int MAX_SIMULATED = 2000;

    /// The budget while the cluster has work under way. It is lower, because the state then changes all the time.
    private static final int MAX_SIMULATED_WHILE_BUSY = 500;

    private final AssessedCluster cluster;
    private final Snapshot snapshot;
    private final boolean isSettled;
    private final List<NodeName> online;
    private final List<PlacedResource> running;
    private final List<HostLoss> harms = new ArrayList<>();
    private final List<NodeName> untried = new ArrayList<>();
    private final List<NodeName> survived = new ArrayList<>();

    HostLosses(AssessedCluster cluster) {
        this.cluster = cluster;
        snapshot = cluster.snapshot();
        isSettled = cluster.view().isSettled();
        online = cluster.online();
        running = cluster.services().filter(it -> !it.hosts().isEmpty()).toList();
        if (!cluster.canRecover() || !cluster.hostsIn(HostStatus.State.SHUTTING_DOWN).isEmpty())
            return;
        int budget = isSettled ? MAX_SIMULATED : MAX_SIMULATED_WHILE_BUSY;
        Set<NodeName> simulated =
                online.stream()
                        .sorted(Comparator.comparingInt(host -> -resourcesOn(host).size()))
                        .limit(Math.max(1, budget / Math.max(1, running.size())))
                        .collect(Collectors.toCollection(HashSet::new));
        // An audit has tried all hosts, and shows which others are worth it.
        cluster.auditFindings()
                .filter(it ->
                        it.event() == HostScenario.LOST
                                && it.effect() != AuditFinding.Effect.RESTART)
                .forEach(it -> simulated.addAll(it.hosts()));
        online.forEach(host -> predict(host, simulated.contains(host)));
    }

    /// Returns the harms in the order of the hosts. One loss may do several.
    List<HostLoss> harms() {
        return harms;
    }

    /// Returns the hosts in service after whose loss all resources would be recovered.
    List<NodeName> survived() {
        return survived.stream().filter(it -> !snapshot.isDrained(it)).toList();
    }

    /// Returns the hosts without which the quorum holds, and that can be fenced, but whose loss was not simulated.
    List<NodeName> untried() {
        return untried;
    }

    List<NodeName> notSurvived() {
        return online.stream()
                .filter(it -> isHarmful(it) || !(survived.contains(it) || untried.contains(it)))
                .toList();
    }

    private boolean isHarmful(NodeName host) {
        return harms.stream().anyMatch(it -> it.host().equals(host));
    }

    private List<String> resourcesOn(NodeName host) {
        return running.stream()
                .filter(it -> it.hosts().contains(host))
                .map(PlacedResource::id)
                .toList();
    }

    private void predict(NodeName host, boolean isSimulated) {
        if (online.size() == 1 && !resourcesOn(host).isEmpty())
            harms.add(new HostLoss.StayDown(host, resourcesOn(host), /* givesWay= */ false));
        else if (losesQuorum(host)) harms.add(new HostLoss.NoQuorum(host, snapshot.quorumLoss()));
        else if (!cluster.observed().isFencingEnabled()
                || cluster.fencing().stream()
                        .noneMatch(it -> it.host().equals(host) && it.trouble().isPresent())) {
            if (!isSimulated || !cluster.observed().memory().counts()) compareSums(host);
            if (isSimulated) simulate(host);
            else untried.add(host);
        }
    }

    private boolean losesQuorum(NodeName host) {
        return snapshot.losesQuorumWith(
                snapshot.clusterNodes().stream()
                        .filter(it ->
                                !it.equals(host) && CibValues.isMember(snapshot.document(), it))
                        .toList());
    }

    /// Compares the memory of the host's VMs with what is free on all other hosts, unless declared capacities decide.
    private void compareSums(NodeName lost) {
        List<PlacedResource> vms = cluster.vms();
        if ((cluster.observed().countsCapacity() && !cluster.observed().memory().counts())
                || cluster.hosts().stream().anyMatch(it -> it.memory().isEmpty())
                || vms.stream().anyMatch(it -> it.memory().isEmpty())) return;
        var used = new HashMap<NodeName, Long>();
        for (PlacedResource vm : vms)
            vm.host().ifPresent(host -> used.merge(host, vm.memory().orElse(0), Long::sum));
        long free = 0;
        for (HostStatus it : cluster.hosts())
            if (!it.name().equals(lost)
                    && (it.state() == HostStatus.State.ACTIVE
                            || it.state() == HostStatus.State.REFILLING))
                free += Math.max(0, it.memory().orElse(0) - used.getOrDefault(it.name(), 0L));
        long wanted = used.getOrDefault(lost, 0L);
        if (wanted > free) harms.add(new HostLoss.Overfilled(lost, wanted, free));
    }

    private void simulate(NodeName host) {
        Forecast forecast = AbortForecast.withLost(snapshot, List.of(host));
        List<Outage> outages = forecast.impact().outages();
        var lost = new HashSet<String>();
        for (Outage it : outages) if (it.to().isEmpty()) lost.add(it.resource());
        // As a last resort, the scheduler starts a VM on an unfit host, which lacks its disk or
        // bridge. That start would fail, so the VM counts as lost.
        for (var outage : outages)
            if (outage
                    .to()
                    .map(cluster.observed().unfitTargets(outage.resource())::get)
                    .orElse(List.of())
                    .stream()
                    .anyMatch(it -> !it.defect().endsWithBoot() && !it.defect().isSuspicion()))
                lost.add(outage.resource());
        lost.remove(host.value()); // The connection to a remote node.
        List<String> down =
                running.stream().map(PlacedResource::id).filter(lost::contains).toList();
        if (!down.isEmpty())
            harms.add(new HostLoss.StayDown(host, down, displaced(outages).containsAll(down)));
        if (!forecast.overfills().isEmpty())
            harms.add(new HostLoss.LacksMemory(host, forecast.overfills()));
        List<String> promoted =
                cluster.observed().configured().promotable().isEmpty()
                        ? List.of()
                        : cluster.plan().promoted();
        var unpromoted =
                Unpromoted.among(promoted, forecast).stream().map(Unpromoted::resource).toList();
        if (!unpromoted.isEmpty()) harms.add(new HostLoss.NoPrimary(host, unpromoted));
        if (!isHarmful(host))
            (forecast.rest() instanceof Forecast.Rest.Reached ? survived : untried).add(host);
    }

    /// Returns the resources that are stopped to make way for more important ones, and the resources that stop with them.
    private static List<String> displaced(List<Outage> outages) {
        var roots =
                outages.stream()
                        .filter(it -> it.kind() == InterruptionCause.DISPLACED)
                        .map(Outage::resource)
                        .toList();
        return outages.stream()
                .filter(it -> roots.contains(it.root().resource()))
                .map(Outage::resource)
                .toList();
    }
}
