package io.systole.scheduler.situation;

import io.systole.model.Role;
import io.systole.model.TaskName;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.migrationhistory.AvoidedTarget;
import io.systole.scheduler.migrationhistory.ChangeDoubt;
import io.systole.scheduler.migrationhistory.MigrationState;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The current state of one resource according to its history.
///
/// A collective has the highest role of its children and all their nodes.
///
/// @param role           current role
/// @param requestedRole  the role it must have if history or configuration limit it; UNKNOWN: no limit
/// @param active         nodes where it is or may be active, in the order of reading
/// @param knownOn        nodes where its state is known, so that no probe is needed
/// @param managed        the cluster may act on it
/// @param blocked        it has failed and can't be recovered: nothing may be done to it
/// @param maintenance    unmanaged because of maintenance
/// @param failed         a failure must be recovered
/// @param stopToRecover  the recovery needs a stop
/// @param startPending   a start is in progress
/// @param failureIgnored a failure is ignored
/// @param migratable     configuration and history allow live migration
/// @param migration      how far its latest live migration has come
/// @param danglingSources nodes from which it has migrated away and where it must still be stopped
/// @param pending        an operation in progress (never a probe)
/// @param monitorPending a recurring monitor is in progress (for display)
/// @param historyId      the name of this instance in the histories, if it is different
/// @param lock           shutdown lock
/// @param settlesMigration the state of its migration decides its node for now, wherever it is preferred
/// @param failedTargets  targets to which live migration has failed, and until when each is avoided
/// @param uncheckedOn    the node where it seems to have arrived live without a check since
/// @param keptAfterChange it went on when its parameters changed, and has not been started since
/// @param missedAfterChange its host can't find it with its changed parameters
/// @param changeDoubt    present while that may be the fault of the parameters
public record Activity(
        Role role,
        Role requestedRole,
        List<Node> active,
        Set<Node> knownOn,
        boolean managed,
        boolean blocked,
        boolean maintenance,
        boolean failed,
        boolean stopToRecover,
        boolean startPending,
        boolean failureIgnored,
        boolean migratable,
        MigrationState migration,
        List<Node> danglingSources,
        Optional<Pending> pending,
        boolean monitorPending,
        Optional<String> historyId,
        Optional<Lock> lock,
        boolean settlesMigration,
        List<AvoidedTarget> failedTargets,
        Optional<Node> uncheckedOn,
        boolean keptAfterChange,
        boolean missedAfterChange,
        Optional<ChangeDoubt> changeDoubt) {

    public record Pending(TaskName task, Node node) {}

    /// @param since epoch seconds
    public record Lock(Node node, long since) {}

    /// Whether it is unknown where it runs, so that nothing may be done to it.
    public boolean isLocationUncertain() {
        return migration.isInDoubt();
    }

    public Optional<MigrationState.AwaitingArrival> halfDone() {
        return migration instanceof MigrationState.AwaitingArrival it
                ? Optional.of(it)
                : Optional.empty();
    }

    /// The node on which it must be in this transition to avoid an interruption. Afterwards it may migrate on.
    public Optional<Node> requiredNode() {
        return settlesMigration ? migration.node() : Optional.empty();
    }

    /// Targets to which live migration isn't tried for some time.
    public List<AvoidedTarget> avoided() {
        return failedTargets.isEmpty()
                ? failedTargets
                : failedTargets.stream().filter(it -> !it.isOver()).toList();
    }

    /// How many live migrations to the node have failed in a row.
    public int migrationFailures(Node target) {
        for (AvoidedTarget failed : failedTargets)
            if (failed.target() == target) return failed.failures();
        return 0;
    }

    /// The same plus the failures to other nodes since its last successful migration.
    public int migrationFailuresInARow(Node target) {
        return failedTargets.stream()
                .filter(it -> it.target() == target || !it.hasMigratedSince())
                .mapToInt(AvoidedTarget::failures)
                .sum();
    }

    /// Whether a migration to the node is under way, and will be finished.
    public boolean isMigratingTo(Node node) {
        return settlesMigration
                && migration.route().filter(it -> it.target().equals(node.name())).isPresent();
    }

    public boolean isActive() {
        return !active.isEmpty();
    }
}
