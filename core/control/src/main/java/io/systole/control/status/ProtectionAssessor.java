package io.systole.control.status;

import static io.systole.control.status.AssessedCluster.subject;
import static io.systole.control.status.Protection.atRisk;

import io.systole.cib.status.FailedCheck;
import io.systole.control.edit.CibValues;
import io.systole.control.quorum.QuorumLoss;
import io.systole.control.report.SchedulerNotice;
import io.systole.control.report.VmFinding;
import io.systole.control.status.PlacedResource.State;
import io.systole.control.status.Protection.Level;
import io.systole.control.status.Protection.Urgency;
import io.systole.control.text.HostStateText;
import io.systole.control.view.ClusterView;
import io.systole.control.view.HostState;
import io.systole.control.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.scheduler.explain.Reason;
import io.systole.scheduler.hostfact.StrayGuest;
import io.systole.scheduler.migrationhistory.UncertainVm;
import io.systole.scheduler.observe.Observation;
import io.systole.scheduler.observe.PrimitiveState;
import io.systole.scheduler.observe.UnconfirmedFailureState;
import io.systole.simulator.remedy.Advisor;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Computes the [Protection] of a cluster, from its present problems: the most serious one decides. If there is none,
/// [LossAssessor] decides.
final class ProtectionAssessor {

    private final AssessedCluster cluster;
    private final ClusterView view;
    private final Snapshot snapshot;
    private final Observation observed;

    ProtectionAssessor(AssessedCluster cluster) {
        this.cluster = cluster;
        this.view = cluster.view();
        this.snapshot = view.snapshot();
        this.observed = cluster.observed();
    }

    /// Returns the verdict for the first problem that is found. The problems are tested from the most serious to the least.
    Protection verdict(List<VmFinding> findings) {
        if (!CibValues.isAnyHostOnline(snapshot.document()))
            return atRisk(HostState.NOT_JOINED, "Check again in a minute, or on another host.");
        return stray(StrayGuest::runsTwice)
                .map(it -> it.with(Urgency.EMERGENCY))
                .or(() -> ShutdownStatus.of(snapshot))
                .or(this::noRecovery)
                .or(() -> StorageRisk.outage(snapshot))
                .or(() -> DelayedRecovery.of(snapshot))
                .or(this::lostHost)
                .or(this::unhealthy)
                .or(this::schedulerNotice)
                .or(() -> stray(_ -> true))
                .or(() -> DomainRisk.of(findings))
                .or(() -> ShutdownStatus.allOnStandby(snapshot))
                .or(this::notRunning)
                .or(() -> StorageRisk.resync(snapshot))
                .or(this::noFencing)
                .or(this::shutdown)
                .orElseGet(new LossAssessor(cluster)::verdict);
    }

    private Optional<Protection> stray(Predicate<StrayGuest> which) {
        return observed.strays().stream()
                .filter(which)
                .findFirst()
                .map(it -> atRisk(it.resource() + " " + it.finding(), it.advice()));
    }

    /// Reports the VMs whose service check has failed.
    private Optional<Protection> unhealthy() {
        List<FailedCheck> all = observed.failedChecks();
        List<String> others = all.stream().skip(1).map(FailedCheck::resource).toList();
        return all.stream()
                .findFirst()
                .map(it ->
                        atRisk(
                                it.describe()
                                        + (others.isEmpty()
                                                ? ""
                                                : "; "
                                                        + subject(others, "is", "are")
                                                        + " unhealthy, too"),
                                it.advice()));
    }

    /// Returns further advice for a cluster of two hosts of which one is down, and otherwise an empty string.
    private String ifHostStaysOff() {
        List<NodeName> hosts = snapshot.clusterNodes();
        var missing =
                hosts.stream().filter(it -> !CibValues.isOnline(snapshot.document(), it)).toList();
        return new Reason.NoQuorum(missing, /* value= */ "")
                .ifHostStaysOff(hosts.size())
                .map(" "::concat)
                .orElse("");
    }

    /// Reports a cluster that recovers nothing, because it has no quorum or is in maintenance mode.
    private Optional<Protection> noRecovery() {
        if (!snapshot.cib().hasQuorum() && snapshot.quorumLoss() != QuorumLoss.IGNORE)
            return Optional.of(
                    Protection.of(
                                    Level.UNPROTECTED,
                                    snapshot.quorumLoss() == QuorumLoss.RESET
                                            ? "the cluster has no quorum, so SBD resets each host that has lost it"
                                            : "the cluster has no quorum, so it starts nothing",
                                    "Bring back the hosts that are missing." + ifHostStaysOff())
                            .with(Urgency.EMERGENCY));
        return observed.isInMaintenanceMode()
                ? Optional.of(
                        Protection.of(
                                Level.UNPROTECTED,
                                "the cluster is in maintenance mode, so it recovers nothing",
                                "`systole doctor` shows how to end it."))
                : Optional.empty();
    }

