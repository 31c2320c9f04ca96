package io.systole.scheduler.actions.operation;

import static io.systole.scheduler.actions.plan.ActionOrder.side;

import io.systole.model.Behavior;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.Necessity;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.RecoveryNeed;
import java.util.List;
import java.util.Optional;

/// Turns each [RecoveryNeed] into actions, such as a fencing, the stop of a failed resource or the clearing of expired
/// failures. This happens before the resources' other actions are planned.
public final class RecoveryActions {
    private RecoveryActions() {}

    public static void plan(Planning planning, List<? extends RecoveryNeed> needs) {
        for (RecoveryNeed need : needs) plan(planning, need);
    }

    private static void plan(Planning planning, RecoveryNeed need) {
        var draft = planning.draft();
        switch (need) {
            case RecoveryNeed.FencingWanted demand -> planning.fencingRequests().request(demand);
            case RecoveryNeed.StopWanted(var resource, var node) ->
                    draft.obtain(resource, Task.STOP, node, Necessity.REQUIRED);
            case RecoveryNeed.DemoteWanted(var resource, var node) ->
                    draft.obtain(resource, Task.DEMOTE, node, Necessity.REQUIRED);
            case RecoveryNeed.StopsNotNeeded(var resource, var node) -> {
                for (Action stop : draft.actionsOn(resource, Task.STOP, node)) stop.makeOptional();
            }
            // The optional action stands for the running operation, so that it is not started
            // again.
            case RecoveryNeed.RecurringActive(var resource, var node, var task, var interval) ->
                    draft.obtain(resource, task, interval, Optional.of(node), Necessity.OPTIONAL);
            case RecoveryNeed.FailuresExpired(var resource, var node, var _, var afterFencingOf) ->
                    clearFailures(planning, resource, node, afterFencingOf);
            case RecoveryNeed.ProbeUnanswered(var resource, var node) ->
                    draft.obtain(resource, Task.DELETE, node, Necessity.REQUIRED);
            case RecoveryNeed.HistoryObsolete(var resource, var node) ->
                    draft.obtain(resource, Task.FORGET_HISTORY, node, Necessity.REQUIRED);
        }
    }

    /// Clears the fail count. For a connection whose remote node has to be fenced, this happens after the fencing.
    static Action clearFailures(
            Planning planning, Primitive resource, Node node, Optional<Node> afterFencingOf) {
        var draft = planning.draft();
        Action clear = draft.obtain(resource, Task.CLEAR_FAILCOUNT, node, Necessity.REQUIRED);
        // The controller does not wait for a result of this action.
        clear.setMeta("op_no_wait", "true");
        // The clearing ends the transition, and the next plan would not know of the failure.
        var situation = planning.situation();
        if (situation.follows(Behavior.READ_HIDDEN_FAILURES)
                && situation.of(resource).failed()
                && !resource.isConnection())
            draft.order(
                    side(resource, Task.STOP),
                    clear,
                    OrderFlag.PLAIN,
                    OrderFlag.GATE,
                    OrderFlag.YIELDS);
        // PULLS_THEN: a required fencing also makes the clearing required.
        afterFencingOf.ifPresent(remote ->
                draft.order(
                        planning.fencingRequests().fencing(remote), clear, OrderFlag.PULLS_THEN));
        return clear;
    }
}
