package io.systole.control.status;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.cib.status.HistoryEntry;
import io.systole.control.edit.CibValues;
import io.systole.control.quorum.QuorumLoss;
import io.systole.control.quorum.Votes;
import io.systole.control.view.ClusterView;
import io.systole.control.view.FenceDevices;
import io.systole.control.view.Snapshot;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.simulator.audit.EventImpact.Unpromoted;
import io.systole.simulator.audit.LossSimulation;
import io.systole.simulator.audit.LossSimulation.Reach;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/// Predicts the outcome of losing each host that is online: first by quorum, fencing and memory, then by a [LossSimulation].
final class HostLosses {
    /// The budget for simulations, as hosts times resources. In a larger cluster, only the fullest hosts' losses are simulated.
    private static final int MAX_SIMULATED = 2000;

    /// The budget while the cluster has work under way. It is lower, because the state then changes all the time.
    private static final int MAX_SIMULATED_WHILE_BUSY = 500;

    private final Snapshot snapshot;
    private final boolean isSettled;

    private final List<NodeName> online;
    private final List<PlacedResource> running;
    private final List<HostFencing> fencing;
    private final List<MemoryShortage> shortages;
    private final Votes votes;

    /// The resources that are promoted before the loss.
    private final List<String> promoted;

    /// @param resources the resources that must survive the loss of a host
    HostLosses(
            ClusterView view,
            List<HostFencing> fencing,
            List<HostStatus> hosts,
            List<PlacedResource> resources) {
        this.snapshot = view.snapshot();
        this.isSettled = view.isSettled();

        this.fencing = fencing;
        online =
                snapshot.hosts().stream()
                        .filter(host -> CibValues.isOnline(snapshot.document(), host))
                        .toList();
        boolean isPromotable = !snapshot.observe().configured().promotable().isEmpty();
        running = resources.stream().filter(it -> !it.hosts().isEmpty()).toList();
        shortages =
                MemoryShortage.of(
                        snapshot, hosts, resources.stream().filter(PlacedResource::isVm).toList());
        votes =
                snapshot.votes()
                        .orElseGet(() ->
                                Votes.oneEach(
                                        online.stream()
                                                .filter(snapshot.clusterNodes()::contains)
                                                .toList(),
                                        snapshot.clusterNodes().size()));
        promoted = isPromotable ? snapshot.schedule().explanation().promoted() : List.of();
    }

    /// Returns the outcomes in the order of the hosts.
    List<HostLoss> all() {
        int maxHosts =
                (isSettled ? MAX_SIMULATED : MAX_SIMULATED_WHILE_BUSY)
                        / Math.max(1, running.size());
        List<NodeName> simulated =
                online.stream()
                        .sorted(Comparator.comparingInt(host -> -resourcesOn(host).size()))
                        .limit(Math.max(1, maxHosts))
                        .toList();
        return online.stream()
                .map(host ->
                        withoutSimulation(host)
                                .orElseGet(() ->
                                        simulated.contains(host)
                                                ? simulate(host)
                                                : shortage(host)
                                                        .orElseGet(
                                                                () -> new HostLoss.Untried(host))))
                .toList();
    }

    /// Returns the facts that had to be assumed, as clauses.
    List<String> unknown() {
        var unknown = new ArrayList<String>();
        if (snapshot.votes().isEmpty())
            unknown.add(
                    "whether the quorum would hold, because Corosync has not reported its votes");
        else if (online.stream().anyMatch(host -> votes.without(List.of(host)).isTie()))
            unknown.add("whether the quorum would hold, because auto_tie_breaker decides");
        List<NodeName> unmeasured = snapshot.observe().memory().unchecked();
        if (!unmeasured.isEmpty())
            unknown.add(
                    "whether the memory of %s would suffice, because there is no report of it"
                            .formatted(NameList.and(unmeasured)));
        List<String> withoutHostList = FenceDevices.withoutHostList(snapshot.document());
        // A host seems fenceable, but no fencing has proven that, and none of its devices lists the
        // hosts that it reaches.
        if (fencing.stream()
                .anyMatch(it ->
                        it.trouble().isEmpty()
                                && it.proof().isEmpty()
                                && withoutHostList.containsAll(it.devices())))
            unknown.add(
                    "which hosts %s can reach (`systole fence status` checks)"
                            .formatted(String.join(", ", withoutHostList)));
        return unknown;
    }

