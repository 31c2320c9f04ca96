package io.systole.scheduler.facts.situation;

import io.systole.cib.secret.Secrets;
import io.systole.cib.status.HistoryEntry;
import io.systole.model.ExitCode;
import io.systole.model.ForeignText;
import io.systole.model.GuestCapability;
import io.systole.model.GuestKind;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.scheduler.facts.hostfact.StrayGuest;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.BlockedMigration;
import io.systole.scheduler.facts.migrationhistory.InconclusiveChange;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.migrationhistory.RunningReport;
import io.systole.scheduler.facts.migrationhistory.UncertainVm;
import io.systole.scheduler.facts.transfer.TransferMode;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Finds out whether a resource is in doubt, and describes that to an operator as an [UncertainVm] with a remedy. Also describes
/// stray guests and blocked migrations.
public final class UncertainVmFinder {
    private final Situation situation;
    private final Primitive resource;

    private UncertainVmFinder(Situation situation, Primitive resource) {
        this.situation = situation;
        this.resource = resource;
    }

    /// Returns the description if the resource is in doubt, after a migration or after a change of its parameters.
    public static Optional<UncertainVm> of(Situation situation, Primitive resource) {
        var finder = new UncertainVmFinder(situation, resource);
        var activity = situation.of(resource);
        return switch (activity.migration()) {
            case MigrationState.Unseen it -> Optional.of(finder.unseen(it));
            case MigrationState.Stray _ ->
                    stray(situation, resource).map(StrayGuest::asUncertainVm);
            case MigrationState.StillCopying it ->
                    Optional.of(finder.stillCopying(it.source(), it.target()));
            case MigrationState.PossiblyCopying it -> Optional.of(finder.possiblyCopying(it));
            case MigrationState.Uncertain _ -> finder.copyingAfterTimeout();
            // No migration is in doubt, but a change of the parameters may be.
            default ->
                    activity.change()
                            .doubt()
                            .flatMap(doubt ->
                                    situation
                                            .currentNode(resource)
                                            .map(node -> finder.unconfirmedChange(doubt, node)));
        };
    }

    /// Returns the VM as a stray guest, under either policy. Empty if the histories explain the hypervisors' reports, or a
    /// migration is still being resolved.
    public static Optional<StrayGuest> stray(Situation situation, Primitive vm) {
        List<RunningReport> reports = situation.runningReports(vm);
        if (reports.isEmpty()) return Optional.empty();
        var activity = situation.of(vm);
        MigrationState state = activity.migration();
        List<Node> hosts = reports.stream().map(RunningReport::host).toList();
        boolean isHiddenFromAgent = reports.stream().anyMatch(it -> it.fact().isHidden());
        boolean isMigrating = state.route().isPresent();
        // Reports from several hosts always mean a stray guest. A single report is explained if the
        // VM is migrating or in doubt, or if the histories show it there and its agent can see it.
        boolean isExplained =
                isMigrating
                        || state.isInDoubt()
                        || (!isHiddenFromAgent && activity.active().containsAll(hosts));
        if (hosts.size() == 1 && isExplained && !(state instanceof MigrationState.Stray))
            return Optional.empty();
        // If the histories show the VM on another host, it runs twice. But nothing monitors a VM in
        // maintenance mode, so that one may have been migrated by hand.
        Optional<NodeName> alsoRunsOn =
                situation
                        .currentNode(vm)
                        .filter(it -> hosts.size() == 1 && !hosts.contains(it))
                        .filter(_ -> !activity.failed() && !activity.maintenance())
                        .map(Node::name);
        String stopCommand =
                GuestKind.of(vm.agent(), situation.parameters(vm, Optional.of(hosts.getFirst())))
                        .orElseThrow()
                        .tool()
                        .destroy(ForeignText.plain(reports.getFirst().fact().domain()));
        return Optional.of(
                new StrayGuest(
                        vm.id(),
                        hosts.stream().map(Node::name).toList(),
                        alsoRunsOn,
                        isHiddenFromAgent,
                        stopCommand));
    }

    /// Returns the migration that has blocked the resource (`on-fail=block`); empty if another operation has failed, too.
    public static Optional<BlockedMigration> blockedMigration(
            Situation situation, Primitive resource) {
        if (!situation.of(resource).blocked()) return Optional.empty();
        var failed =
                situation.failedOperations().stream()
                        .filter(it -> it.resource() == resource)
                        .map(FailedOperation::entry)
                        .toList();
        if (!failed.stream().allMatch(it -> it.task().isMigration())) return Optional.empty();
        // The VM most likely runs on the node whose operation has failed, so that node comes first.
        for (var entry : failed)
            if (entry.route().isPresent())
                return entry.route()
                        .map(it ->
                                entry.is(Task.MIGRATE_TO)
                                        ? new BlockedMigration(it.source(), it.target())
                                        : new BlockedMigration(it.target(), it.source()));
        return Optional.empty();
    }

