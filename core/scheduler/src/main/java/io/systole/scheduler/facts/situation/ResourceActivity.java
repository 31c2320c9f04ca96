package io.systole.scheduler.facts.situation;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.hostfact.UnfitHosts;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.migrationhistory.InconclusiveChange;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.migrationhistory.MigrationStatus;
import io.systole.scheduler.facts.service.ServiceHealth;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The state of one resource as the scheduler derives it from the histories: its role, nodes, failures and migrations.
///
/// A collective has the highest role of its children and all their nodes.
///
/// @param role           current role
/// @param requestedRole  the role to which its history or configuration limits it; UNKNOWN: no limit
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
/// @param migrations     the state of its live migrations
/// @param unfit          the hosts that can't run it
/// @param pending        an operation in progress (never a probe)
/// @param historyId      the name of this instance in the histories, if it is different
/// @param lock           shutdown lock
/// @param change         what a change of its parameters has led to
/// @param health         the state of the service inside a VM
public record ResourceActivity(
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
        MigrationStatus migrations,
        UnfitHosts unfit,
        Optional<Pending> pending,
        Optional<String> historyId,
        Optional<Lock> lock,
        Change change,
        ServiceHealth health) {

    /// The outcome of a change of the resource's parameters.
    ///
    /// @param isKept   the resource kept running, and has not been started since
    /// @param isMissed the agent can't find the resource with the new parameters
    /// @param doubt    present while the check of the new parameters (`on-change=keep`) has no clear result
    public record Change(boolean isKept, boolean isMissed, Optional<InconclusiveChange> doubt) {}

    public record Pending(TaskName task, Node node) {}

    /// @param since epoch seconds
    public record Lock(Node node, long since) {}

    /// Returns the state of the latest live migration.
    public MigrationState migration() {
        return migrations.state();
    }

    /// Whether it is unknown where the resource runs, so that nothing may be done to it.
    public boolean isLocationUncertain() {
        return migration().isInDoubt();
    }

    /// Returns the migration if it is half done: `migrate_to` has succeeded, and `migrate_from` is due or pending.
    public Optional<MigrationState.AwaitingArrival> halfDone() {
        return migration() instanceof MigrationState.AwaitingArrival it
                ? Optional.of(it)
                : Optional.empty();
    }

    /// Returns the node to which the state of a migration binds the resource in this transition, whatever its scores are.
    /// For example, a half done migration must end on its target to avoid an interruption. Afterwards it may migrate on.
    public Optional<Node> requiredNode() {
        return migrations.decidesNode() ? migration().node() : Optional.empty();
    }

    /// Whether it keeps its [#requiredNode] even against a higher priority. A VM that has only used up its attempts does not.
    public boolean isBoundToNode() {
        return requiredNode().isPresent() && !(migration() instanceof MigrationState.GivenUp);
    }

    public boolean monitorPending() {
        return pending.filter(it -> it.task().equals(Task.MONITOR)).isPresent();
    }

    public boolean isActive() {
        return !active.isEmpty();
    }

    /// Whether a move to the node can be live. An incompatible host counts only if the VM can't stay, because otherwise it gets a hold.
    public boolean canMigrateTo(Node target) {
        return migratable
                && (!unfit.isIncompatible(target)
                        || unfit.areExcluded()
                        || requiredNode().isPresent());
    }
}
