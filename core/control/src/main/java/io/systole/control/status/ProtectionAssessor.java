package io.systole.control.status;

import io.systole.cib.status.FailedCheck;
import io.systole.control.edit.CibValues;
import io.systole.control.edit.Drain;
import io.systole.control.quorum.QuorumLoss;
import io.systole.control.report.SchedulerNotice;
import io.systole.control.report.VmFinding;
import io.systole.control.status.PlacedResource.State;
import io.systole.control.status.Protection.Level;
import io.systole.control.status.Protection.Urgency;
import io.systole.control.text.HostStateText;
import io.systole.control.text.MaintenanceText;
import io.systole.control.text.ShutdownText;
import io.systole.control.view.ClusterView;
import io.systole.control.view.HostState;
import io.systole.control.view.Snapshot;
import io.systole.control.workflow.MaintenanceRun;
import io.systole.control.workflow.RunOptions;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.explain.Reason;
import io.systole.scheduler.migrationhistory.StrayGuest;
import io.systole.scheduler.migrationhistory.UncertainVm;
import io.systole.scheduler.observe.Observation;
import io.systole.scheduler.observe.PrimitiveState;
import io.systole.scheduler.observe.UnconfirmedFailureState;
import io.systole.simulator.remedy.Advisor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Computes the [Protection] of a cluster, from its present problems and then from the loss of each host. The most serious
/// problem decides.
final class ProtectionAssessor {

    private final ClusterView view;
    private final Snapshot snapshot;
    private final Observation observed;
    private final List<HostStatus> hosts;
    private final List<PlacedResource> resources;

    private final List<HostFencing> fencing;

    ProtectionAssessor(
            ClusterView view,
            Observation observed,
            List<HostStatus> hosts,
            List<PlacedResource> resources) {
        this.view = view;
        this.snapshot = view.snapshot();
        this.observed = observed;
        this.hosts = hosts;
        this.resources =
                resources.stream()
                        .filter(it -> it.isVm() || it.kind() == PlacedResource.Kind.SERVICE)
                        .toList();
        this.fencing =
                HostFencing.of(snapshot, observed.primitives(), snapshot.reports().fenceHistory());
    }

    Protection verdict(List<VmFinding> findings) {
        if (!CibValues.isAnyHostOnline(snapshot.document()))
            return atRisk(HostStateText.NOT_JOINED, "Check again in a minute, or on another host.");
        return stray(StrayGuest::runsTwice)
                .map(it -> it.with(Urgency.EMERGENCY))
                .or(this::noRecovery)
                .or(() -> DelayedRecovery.of(snapshot))
                .or(this::lostHost)
                .or(this::unhealthy)
                .or(this::schedulerNotice)
                .or(() -> stray(_ -> true))
                .or(() -> DomainRisk.of(findings))
                .or(this::notRunning)
                .or(this::noFencing)
                .or(this::shutdown)
                .orElseGet(this::afterLosses);
    }

    List<HostLoss> losses() {
        return new HostLosses(view, fencing, hosts, resources).all();
    }

    // ---- What is wrong now.

    private Optional<Protection> stray(Predicate<StrayGuest> which) {
        return observed.strays().stream()
                .filter(which)
                .findFirst()
                .map(it -> atRisk(it.resource() + " " + it.finding(), it.advice()));
    }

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

    private String ifHostStaysOff() {
        List<NodeName> hosts = snapshot.clusterNodes();
        var missing =
                hosts.stream().filter(it -> !CibValues.isOnline(snapshot.document(), it)).toList();
        return new Reason.NoQuorum(missing, "")
                .ifHostStaysOff(hosts.size())
                .map(" "::concat)
                .orElse("");
    }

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