    private List<String> resourcesOn(NodeName host) {
        return running.stream()
                .filter(it -> it.hosts().contains(host))
                .map(PlacedResource::id)
                .toList();
    }

    /// Returns the outcome if it is known without a simulation: no other host, no quorum, no fencing or too little memory.
    private Optional<HostLoss> withoutSimulation(NodeName host) {
        if (online.size() == 1 && !resourcesOn(host).isEmpty())
            return Optional.of(new HostLoss.StayDown(host, resourcesOn(host)));
        Votes remainingVotes = votes.without(List.of(host));
        QuorumLoss onQuorumLoss = snapshot.quorumLoss();
        // A tie is not counted as a loss of the quorum; `unknown()` reports it.
        boolean losesQuorum =
                !remainingVotes.isQuorum()
                        && !remainingVotes.isTie()
                        && onQuorumLoss != QuorumLoss.IGNORE;
        // With Corosync's two_node, SBD resets the last host although that has the quorum. Assumed
        // votes don't show two_node: two hosts may have a quorum device instead.
        boolean isResetBySbd =
                snapshot.votes().isPresent() && onQuorumLoss.resetsDespiteQuorum(remainingVotes);
        if (losesQuorum || isResetBySbd) return Optional.of(new HostLoss.NoQuorum(host));
        return fencing.stream()
                .filter(it -> it.host().equals(host))
                .flatMap(it -> it.trouble().stream())
                .findFirst()
                .<HostLoss>map(trouble -> new HostLoss.NotFenced(host, trouble))
                .or(() -> shortage(host).filter(_ -> !snapshot.observe().memory().counts()));
    }

    private Optional<HostLoss> shortage(NodeName host) {
        return shortages.stream()
                .filter(it -> it.host().equals(host))
                .findFirst()
                .map(it -> new HostLoss.Overfilled(host, it.wanted(), it.free()));
    }

    private HostLoss simulate(NodeName host) {
        // Each further transition costs another plan, so only a small, idle cluster is simulated
        // until it is at rest.
        Reach reach =
                isSettled && running.size() * online.size() <= MAX_SIMULATED
                        ? Reach.UNTIL_AT_REST
                        : Reach.FIRST_TRANSITION;
        Schedule plan = beforeLoss(host, reach).scheduleWithout(host);
        var simulation = LossSimulation.of(host, plan, snapshot.observe(), promoted, reach);
        var lost = new HashSet<>(simulation.down());
        // As a last resort, the scheduler starts a VM on an unfit host, which lacks its disk or
        // bridge. That start would fail, so the VM counts as lost.
        for (var outage : simulation.outages())
            if (outage
                    .to()
                    .map(snapshot.observe().unfitTargets(outage.resource())::get)
                    .orElse(List.of())
                    .stream()
                    .anyMatch(it -> !it.defect().endsWithBoot())) lost.add(outage.resource());
        lost.remove(host.value()); // The connection to a remote node.
        List<String> down =
                running.stream().map(PlacedResource::id).filter(lost::contains).toList();
        // The loss might interrupt a migration. The scheduler then only probes the hosts, and no
        // plan shows whether the VMs would run afterwards.
        if (!down.isEmpty() && !isSettled && isAnyMigrating()) return new HostLoss.Untried(host);
        // Displaced resources are stopped on purpose, to make room for more important ones.
        if (!down.isEmpty())
            return simulation.displaced().containsAll(down)
                    ? new HostLoss.GiveWay(host, down)
                    : new HostLoss.StayDown(host, down);
        if (!plan.overfills().isEmpty()) return new HostLoss.LacksMemory(host, plan.overfills());
        return simulation.unpromoted().isEmpty()
                ? new HostLoss.Survived(host)
                : new HostLoss.NoPrimary(
                        host, simulation.unpromoted().stream().map(Unpromoted::resource).toList());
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
