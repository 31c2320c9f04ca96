package io.systole.control.assessment.risk;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.status.HistoryEntry;
import io.systole.control.assessment.status.HostStatus;
import io.systole.control.assessment.status.PlacedResource;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.quorum.QuorumLoss;
import io.systole.control.cluster.quorum.Votes;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.simulator.audit.AuditFinding;
import io.systole.simulator.audit.EventImpact.Unpromoted;
import io.systole.simulator.audit.HostScenario;
import io.systole.simulator.audit.LossSimulation;
import io.systole.simulator.audit.LossSimulation.Reach;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Predicts the outcome of losing each host that is online: first by quorum and fencing, then by a [LossSimulation].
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
        return survived.stream().filter(it -> !Drain.isOn(cluster.document(), it)).toList();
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
        List<NodeName> voters = snapshot.clusterNodes();
        Votes assumed =
                Votes.oneEach(online.stream().filter(voters::contains).toList(), voters.size());
        Votes left = snapshot.votes().orElse(assumed).without(List.of(host));
        QuorumLoss then = snapshot.quorumLoss();
        // With Corosync's two_node, SBD resets the last host although that has the quorum. Assumed
        // votes don't show two_node: two hosts may have a quorum device instead.
        if (snapshot.votes().isPresent() && then.resetsDespiteQuorum(left)) return true;
        // A tie counts as unknown.
        return !left.isQuorum() && !left.isTie() && then != QuorumLoss.IGNORE;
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
        // Each further transition costs another plan, so only a small, idle cluster is simulated
        // until it is at rest.
        Reach reach =
                isSettled && running.size() * online.size() <= MAX_SIMULATED
                        ? Reach.UNTIL_AT_REST
                        : Reach.FIRST_TRANSITION;
        Schedule plan = beforeLoss(host, reach).scheduleWithout(host);
        List<String> promoted =
                cluster.observed().configured().promotable().isEmpty()
                        ? List.of()
                        : cluster.plan().promoted();
        var simulation = LossSimulation.of(host, plan, cluster.observed(), promoted, reach);
        var lost = new HashSet<>(simulation.down());
        // As a last resort, the scheduler starts a VM on an unfit host, which lacks its disk or
        // bridge. That start would fail, so the VM counts as lost.
        for (var outage : simulation.outages())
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
        // The loss might interrupt a migration. The scheduler then only probes the hosts, and no
        // plan shows whether the VMs would run afterwards.
        if (!down.isEmpty() && !isSettled && isAnyMigrating()) {
            untried.add(host);
            return;
        }
        if (!down.isEmpty())
            harms.add(new HostLoss.StayDown(host, down, simulation.displaced().containsAll(down)));
        if (!plan.overfills().isEmpty())
            harms.add(new HostLoss.LacksMemory(host, plan.overfills()));
        var unpromoted = simulation.unpromoted().stream().map(Unpromoted::resource).toList();
        if (!unpromoted.isEmpty()) harms.add(new HostLoss.NoPrimary(host, unpromoted));
        if (!isHarmful(host)) survived.add(host);
    }

    /// Returns the state from which the recovery is planned. A new DC rewrites all histories, so that some VMs can't move until
    /// they are probed. Where capacity counts, that changes who gets the room.
    private Snapshot beforeLoss(NodeName host, Reach reach) {
        Element document = snapshot.document();
        boolean matters =
                reach == Reach.UNTIL_AT_REST
                        && CibValues.dc(document).equals(Optional.of(host))
                        && snapshot.observe().countsCapacity();
        return matters
                ? snapshot.with(
                        TreeEdit.each(
                                document,
                                it -> it.is("lrm_rsc_op"),
                                it -> it.with("crm-debug-origin", HistoryEntry.REWRITTEN)))
                : snapshot;
    }

    /// Whether any VM is migrating. Between two steps of its migration a VM is shown as running, but its migration state
    /// still has a source and a target.
    private boolean isAnyMigrating() {
        return running.stream().anyMatch(it -> it.state() == PlacedResource.State.MIGRATING)
                || snapshot.observe().primitives().stream()
                        .anyMatch(it -> it.migration().route().isPresent());
    }
}