    private Optional<Protection> lostHost() {
        List<NodeName> lost = hosts(host -> host.state() == HostStatus.State.LOST);
        for (NodeName host : lost) {
            Optional<String> problem =
                    snapshot.fencing(host)
                            .map(_ -> "its fencing has failed")
                            .or(() ->
                                    fencing.stream()
                                            .filter(it ->
                                                    it.host().equals(host)
                                                            && it.devices().isEmpty()
                                                            && observed.isFencingEnabled())
                                            .findFirst()
                                            .map(_ -> "no fence device can reach it"));
            if (problem.isEmpty()) continue;
            List<String> waiting = resources(it -> it.hosts().contains(host));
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
                                        NextStep.checked(() ->
                                                Advisor.of(snapshot.schedule())
                                                        .confirm(all -> all.cleanUp(state.id())))));
        List<String> failed = resources(it -> it.state() == State.FAILED);
        if (!failed.isEmpty())
            return Optional.of(atRisk(subject(failed, "has", "have") + " failed", why(failed)));
        for (UnconfirmedFailureState failure : observed.unconfirmedFailures())
            if (failure instanceof UnconfirmedFailureState.Open open)
                return Optional.of(
                        atRisk(open.describe(), "`systole status --watch` shows the answer."));
        // A drain stops the resources that can't migrate, and starts them elsewhere.
        if (!view.isSettled() && !drained().isEmpty()) return Optional.empty();
        List<String> down =
                resources(it ->
                        it.state() == State.DOWN
                                || it.state() == State.STARTING
                                || it.state() == State.STOPPING);
        if (!down.isEmpty() && down.equals(resources(it -> it.waitsFor().isPresent())))
            return Optional.of(stoppedOnRequest(down));
        if (!down.isEmpty())
            return Optional.of(
                    atRisk(
                            subject(down, "does", "do")
                                    + " not run"
                                    + (view.isSettled() ? "" : ", and changes are under way"),
                            why(down)));
        return Optional.empty();
    }

    private Protection stoppedOnRequest(List<String> down) {
        List<String> stopped =
                resources.stream().flatMap(it -> it.waitsFor().stream()).distinct().toList();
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

    private static String why(List<String> resources) {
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
        for (HostStatus host : hosts)
            if (host.state() == HostStatus.State.SHUTTING_DOWN
                    && view.host(host.name()) instanceof HostState.ShuttingDown it)
                return Optional.of(
                        Protection.of(
                                Level.IN_MAINTENANCE,
                                HostStateText.shuttingDown(host.name(), it),
                                "Don't switch it off before it has left the cluster."));
        return Optional.empty();
    }

    // ---- What would be wrong after the loss of a host.

    private Protection afterLosses() {
        var hostLosses = new HostLosses(view, fencing, hosts, resources);
        List<HostLoss> losses = hostLosses.all();
        List<NodeName> drained = drained();
        List<NodeName> mayLose =
                losses.stream()
                        .filter(HostLoss.Survived.class::isInstance)
                        .map(HostLoss::host)
                        .filter(host -> !drained.contains(host))
                        .toList();
        List<NodeName> untried =
                losses.stream()
                        .filter(HostLoss.Untried.class::isInstance)
                        .map(HostLoss::host)
                        .toList();
        List<NodeName> missing =
                hosts(host ->
                        host.state() == HostStatus.State.OFF
                                && (host.drain().isEmpty()
                                        || snapshot.fencing(host.name()).isPresent()));
        // During a drain the cluster is expected to lack reserves, so of the predicted losses only
        // a host that can't be fenced is reported.
        boolean isMaintained = missing.isEmpty() && !drained.isEmpty();
        Optional<Protection> risk =
                losses.stream()
                        .filter(loss -> !isMaintained || loss instanceof HostLoss.NotFenced)
                        .flatMap(loss -> risk(loss, missing).stream())
                        .findFirst();
        if (risk.isPresent()) return risk.get().withMayLose(mayLose);
        if (!missing.isEmpty())
            return atRisk(absence(missing), switchOn(missing)).withMayLose(mayLose);
        Optional<Protection> mixed = MixedSchedulers.of(snapshot);
        if (mixed.isPresent() && !isMaintained) return mixed.get().withMayLose(mayLose);
        if (isMaintained)
            return inMaintenance(drained, mayLose.isEmpty() && drained.containsAll(untried))
                    .withMayLose(mayLose);
        var unknown = new ArrayList<>(hostLosses.unknown());
        if (snapshot.reports().fenceHistory().whyUnknown().isPresent())
            unknown.add("whether a fencing has failed, because the fencing history can't be read");
        if (!untried.isEmpty())
            unknown.add(
                    "whether all would fit without "
                            + NameList.and(untried)
                            + (view.isSettled()
                                    ? ", because only the fullest hosts were simulated (`systole audit` simulates all)"
                                    : " meanwhile"));
        DomainRisk.unwatched(snapshot).ifPresent(unknown::add);
        List<String> unseen = resources(it -> it.state() == State.UNKNOWN);
        if (!unseen.isEmpty()) unknown.add("whether " + subject(unseen, "runs", "run"));
        String reason =
                (unknown.isEmpty() ? "" : "as far as is known, ")
                        + "all VMs run, and "
                        + (view.isSettled()
                                ? "the cluster can lose any one host"
                                : "changes are under way");
        return new Protection(
                Level.PROTECTED,
                Urgency.USUAL,
                reason,
                Optional.empty(),
                Optional.empty(),
                mayLose,
                List.copyOf(unknown));
    }

    /// @param missing hosts that are out of the cluster
    private Optional<Protection> risk(HostLoss loss, List<NodeName> missing) {
        return switch (loss) {
            case HostLoss.Survived _, HostLoss.Untried _ -> Optional.empty();
            case HostLoss.NotFenced(var host, var problem) ->
                    Optional.of(
                            Protection.of(
                                            Level.AT_RISK,
                                            "%s can't be fenced: %s"
                                                    .formatted(host, problem.reason()),
                                            problem.advice())
                                    .by(problem.command()));
            case HostLoss.NoQuorum(var host) ->
                    ifLost(
                            host,
                            missing,
                            (snapshot.quorumLoss() == QuorumLoss.RESET
                                            ? ""
                                            : "the quorum would be gone, and ")
                                    + ShutdownText.consequence(snapshot.quorumLoss()),
                            "To see the votes: corosync-quorumtool -s");
            case HostLoss.StayDown(var host, var down) ->
                    ifLost(
                            host,
                            missing,
                            NameList.and(down) + " would stay down",
                            "To see the reason: systole why-not %s HOST"
                                    .formatted(down.getFirst()));
            case HostLoss.GiveWay(var host, var names) ->
                    ifLost(
                            host,
                            missing,
                            NameList.and(names)
                                    + " would be stopped to make room for a higher priority",
                            "To see what is lacking: systole audit");
            case HostLoss.NoPrimary(var host, var names) ->
                    ifLost(
                            host,
                            missing,
                            "no instance of %s could be promoted".formatted(NameList.and(names)),
                            why(names));
            case HostLoss.Overfilled(var host, var wanted, var free) ->
                    ifLost(
                            host,
                            missing,
                            "its VMs would need %d MB where %d MB are free".formatted(wanted, free),
                            "`systole doctor` shows the details.");
        };
    }

    private Optional<Protection> ifLost(
            NodeName host, List<NodeName> missing, String harm, String remedy) {
        return Optional.of(
                missing.isEmpty()
                        ? atRisk("if %s were lost, %s".formatted(host, harm), remedy)
                        : atRisk(
                                "%s. If %s were lost too, %s"
                                        .formatted(absence(missing), host, harm),
                                switchOn(missing)));
    }

    private String absence(List<NodeName> missing) {
        boolean wasLost = missing.stream().allMatch(host -> snapshot.fencing(host).isPresent());
        return subject(missing, "is", "are") + (wasLost ? " down" : " out of the cluster");
    }

    private static String switchOn(List<NodeName> missing) {
        return "Switch %s on, and start Pacemaker there.".formatted(NameList.and(missing));
    }

    private Protection inMaintenance(List<NodeName> drained, boolean isLast) {
        List<NodeName> occupied =
                hosts(host ->
                        drained.contains(host.name())
                                && host.drain()
                                        .filter(it -> !it.remaining().isEmpty())
                                        .isPresent());
        List<NodeName> empty = drained.stream().filter(host -> !occupied.contains(host)).toList();
        var parts = new ArrayList<String>();
        if (!occupied.isEmpty()) parts.add(subject(occupied, "is", "are") + " being drained");
        for (NodeName host : occupied)
            if (view.host(host) instanceof HostState.Blocked it
                    && it.nextTry().isEmpty()
                    && !it.awaitsJob()) parts.add("%s can't leave %s".formatted(it.names(), host));
        if (!empty.isEmpty()) parts.add(subject(empty, "is", "are") + " drained");
        if (isLast)
            parts.add(
                    "until %s back, the cluster can lose no other host"
                            .formatted(drained.size() == 1 ? "it is" : "they are"));
        if (MaintenanceRun.current(snapshot.document()).filter(drained::contains).isPresent()) {
            Optional<String> next = MaintenanceText.next(snapshot);
            if (next.isPresent() || RunOptions.of(snapshot.document()).hasCommand())
                return Protection.of(
                                Level.IN_MAINTENANCE,
                                String.join("; ", parts),
                                next.orElse("`systole maintenance status` shows the progress."))
                        .by(NextStep.Known.MAINTENANCE_STATUS.with());
        }
        return Protection.of(
                Level.IN_MAINTENANCE,
                String.join("; ", parts),
                occupied.isEmpty() ? "After the work" : "To cancel the drain",
                NextStep.undrain(snapshot, drained));
    }

    // ---- Helpers.

    private List<NodeName> drained() {
        return hosts(host -> Drain.isOn(snapshot.document(), host.name()));
    }

    private List<NodeName> hosts(Predicate<HostStatus> which) {
        return hosts.stream().filter(which).map(HostStatus::name).toList();
    }

    private List<String> resources(Predicate<PlacedResource> which) {
        return resources.stream().filter(which).map(PlacedResource::id).toList();
    }

    private static Protection atRisk(String reason, String lead, NextStep next) {
        return Protection.of(Level.AT_RISK, reason, lead, next);
    }

    private static Protection atRisk(String reason, String remedy) {
        return Protection.of(Level.AT_RISK, reason, remedy);
    }

    private static String subject(List<?> things, String ofOne, String ofMany) {
        return NameList.and(things) + " " + (things.size() == 1 ? ofOne : ofMany);
    }
}
