package io.systole.control.guest.migration;

import io.systole.cib.document.Element;
import io.systole.cib.status.OperationHistories;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.edit.PublishedFacts;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.scheduler.facts.hostfact.SuspectedHost;
import io.systole.scheduler.facts.hostfact.UnfitHosts;
import io.systole.scheduler.facts.migrationhistory.HiddenOperation;
import io.systole.scheduler.facts.transfer.UrgentWork;
import io.systole.scheduler.placement.observe.RunningMigration;
import io.systole.scheduler.placement.observe.RunningMigration.Obstacle;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Decides whether a change in the cluster aborts a running migration. Pacemaker's controller plans nothing while an operation
/// runs, so a long migration would delay each fencing and recovery.
public final class AbortPolicy {
    /// How often the urgent work for one resource may abort the migration of a VM. A resource that fails again and again must not
    /// keep a drain from finishing.
    private static final int MAX_ABORTS = 3;

    private AbortPolicy() {}

    /// Returns the first blocked work that justifies an abort. A new fencing always does; other work only [#MAX_ABORTS] times.
    ///
    /// @param earlier the work for which the migration of this VM has been aborted lately
    static Optional<AbortReason> reason(
            BlockedWork blocked, List<UrgentWork> earlier, Instant now) {
        return blocked.newFencing(now)
                .or(() ->
                        blocked.all(now).stream()
                                .filter(work -> abortsFor(work, earlier) < MAX_ABORTS)
                                .findFirst())
                .map(AbortReason.Delays::new);
    }

    private static long abortsFor(UrgentWork work, List<UrgentWork> earlier) {
        return earlier.stream().filter(it -> it.subject().equals(work.subject())).count();
    }

    /// Returns whether the host is the DC, and may still wait for a `migrate_to` that has no record. When another host joins, the
    /// DC rewrites its own history, which erases the record of a running operation.
    public static boolean mayBeHiddenOn(NodeName host, String resource, Element document) {
        return CibValues.dc(document).filter(host::equals).isPresent()
                && HiddenOperation.isPossible(
                        OperationHistories.of(document).entries(host.value(), resource));
    }

    /// Returns why the migration must not be aborted. Besides the migration's own obstacle, the reason may be that
    /// `continuity` has not planned it: Pacemaker's rules restart a VM after a failed migration.
    public static Optional<Obstacle> obstacle(RunningMigration migration, Snapshot now) {
        boolean isPlannedByContinuity =
                OperationHistories.of(now.document()).migrations(migration.resource()).stream()
                        .anyMatch(it ->
                                it.isDeparture() && it.isPending() && it.isPlannedByContinuity());
        return migration
                .obstacle()
                .or(() -> isPlannedByContinuity ? Optional.empty() : Optional.of(Obstacle.POLICY));
    }

    public static boolean isCancelled(RunningMigration migration, Snapshot cluster) {
        return isCancelled(migration.resource(), migration.source(), cluster.document());
    }

    /// Returns whether an operator wants the VM to stay on `source`. `systole cancel` records that as a request to move the
    /// VM to its own source or, during a drain, in an attribute of the drained host.
    public static boolean isCancelled(String primitive, NodeName source, Element document) {
        return MigrationRule.isRequested(document, primitive, source)
                || Drain.cancelled(document, source).contains(primitive);
    }

    /// Returns why the VM should no longer go to its target.
    static Optional<AbortReason> againstTarget(RunningMigration migration, Snapshot cluster) {
        return cluster.observe().replications().stream()
                .filter(it ->
                        it.vms().contains(migration.resource())
                                && it.on(migration.target()).isOld())
                .findFirst()
                .<AbortReason>map(AbortReason.StaleCopy::new)
                .or(() ->
                        isTargetSuspected(migration, cluster)
                                ? Optional.of(new AbortReason.TargetSuspected())
                                : Optional.empty());
    }

    /// Returns whether the service might fail on the target. A VM that is cut off already has nothing to lose.
    private static boolean isTargetSuspected(RunningMigration migration, Snapshot cluster) {
        String vm = migration.resource();
        Predicate<NodeName> lacksNetwork =
                host -> PublishedFacts.networkDefects(cluster.document(), host).containsKey(vm);
        List<SuspectedHost> suspects = cluster.observe().suspectedHosts();
        return (lacksNetwork.test(migration.target())
                        || SuspectedHost.stopAll(suspects)
                        || SuspectedHost.hosts(suspects).contains(migration.target()))
                && !lacksNetwork.test(migration.source())
                && suspects.stream()
                        .noneMatch(it -> it.vm().equals(vm) && it.host().equals(migration.source()))
                && !CibValues.attribute(cluster.document(), migration.source(), UnfitHosts.FORCED)
                        .map(it -> List.of(it.split(",")))
                        .orElse(List.of())
                        .contains(vm);
    }

    /// Returns the migrations whose `migrate_to` is running, in the order of the CIB.
    public static List<RunningMigration> candidates(Snapshot cluster) {
        return OperationHistories.of(cluster.document()).migrations().stream()
                .filter(it -> it.isDeparture() && it.isPending())
                .flatMap(it -> cluster.observe().runningMigration(it.resource()).stream())
                .distinct()
                .toList();
    }
}
