package io.systole.scheduler.actions.operation;

import io.systole.model.Behavior;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.actions.migration.ArrivalMonitorPlanner;
import io.systole.scheduler.actions.migration.LiveMigrationActions;
import io.systole.scheduler.actions.migration.MigrationDecision;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.ActionReason;
import io.systole.scheduler.actions.plan.MoveKind;
import io.systole.scheduler.actions.plan.Necessity;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.actions.recurring.RecurringMonitors;
import io.systole.scheduler.facts.inventory.MultipleActive;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.situation.FencingReason;
import io.systole.scheduler.facts.situation.RecoveryNeed.FencingWanted;
import io.systole.scheduler.facts.situation.ResourceActivity;
import java.util.List;
import java.util.Optional;

/// Plans the operations that take one primitive from its current node and role to the assigned ones, including its monitors and
/// live migration.
///
/// A resource that stays where it is still gets an optional stop and start. Orders can turn these into a restart.
///
/// A migration is *half done* if its `migrate_to` has succeeded, and its `migrate_from` is due or pending.
final class PrimitiveOperations {
    private final Planning planning;
    private final PlanDraft draft;
    private final Primitive resource;
    private final ResourceActivity activity;
    private final Role role;
    private final Role nextRole;
    private final Optional<Node> current;
    private final Optional<Node> assigned;
    private final MoveKind move;

    /// Whether the resource is active on several nodes and has `multiple-active=stop_unexpected`. It then keeps running on
    /// its assigned node, the *expected* one, and is stopped on all others.
    private final boolean stopsOnlyUnexpected;

    private PrimitiveOperations(Planning planning, Primitive resource) {
        this.planning = planning;
        this.draft = planning.draft();
        this.resource = resource;
        this.activity = planning.situation().of(resource);
        this.role = planning.assignment().currentRole(resource);
        this.nextRole = planning.assignment().effectiveNextRole(resource);
        this.current = planning.situation().currentNode(resource);
        this.assigned = planning.assignment().node(resource);
        this.move =
                new MigrationDecision(planning.situation(), planning.assignment())
                        .of(resource, planning.drift());
        this.stopsOnlyUnexpected =
                isMultiplyActive()
                        && resource.options().multipleActive() == MultipleActive.STOP_UNEXPECTED;
    }

    static void plan(Planning planning, Primitive resource) {
        new PrimitiveOperations(planning, resource).plan();
    }

    private void plan() {
        draft.moves(resource, move);
        stopLeftovers();
        boolean stopNeeded = needsStop();
        // A start that is still running, or that a new agent needs, is in the graph even if
        // optional.
        if (activity.startPending() || planning.drift().agentChanged(resource)) {
            draft.obtain(resource, Task.START, assigned, Necessity.OPTIONAL).show();
        }
        planRestart(stopNeeded || startAlreadyRequired());
        for (var change : RoleStep.from(role, nextRole))
            step(change.step(), assigned, Necessity.REQUIRED, /* restarting= */ false);
        orderLeftoversFirst();
        RecurringMonitors.plan(planning, resource);
        if (move instanceof MoveKind.Live live)
            new LiveMigrationActions(draft, resource, live, planning.situation()).plan();
        ArrivalMonitorPlanner.plan(draft, resource, move, planning.situation());
    }

    /// Plans the stop of each leftover of a migration.
    private void stopLeftovers() {
        for (Node node : activity.migrations().leftovers()) {
            Action cleanUp = draft.obtain(resource, Task.STOP, node, Necessity.REQUIRED);
            fenceIfUnreachable(cleanUp);
            // The mark keeps this stop from making the start required, as the stop of a restart
            // does.
            cleanUp.markAsAbortingMigration();
            // The stop interrupts nothing if the resource has to stay on a certain node for now, or
            // is lost with its host. It then doesn't wait for the resource's dependants.
            if (activity.requiredNode().isPresent() || isLostWithItsHost()) cleanUp.markAsCleanUp();
        }
    }