    /// Describes a VM that has left its source, but that the agent on the target can't look for.
    private UncertainVm unseen(MigrationState.Unseen state) {
        Optional<String> cause =
                situation.failedOperations().stream()
                        .filter(it -> it.resource() == resource && it.node() == state.target())
                        .map(FailedOperation::entry)
                        .filter(it -> it.is(Task.MIGRATE_FROM))
                        .findFirst()
                        .map(UncertainVmFinder::failureMessage);
        String repair =
                "restore what the agent lacks on %s (usually the domain XML)"
                        .formatted(state.target());
        return uncertainVm(
                state.target(),
                state.describe(),
                cause,
                repair + ", then run `systole cleanup %s`".formatted(resource.baseId()),
                /* firstStep= */ repair,
                /* endsByItself= */ false);
    }

    private static String failureMessage(HistoryEntry entry) {
        return entry.exitReason()
                .orElseGet(() -> ExitCode.text(entry.exitCode()).toLowerCase(Locale.ROOT));
    }

    /// Handles a timed-out `migrate_to` whose transfer may continue in libvirt. The VM is reported as still copying even while
    /// the hosts are probed again.
    private Optional<UncertainVm> copyingAfterTimeout() {
        var inventory = situation.inventory();
        for (FailedOperation failed : situation.failedOperations()) {
            var entry = failed.entry();
            if (failed.resource() != resource) continue;
            if (!entry.is(Task.MIGRATE_TO) || !entry.hasTimedOut()) continue;
            var mode = TransferMode.of(inventory.parameters(resource, Optional.of(failed.node())));
            var target = entry.route().flatMap(route -> inventory.node(route.target().value()));
            if (mode.outlivesAgent() && target.isPresent())
                return Optional.of(stillCopying(failed.node(), target.get()));
        }
        return Optional.empty();
    }

    /// Describes a VM whose memory transfer continues although `migrate_to` has ended.
    private UncertainVm stillCopying(Node source, Node target) {
        String fact = MigrationState.StillCopying.describe(target);
        var parameters = situation.parameters(resource, Optional.of(source));
        boolean endsByItself = TransferMode.of(parameters) != TransferMode.UNINTERRUPTIBLE;
        Optional<GuestKind> kind =
                GuestKind.of(resource.agent(), parameters)
                        .filter(it -> it.has(GuestCapability.ABORT));
        String remedy =
                endsByItself
                        ? "wait until it ends"
                                + kind.map(it ->
                                                ", or abort it "
                                                        + it.tool().abortAdvice(source.name()))
                                        .orElse("")
                        : "wait until `xl list` on %1$s has shown the guest as suspended (---ss-) for a minute, then finish the migration by hand: `xl destroy DOMAIN` on %1$s, `xl unpause DOMAIN` on %2$s, and a restart of libvirt on both"
                                .formatted(source, target);
        return uncertainVm(
                source,
                fact,
                /* cause= */ Optional.empty(),
                remedy,
                /* firstStep= */ remedy,
                endsByItself);
    }

    /// Describes a VM of which a migration may be running that no history shows.
    private UncertainVm possiblyCopying(MigrationState.PossiblyCopying state) {
        String remedy =
                "wait for its probe on %s, which follows a running migration"
                        .formatted(state.host());
        return uncertainVm(
                state.host(),
                state.describe(),
                /* cause= */ Optional.empty(),
                remedy,
                /* firstStep= */ remedy,
                /* endsByItself= */ true);
    }

    /// Describes a VM that keeps running although its agent can't confirm its changed parameters. A clean-up would erase
    /// the only evidence that the VM runs, so the remedy advises against one.
    private UncertainVm unconfirmedChange(InconclusiveChange doubt, Node node) {
        String repair = "correct the parameters or the file they name";
        return uncertainVm(
                node,
                doubt.rejection().isPresent()
                        ? "it is left running, but its agent fails with its changed parameters"
                        : "it was not found with its changed parameters, and has not been restarted yet",
                doubt.rejection(),
                repair + ", without a clean-up",
                /* firstStep= */ repair + "; then no clean-up is needed",
                /* endsByItself= */ false);
    }

    /// Builds the description, with secrets masked.
    ///
    /// @param node where the VM probably runs
    /// @param cause the agent's message
    /// @param firstStep what must be done before a clean-up
    /// @param endsByItself whether waiting is enough
    private UncertainVm uncertainVm(
            Node node,
            String fact,
            Optional<String> cause,
            String remedy,
            String firstStep,
            boolean endsByItself) {
        Optional<String> masked =
                cause.map(it -> Secrets.of(situation.inventory().cib().root()).maskedIn(it));
        Optional<NodeName> source =
                situation.of(resource).migration() instanceof MigrationState.Unseen it
                        ? Optional.of(it.source().name())
                        : Optional.empty();
        return new UncertainVm(
                resource.baseId(),
                node.name(),
                source,
                fact,
                masked,
                remedy,
                firstStep,
                UncertainVm.CleanUp.ERASES_EVIDENCE,
                endsByItself);
    }
}
