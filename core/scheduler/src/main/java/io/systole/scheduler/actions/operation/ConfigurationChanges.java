package io.systole.scheduler.actions.operation;

import io.systole.model.Interval;
import io.systole.model.Task;
import io.systole.scheduler.actions.migration.ChangeMonitorPlanner;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.ActionOrder;
import io.systole.scheduler.actions.plan.ActionReason;
import io.systole.scheduler.actions.plan.Necessity;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.drift.DeferredComparison;
import io.systole.scheduler.facts.drift.Difference;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.InconclusiveChange;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.HoldReason;
import java.util.List;
import java.util.Optional;

/// Plans the actions that bring running resources in line with a changed configuration: one for each [Difference].
///
/// A changed parameter usually means a reload or a restart. With `on-change=keep` it takes up to three transitions instead:
///
/// 1. `CheckNeeded`: a one-time *change monitor* looks for the resource with the new parameters. If the monitor finds it,
///    the change is kept.
/// 2. `Inconclusive`: the resource was not found, but the agent may have failed before it looked. A recurring monitor, the
///    *confirmation*, asks again.
/// 3. `Replaced`: the new parameters name another guest, so the resource is restarted.
///
/// `FailedConfirmation` cancels a confirmation that is no longer needed. [InconclusiveChange] explains step 2.
public final class ConfigurationChanges {
    private final PlanDraft draft;
    private final Planning planning;
    private final Situation situation;
    private final Assignment assignment;

    private ConfigurationChanges(Planning planning) {
        this.draft = planning.draft();
        this.planning = planning;
        this.situation = planning.situation();
        this.assignment = planning.assignment();
    }

    public static void plan(Planning planning) {
        var changes = new ConfigurationChanges(planning);
        for (Difference difference : planning.drift().differences()) changes.plan(difference);
    }

    /// Plans the actions for changed bundle connections. Their parameters can be compared only after the containers have been
    /// assigned to hosts.
    public static void planDeferred(Planning planning) {
        var drift = planning.drift();
        var changes = new ConfigurationChanges(planning);
        for (DeferredComparison deferred : drift.deferredComparisons()) {
            var host =
                    deferred.connection()
                            .launcher()
                            .flatMap(container ->
                                    planning.assignment()
                                            .node(container)
                                            .or(() -> planning.situation().currentNode(container)));
            for (Difference difference : drift.settle(deferred, host)) changes.plan(difference);
        }
    }

    private void plan(Difference difference) {
        if (isPostponed(difference)) return;
        switch (difference) {
            case Difference.AgentChanged(var resource, var node) ->
                    draft.obtain(resource, Task.STOP, node, Necessity.REQUIRED);
            case Difference.CleanUp(var resource, var node) -> cleanUp(resource, node);
            case Difference.RestartNeeded(var resource, var task, var interval) ->
                    draft.obtain(
                                    resource,
                                    task,
                                    interval,
                                    /* node= */ Optional.empty(),
                                    Necessity.REQUIRED)
                            .setReason(ActionReason.Own.DEFINITION_CHANGED);
            case Difference.CheckNeeded(var resource, var node, int checkNumber) -> {
                // A resource without a node is stopped anyway.
                if (assignment.node(resource).isPresent())
                    ChangeMonitorPlanner.plan(draft, situation, resource, node, checkNumber);
            }
            case Difference.Inconclusive(var resource, var node, var change) -> {
                // The confirmation is started only once, and only if the resource stays on this
                // node.
                if (change.stage() == InconclusiveChange.Stage.UNCONFIRMED
                        && assignment.isOn(resource, node))
                    ChangeMonitorPlanner.confirm(
                            draft, situation, resource, node, change.attempt());
            }
            case Difference.Replaced(var resource, var _) ->
                    plan(new Difference.RestartNeeded(resource, Task.START, Interval.ONCE));
            case Difference.ReloadNeeded(var resource, var node) -> reload(resource, node);
            // A reload would do, but the start is still running. As in Pacemaker, a stop follows.
            case Difference.StopNeeded(var resource, var node) ->
                    draft.obtain(resource, Task.STOP, node, Necessity.REQUIRED);
            // A recurring operation is started again, although it is running.
            case Difference.Reschedule(var resource, var node, var task, var interval) ->
                    draft.obtain(resource, task, interval, Optional.of(node), Necessity.OPTIONAL)
                            .reschedule();
            case Difference.Cancel cancel -> cancel(cancel);
            // The controller must not wait for the result of this cancellation: it would time out
            // while waiting for the monitor's history entry to be deleted.
            case Difference.FailedConfirmation(var cancel) ->
                    cancel(cancel).setMeta("op_no_wait", "true");
            case Difference.ClearFailures(var resource, var node, var _, var afterFencingOf) ->
                    RecoveryActions.clearFailures(planning, resource, node, afterFencingOf);
            case Difference.Unfence(var device, var node, var reason) ->
                    planning.fencingRequests().unfenceAgain(device, node, reason);
        }
    }

    /// Whether the difference calls for a restart that is postponed, because a dependant that the cluster can't stop needs the
    /// resource.
    private boolean isPostponed(Difference difference) {
        return difference instanceof Difference.RestartNeeded
                && assignment
                        .holds()
                        .holdOf(difference.resource())
                        .filter(it ->
                                it.strength() == Hold.Strength.KEEP_RUNNING
                                        && it.reason() instanceof HoldReason.NeededBy)
                        .isPresent();
    }

    /// Deletes the node's history of the resource, for example after its agent has changed. The deletion comes between the
    /// stop and the start.
    private void cleanUp(Primitive resource, Node node) {
        if (situation.of(resource).failed() || !assignment.of(node).isClean()) return;
        draft.obtain(resource, Task.DELETE, node, Necessity.REQUIRED);
        draft.orderTasks(resource, Task.STOP, Task.DELETE, OrderFlag.PLAIN);
        draft.orderTasks(resource, Task.DELETE, Task.START, OrderFlag.PLAIN);
    }

    /// Plans a reload. It is dropped if the resource is stopped or demoted after all, because the agent then reads the new
    /// parameters anyway.
    private void reload(Primitive resource, Node node) {
        if (!assignment.isManaged(resource) || situation.of(resource).failed()) return;
        draft.reload(resource);
        draft.obtain(resource, Task.RELOAD, node, Necessity.REQUIRED)
                .suggestReason(ActionReason.Own.DEFINITION_CHANGED);
        for (Task down : List.of(Task.STOP, Task.DEMOTE))
            draft.orderTasks(resource, Task.RELOAD, down, OrderFlag.PLAIN, OrderFlag.CANCELS_FIRST);
    }

    private Action cancel(Difference.Cancel difference) {
        Primitive resource = difference.resource();
        Action cancel =
                draft.cancel(resource, difference.task(), difference.interval(), difference.node());
        // If the operation has several results, the call id comes from the first one.
        if (!cancel.meta().containsKey("call-id")) cancel.setMeta("call-id", difference.callId());
        cancel.suggestReason(new ActionReason.Remark(difference.reason()));
        draft.order(ActionOrder.side(resource, Task.STOP), cancel, OrderFlag.PLAIN);
        return cancel;
    }
}
