package io.systole.control.status;

import static io.systole.control.status.AssessedCluster.subject;
import static io.systole.control.status.Protection.atRisk;

import io.systole.control.quorum.QuorumLoss;
import io.systole.control.status.PlacedResource.State;
import io.systole.control.status.Protection.Level;
import io.systole.control.status.Protection.Urgency;
import io.systole.control.text.MaintenanceText;
import io.systole.control.text.ShutdownText;
import io.systole.control.view.ClusterView;
import io.systole.control.view.HostState;
import io.systole.control.view.Snapshot;
import io.systole.control.workflow.MaintenanceRun;
import io.systole.control.workflow.RunOptions;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.hostfact.MemoryShortfall;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Computes the [Protection] of a cluster that has no present problem, from what would follow the loss of each host. Only this
/// class finds a cluster protected.
final class LossAssessor {
    private final AssessedCluster cluster;
    private final ClusterView view;
    private final Snapshot snapshot;

    LossAssessor(AssessedCluster cluster) {
        this.cluster = cluster;
        this.view = cluster.view();
        this.snapshot = view.snapshot();
    }

    /// Returns the verdict, with the hosts in service whose loss the cluster would survive.
    Protection verdict() {
        HostLosses hostLosses = cluster.losses();
        List<HostLoss> losses = hostLosses.all();
        List<NodeName> drained = cluster.drained();
        List<NodeName> mayLose =
                hostsOf(losses, HostLoss.Survived.class).stream()
                        .filter(host -> !drained.contains(host))
                        .toList();
        // Hosts that are off unexpectedly: without a drain, or after a fencing.
        List<NodeName> missing =
                cluster.hosts(host ->
                        host.state() == HostStatus.State.OFF
                                && (host.drain().isEmpty()
                                        || snapshot.fencing(host.name()).isPresent()));
        boolean isPlannedMaintenance = missing.isEmpty() && !drained.isEmpty();
        // During maintenance the cluster is expected to lack reserves, so of the predicted losses
        // only a host that can't be fenced is reported.
        Optional<Protection> risk =
                losses.stream()
                        .filter(loss -> !isPlannedMaintenance || loss instanceof HostLoss.NotFenced)
                        .flatMap(loss -> risk(loss, missing).stream())
                        .findFirst();
        if (risk.isPresent()) return risk.get().withMayLose(mayLose);
        if (!missing.isEmpty())
            return atRisk(absence(missing), switchOn(missing)).withMayLose(mayLose);
        List<NodeName> notSimulated = hostsOf(losses, HostLoss.Untried.class);
        if (isPlannedMaintenance) {
            // A host whose loss was not simulated may still be dispensable.
            boolean needsAllOthers = mayLose.isEmpty() && drained.containsAll(notSimulated);
            return inMaintenance(drained, needsAllOthers).withMayLose(mayLose);
        }
        Optional<Protection> mixed = MixedSchedulers.of(snapshot);
        if (mixed.isPresent()) return mixed.get().withMayLose(mayLose);
        return protectedVerdict(hostLosses, mayLose, notSimulated);
    }

    private static List<NodeName> hostsOf(List<HostLoss> losses, Class<? extends HostLoss> kind) {
        return losses.stream().filter(kind::isInstance).map(HostLoss::host).toList();
    }

    /// Returns the verdict "protected", with a clause for each thing that could not be verified.
    private Protection protectedVerdict(
            HostLosses hostLosses, List<NodeName> mayLose, List<NodeName> notSimulated) {
        var unknown = new ArrayList<>(hostLosses.unknown());
        if (snapshot.reports().fenceHistory().whyUnknown().isPresent())
            unknown.add("whether a fencing has failed, because the fencing history can't be read");
        if (!notSimulated.isEmpty())
            unknown.add(
                    "whether all would fit without "
                            + NameList.and(notSimulated)
                            + (view.isSettled()
                                    ? ", because only the fullest hosts were simulated (`systole audit` simulates all)"
                                    : " meanwhile"));
        // A guest's disks may change unnoticed if no systoled watches it (`unwatched`), or if its
        // hypervisor can't be asked at all (`unwatchable`).
        DomainRisk.unwatched(snapshot).ifPresent(unknown::add);
        DomainRisk.unwatchable(snapshot).ifPresent(unknown::add);
        StorageRisk.unknown(snapshot).forEach(unknown::add);
        List<String> unseen = cluster.resources(it -> it.state() == State.UNKNOWN);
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
                /* remedy= */ Optional.empty(),
                /* command= */ Optional.empty(),
                mayLose,
                List.copyOf(unknown));
    }

    /// Returns the verdict for a loss that the cluster would not survive, and empty for any other.
    ///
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
                            ProtectionAssessor.why(names));
            case HostLoss.LacksMemory(var host, var overfills) ->
                    ifLost(
                            host,
                            missing,
                            MemoryShortfall.describeOverfills(overfills),
                            MemoryShortfall.REMEDY);
            case HostLoss.Overfilled(var host, var wanted, var free) ->
                    ifLost(
                            host,
                            missing,
                            "its VMs would need %d MB where %d MB are free".formatted(wanted, free),
                            "`systole doctor` shows the details.");
        };
    }

    /// Describes the harm of a loss. If hosts are missing already, the remedy is to bring these back.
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

    /// Returns the verdict while hosts are drained.
    ///
    /// @param needsAllOthers whether the cluster needs every host that is still in service
    private Protection inMaintenance(List<NodeName> drained, boolean needsAllOthers) {
        List<NodeName> occupied =
                cluster.hosts(host ->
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
                    && it.awaited().isEmpty())
                parts.add("%s can't leave %s".formatted(it.names(), host));
        if (!empty.isEmpty()) parts.add(subject(empty, "is", "are") + " drained");
        if (needsAllOthers)
            parts.add(
                    "until %s back, the cluster can lose no other host"
                            .formatted(drained.size() == 1 ? "it is" : "they are"));
        // If the drain belongs to a maintenance run, the next step is that of the run, not an
        // `undrain`.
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
}