    /// Whether the resource is active only on lost hosts.
    ///
    /// Fencing these hosts deletes the record of the resource's migration, and a leftover on another host would then be
    /// mistaken for the resource. So the leftover's stop must not wait for dependants, which may wait for the fencing.
    private boolean isLostWithItsHost() {
        var situation = planning.situation();
        return situation.follows(Behavior.PROBE_AFTER_FAILED_MIGRATION)
                && activity.isActive()
                && activity.active().stream().noneMatch(it -> situation.of(it).isReachable());
    }

    /// Stops the leftovers of a migration before the failed resource itself. Otherwise a paused domain on another host would be
    /// mistaken for the resource.
    private void orderLeftoversFirst() {
        if (!activity.failed()
                || !planning.situation().follows(Behavior.PROBE_AFTER_FAILED_MIGRATION)) return;
        for (Node node : activity.active()) {
            if (activity.migrations().leftovers().contains(node)
                    || !planning.assignment().of(node).isClean()) continue;
            for (Action stop : draft.actionsOn(resource, Task.STOP, node))
                for (Node other : activity.migrations().leftovers())
                    for (Action cleanUp : draft.actionsOn(resource, Task.STOP, other))
                        draft.relate(cleanUp, stop, OrderFlag.PLAIN);
        }
    }

    private boolean isMoving() {
        return !(move instanceof MoveKind.None);
    }

    /// Whether the resource must be stopped where it is active. A blocked resource gets a stop, too, as in Pacemaker. That
    /// stop can't run, and so blocks the actions that need it.
    private boolean needsStop() {
        if (isMoving()) return true;
        if (activity.halfDone().isPresent()) return true;
        if (isMultiplyActive()) {
            boolean stops =
                    switch (resource.options().multipleActive()) {
                        case STOP_START, STOP_UNEXPECTED -> true;
                        case STOP_ONLY, BLOCK -> false;
                    };
            if (stops) return true;
        }
        if (activity.failed() && activity.stopToRecover()) return true;
        return !activity.failed() && isBlocked();
    }

    /// Whether the resource is blocked. A resource in doubt doesn't count: it is unmanaged only until its location is known.
    private boolean isBlocked() {
        return planning.assignment().isBlocked(resource) && !activity.isLocationUncertain();
    }

    /// Whether the resource is active on several nodes. A half-done migration doesn't count, because the resource is
    /// expected on both nodes.
    private boolean isMultiplyActive() {
        if (activity.halfDone().isPresent()) return false;
        // A resource that needn't wait for fencing counts only on the clean nodes.
        if (resource.options().requires().needsFencing()) return activity.active().size() > 1;
        int clean = 0;
        for (Node node : activity.active()) if (planning.assignment().of(node).isClean()) clean++;
        return clean > 1;
    }

    /// Whether an earlier stage has made the start required, because the definition has changed. This is tested only for a
    /// running instance of a promotable clone, whose roles are those above `STARTED`. The test obtains the start, and so
    /// creates it as an optional action if it is missing.
    private boolean startAlreadyRequired() {
        boolean mayRestart =
                !isMoving()
                        && !activity.failed()
                        && !planning.assignment().isBlocked(resource)
                        && role.above(Role.STARTED)
                        && current.isPresent()
                        && assigned.isPresent();
        return mayRestart
                && draft.obtain(resource, Task.START, assigned, Necessity.OPTIONAL).isRequired();
    }

    /// Whether a failure is recovered without a stop, so that the resource only has to be promoted again.
    private boolean promoteNeeded() {
        return !isMoving()
                && activity.failed()
                && !activity.stopToRecover()
                && nextRole == Role.PROMOTED;
    }

    /// Plans the steps down to stopped and back to the current role. They are required only if the resource must stop.
    private void planRestart(boolean stopNeeded) {
        Necessity need = Necessity.requiredIf(stopNeeded);
        for (var change : RoleStep.from(role, Role.STOPPED))
            step(change.step(), current, need, /* restarting= */ true);
        // A resource that is going down, or is blocked, does not return to its current role.
        if (role.above(nextRole) || isBlocked()) return;
        for (var change : RoleStep.from(Role.STOPPED, role)) {
            boolean required = stopNeeded || (change.leadsTo() == Role.PROMOTED && promoteNeeded());
            step(change.step(), assigned, Necessity.requiredIf(required), /* restarting= */ true);
        }
    }