    /// Reports a lost host. It is an emergency if the host can't be fenced, because its resources then stay down until an
    /// operator acts.
    private Optional<Protection> lostHost() {
        List<NodeName> lost = cluster.hosts(host -> host.state() == HostStatus.State.LOST);
        for (NodeName host : lost) {
            Optional<String> problem = whyNotFenced(host);
            if (problem.isEmpty()) continue;
            List<String> waiting = cluster.resources(it -> it.hosts().contains(host));
            String reason =
                    "%s is lost, and %s".formatted(host, problem.get())
                            + (waiting.isEmpty()
                                    ? ""
                                    : "; " + subject(waiting, "waits", "wait") + " for it");
            return Optional.of(
                    atRisk(reason, HostStateText.confirmation(host)).with(Urgency.EMERGENCY));
        }
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        atRisk(
                                subject(lost, "is", "are") + " lost",
                                HostStateText.afterLoss(snapshot, lost.getFirst())));
    }

    private Optional<String> whyNotFenced(NodeName host) {
        if (snapshot.fencing(host).isPresent()) return Optional.of("its fencing has failed");
        boolean hasNoDevice =
                cluster.fencing().stream()
                        .anyMatch(it -> it.host().equals(host) && it.devices().isEmpty());
        return hasNoDevice && observed.isFencingEnabled()
                ? Optional.of("no fence device can reach it")
                : Optional.empty();
    }

    /// Reports a problem that the scheduler daemon has published about itself. `UNDECIDED` means that Pacemaker's own
    /// scheduler has no answer either, so that nothing is recovered.
    private Optional<Protection> schedulerNotice() {
        return SchedulerNotice.in(snapshot.document()).stream()
                .findFirst()
                .map(it ->
                        Protection.of(
                                it.kind() == SchedulerNotice.Kind.UNDECIDED
                                        ? Level.UNPROTECTED
                                        : Level.AT_RISK,
                                it.reason(),
                                it.advice()));
    }

    /// Reports the first resource that is in doubt, is blocked, has failed, may have failed, or is down, in this order.
    private Optional<Protection> notRunning() {
        for (PrimitiveState state : observed.primitives())
            if (state.doubt().isPresent()) {
                UncertainVm doubt = state.doubt().get();
                return Optional.of(
                        atRisk(
                                "%s is in doubt: %s".formatted(state.id(), doubt.because()),
                                doubt.advice()));
            }
        for (PrimitiveState state : observed.primitives())
            if (state.blockedMigration().isPresent())
                return state.blockedMigration()
                        .map(it ->
                                atRisk(
                                        "%s is blocked: %s".formatted(state.id(), it.because()),
                                        "Check on both hosts where it runs and repair the cause, then",
                                        NextStep.checked(
                                                () -> snapshot.cleanUp(List.of(state.id())))));
        List<String> failed = cluster.resources(it -> it.state() == State.FAILED);
        if (!failed.isEmpty())
            return Optional.of(atRisk(subject(failed, "has", "have") + " failed", why(failed)));
        for (UnconfirmedFailureState failure : observed.unconfirmedFailures())
            if (failure instanceof UnconfirmedFailureState.Open open)
                return Optional.of(
                        atRisk(open.describe(), "`systole status --watch` shows the answer."));
        // A drain stops the resources that can't migrate, and starts them elsewhere. So during a
        // drain, a resource that does not run is no risk.
        if (!view.isSettled() && !cluster.drained().isEmpty()) return Optional.empty();
        List<String> down =
                cluster.resources(it ->
                        it.state() == State.DOWN
                                || it.state() == State.STARTING
                                || it.state() == State.STOPPING);
        if (down.isEmpty()) return Optional.empty();
        List<String> behindRequestedStop = cluster.resources(it -> it.waitsFor().isPresent());
        if (down.equals(behindRequestedStop)) return Optional.of(stoppedOnRequest(down));
        return Optional.of(
                atRisk(
                        subject(down, "does", "do")
                                + " not run"
                                + (view.isSettled() ? "" : ", and changes are under way"),
                        why(down)));
    }

    /// Reports resources that are down only because an operator has stopped what they need.
    private Protection stoppedOnRequest(List<String> down) {
        List<String> stopped =
                cluster.resources().stream()
                        .flatMap(it -> it.waitsFor().stream())
                        .distinct()
                        .toList();
        return atRisk(
                        "%s not run, because %s stopped on request"
                                .formatted(
                                        subject(down, "does", "do"), subject(stopped, "is", "are")),
                        "To start " + stopped.getFirst(),
                        NextStep.checked(() ->
                                Advisor.of(snapshot.schedule())
                                        .confirm(it ->
                                                it.meta(
                                                        stopped.getFirst(),
                                                        "target-role",
                                                        "Started"))))
                .with(Urgency.REQUESTED);
    }

    static String why(List<String> resources) {
        return "`systole why %s` explains why.".formatted(resources.getFirst());
    }

    private Optional<Protection> noFencing() {
        if (!observed.isFencingEnabled())
            return Optional.of(
                    atRisk(
                            "there is no fencing, so a VM may run twice when a host can't be reached",
                            "Set up a fence device for each host, and stonith-enabled=true."));
        return Optional.empty();
    }

    private Optional<Protection> shutdown() {
        for (HostStatus host : cluster.hosts())
            if (host.state() == HostStatus.State.SHUTTING_DOWN
                    && view.host(host.name()) instanceof HostState.ShuttingDown it)
                return Optional.of(
                        Protection.of(
                                Level.IN_MAINTENANCE,
                                HostStateText.shuttingDown(host.name(), it),
                                "Don't switch it off before it has left the cluster."));
        return Optional.empty();
    }
}
