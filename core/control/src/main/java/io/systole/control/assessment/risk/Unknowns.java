package io.systole.control.assessment.risk;

import io.systole.cib.status.DrbdReport;
import io.systole.control.assessment.status.PlacedResource;
import io.systole.control.assessment.status.ServiceStatus;
import io.systole.control.cluster.quorum.Votes;
import io.systole.control.cluster.report.MissedPrecheck;
import io.systole.control.cluster.report.TaskFailure;
import io.systole.control.cluster.view.FenceDevices;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.migration.PrecheckPolicy;
import io.systole.model.GuestCapability;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.storage.Replication;
import io.systole.scheduler.placement.observe.Observation;
import io.systole.scheduler.placement.observe.PrimitiveState;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// Lists the checks that could not be made for the verdict "Protected", as clauses.
final class Unknowns {
    private Unknowns() {}

    static List<String> of(AssessedCluster cluster) {
        Snapshot snapshot = cluster.snapshot();
        Observation observed = cluster.observed();
        var unknown = new ArrayList<String>();
        BiConsumer<List<?>, String> ifAny =
                (names, text) -> {
                    if (!names.isEmpty()) unknown.add(text.formatted(NameList.and(names)));
                };
        Optional<Votes> votes = snapshot.votes();
        if (votes.isEmpty())
            unknown.add(
                    "whether the quorum would hold, because Corosync has not reported its votes");
        else if (cluster.online().stream().anyMatch(it -> votes.get().without(List.of(it)).isTie()))
            unknown.add("whether the quorum would hold, because auto_tie_breaker decides");
        ifAny.accept(
                observed.memory().unchecked(),
                "whether the memory of %s would suffice, because there is no report of it");
        ifAny.accept(
                unprovenDevices(cluster),
                "which hosts %s can reach (`systole fence status` checks)");
        if (snapshot.reports().fenceHistory().whyUnknown().isPresent())
            unknown.add("whether a fencing has failed, because the fencing history can't be read");
        ifAny.accept(
                cluster.losses().untried(),
                cluster.view().isSettled()
                        ? "whether all would fit without %s, because only the fullest hosts were simulated (`systole audit` simulates all)"
                        : "whether all would fit without %s meanwhile");
        ifAny.accept(
                unwatchedHosts(snapshot),
                "whether the guests on %s still have the disks that their definitions name, because systoled does not watch them");
        ifAny.accept(
                unwatchableGuests(observed),
                "whether the disks of %s are those of the definition, because Systole does not watch that hypervisor");
        for (Replication it : observed.replications()) {
            ifAny.accept(
                    it.hosts(Replication.Copy.UNKNOWN),
                    "whether the data of "
                            + it.resource()
                            + " on %s is current, because systoled does not report DRBD's state, and the promotion score does not tell");
            if (it.hasTwoPrimaries() && it.reports().isEmpty() && it.current().size() > 1)
                ifAny.accept(
                        it.current(),
                        "whether the primaries of "
                                + it.resource()
                                + " on %s are connected, because systoled does not report DRBD's state");
            ifAny.accept(
                    it.reports().entrySet().stream()
                            .filter(report ->
                                    report.getValue().fencing() == DrbdReport.Fencing.UNKNOWN)
                            .map(Map.Entry::getKey)
                            .toList(),
                    "whether "
                            + it.resource()
                            + " has fencing on %s, because `drbdadm dump-xml` does not show it");
        }
        ifAny.accept(
                ServiceStatus.of(snapshot, cluster.resources()).stream()
                        .filter(it ->
                                it.state() == ServiceStatus.State.PAUSED
                                        || (it.regular()
                                                && it.state() == ServiceStatus.State.NOT_CHECKED))
                        .map(ServiceStatus::vm)
                        .toList(),
                "whether the service of %s answers, because no check shows that now");
        List<String> unseen = cluster.services(it -> it.state() == PlacedResource.State.UNKNOWN);
        ifAny.accept(unseen, unseen.size() == 1 ? "whether %s runs" : "whether %s run");
        return List.copyOf(unknown);
    }

    /// Returns the fence devices without a host list, if some host depends on them and no fencing has proven them.
    private static List<String> unprovenDevices(AssessedCluster cluster) {
        List<String> devices = FenceDevices.withoutHostList(cluster.document());
        return cluster.fencing().stream()
                        .anyMatch(it ->
                                it.trouble().isEmpty()
                                        && it.proof().isEmpty()
                                        && devices.containsAll(it.devices()))
                ? devices
                : List.of();
    }

    /// Returns the hosts with guests whose disks no `systoled` watches.
    private static List<NodeName> unwatchedHosts(Snapshot cluster) {
        var reports = cluster.reports();
        Stream<NodeName> silent =
                reports.prechecks().missed().stream()
                        .filter(it ->
                                it.reason() == MissedPrecheck.Reason.NO_REPORT
                                        || it.reason() == MissedPrecheck.Reason.ENDED)
                        .flatMap(it -> it.host().stream());
        Stream<NodeName> failingToInspect =
                reports.failures().stream()
                        .filter(it -> it.task().equals(TaskFailure.GUESTS))
                        .flatMap(it -> it.host().stream());
        return Stream.concat(silent, failingToInspect)
                .distinct()
                .filter(host -> runsWatchableGuest(cluster, host))
                .toList();
    }

    private static boolean runsWatchableGuest(Snapshot cluster, NodeName host) {
        return PrecheckPolicy.local(PrecheckPolicy.defined(cluster, host), cluster, host).stream()
                .anyMatch(it -> it.kind().has(GuestCapability.CHANGED_DEVICES));
    }

    /// Returns the running guests whose hypervisor Systole can't ask for their disks.
    private static List<String> unwatchableGuests(Observation observed) {
        return observed.primitives().stream()
                .filter(it -> !it.nodes().isEmpty())
                .map(PrimitiveState::id)
                .filter(it ->
                        observed.guestKind(it)
                                .filter(kind -> kind.lacks(GuestCapability.CHANGED_DEVICES))
                                .isPresent())
                .toList();
    }
}