    /// @param restarting whether the step belongs to [#planRestart], and not to the change to the next role
    private void step(RoleStep step, Optional<Node> node, Necessity need, boolean restarting) {
        switch (step) {
            case STOP -> stop(need, restarting);
            case START -> start(node, need, restarting);
            case PROMOTE -> promote(node, need, restarting);
            case DEMOTE -> demote(need, restarting);
        }
    }

    /// Whether a multiply active resource may stay on this node while it is stopped on others.
    private boolean isExpected(Node node, boolean restarting) {
        return stopsOnlyUnexpected
                && restarting
                && nextRole.above(Role.STOPPED)
                && assigned.filter(node::equals).isPresent();
    }

    /// Plans a stop on each node where the resource is active. If a half-done migration is resumed, its target is spared,
    /// and the stop that cleans up its source is required.
    private void stop(Necessity need, boolean restarting) {
        boolean resumes = move instanceof MoveKind.Live live && live.resumed();
        for (Node node : List.copyOf(activity.active())) {
            if (isExpected(node, restarting)) continue;
            if (resumes && planning.assignment().isOn(resource, node)) continue;
            Action stop =
                    draft.obtain(resource, Task.STOP, node, resumes ? Necessity.REQUIRED : need);
            fenceIfUnreachable(stop);
            if (assigned.isEmpty()) stop.setReason(ActionReason.Own.NO_NODE);
            else if (restarting && stopsOnlyUnexpected)
                stop.setReason(ActionReason.Own.ACTIVE_TWICE);
            if (!planning.assignment().isManaged(resource)) stop.setRunnable(false);
            planning.fencingRequests().unfenceAfter(stop);
        }
    }

    /// Plans a start. It becomes required only if it can run. On the expected node it is a pseudo-action, because the
    /// resource has not been stopped there.
    private void start(Optional<Node> node, Necessity need, boolean restarting) {
        Action start = draft.obtain(resource, Task.START, node, Necessity.OPTIONAL);
        planning.fencingRequests().unfenceBefore(start, need);
        if (start.isRunnable() && need == Necessity.REQUIRED) {
            draft.obtain(resource, Task.START, node, need);
        }
        if (node.isPresent() && isExpected(node.get(), restarting)) start.setPseudo(true);
        // A disabled VM counts as running if someone has started it by hand, as a stray guest. Its
        // start is blocked, so that the resources that were stopped with the VM don't start again.
        if (activity.migration() instanceof MigrationState.Stray
                && resource.targetRole() == Role.STOPPED) start.setRunnable(false);
    }

    /// Plans a promotion. If the start on the node can't run, no promotion is added, and those that exist can't run either.
    private void promote(Optional<Node> node, Necessity need, boolean restarting) {
        boolean impossible =
                node.map(n ->
                                draft.actionsOn(resource, Task.START, n).stream()
                                        .anyMatch(s -> !s.isRunnable()))
                        .orElse(false);
        if (impossible) {
            for (Action promote : draft.actionsOn(resource, Task.PROMOTE, node.get()))
                promote.setRunnable(false);
            return;
        }
        Action promote = draft.obtain(resource, Task.PROMOTE, node, need);
        if (node.isPresent() && isExpected(node.get(), restarting)) promote.setPseudo(true);
    }

    private void demote(Necessity need, boolean restarting) {
        for (Node node : List.copyOf(activity.active())) {
            if (!isExpected(node, restarting)) draft.obtain(resource, Task.DEMOTE, node, need);
        }
    }

    /// Requests fencing if a resource has to be stopped on a node that is offline.
    private void fenceIfUnreachable(Action stop) {
        Node node = stop.node().orElseThrow();
        var condition = planning.assignment().of(node);
        if (condition.online() || condition.unclean() || node.isGuest()) return;
        if (!planning.assignment().isManaged(stop.resource().orElseThrow())) return;
        planning.markLost(
                List.of(
                        new FencingWanted(
                                node,
                                FencingReason.OfNode.STOP_IMPOSSIBLE,
                                /* considerPriorityDelay= */ false)));
    }
}
