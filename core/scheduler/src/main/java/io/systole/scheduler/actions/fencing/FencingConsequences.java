package io.systole.scheduler.actions.fencing;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.actions.notification.Notifications;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.Action.Prerequisite;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.List;

/// Applies the fencing of a node to the resources' actions: stops and demotions on that node become pseudo-actions, because
/// the fencing *implies* them. Starts with `requires=fencing`, on any node, wait for the fencing.
///
/// `draft.order(a, b, …)` puts `a` before `b`. The flag `PLAIN` does only that, and `GATE` also blocks `b` if
/// `a` can't run. `CLUSTER_MADE` keeps an order between a guest node and its VM, which would otherwise be dropped.
final class FencingConsequences {
    private final PlanDraft draft;
    private final Situation situation;
    private final Assignment assignment;
    private final Planning planning;

    FencingConsequences(Planning planning) {
        this.draft = planning.draft();
        this.situation = planning.situation();
        this.assignment = planning.assignment();
        this.planning = planning;
    }

    void plan(Node node, Action fence) {
        for (Resource resource : assignment.topLevel()) {
            resource.forEachPrimitive(primitive -> {
                if (!assignment.isManaged(primitive)) return;
                delayStarts(primitive, node, fence);
                implyStops(primitive, node, fence);
                implyDemotes(primitive, node, fence);
            });
        }
    }

    /// Leaves the fencing for a later plan, and with it the starts and promotions that wait for it. The node is not probed
    /// and its facts are not read, so a resource that seems down may run there.
    void postpone(Node node, Action fence) {
        fence.setRunnable(false);
        for (Resource resource : assignment.topLevel()) {
            resource.forEachPrimitive(primitive -> {
                if (!assignment.isManaged(primitive)) return;
                for (Action action : List.copyOf(draft.actionsOf(primitive)))
                    if (bringsUp(action, primitive)
                            && (action.prerequisite() == Prerequisite.FENCING
                                    || mayRunUnprobed(action, primitive, node)))
                        draft.order(fence, action, OrderFlag.PLAIN, OrderFlag.GATE);
            });
        }
    }

    /// Whether the action gives the resource a role in which it does not serve now.
    private boolean bringsUp(Action action, Primitive resource) {
        if (action.is(Task.PROMOTE)) return assignment.currentRole(resource) != Role.PROMOTED;
        return action.is(Task.START) && !situation.isServing(resource);
    }

    /// Orders the resource's actions after the fencing, if their prerequisite calls for it.
    private void delayStarts(Primitive resource, Node node, Action fence) {
        for (Action action : List.copyOf(draft.actionsOf(resource))) {
            // An evacuation must come before the fencing. Other migrations start nothing new, so
            // they need not wait for it either.
            if (action.task().isMigration() && assignment.of(node).isBeingEvacuated()) continue;
            if (action.prerequisite() == Prerequisite.FENCING)
                draft.order(fence, action, OrderFlag.PLAIN);
            else if (mayRunUnprobed(action, resource, node))
                draft.order(fence, action, OrderFlag.PLAIN, OrderFlag.GATE);
        }
    }

    /// Whether this is a start that needs no fencing in general, of a resource that may still be running on the node, because
    /// there is no probe result from it.
    private boolean mayRunUnprobed(Action action, Primitive resource, Node node) {
        return action.prerequisite() == Prerequisite.QUORUM
                && action.is(Task.START)
                && assignment.isAllowed(resource, node)
                && !hasKnownStateOn(resource, node);
    }

    /// Whether the node's history shows the state of the resource. For an anonymous instance, its parent's state counts,
    /// too.
    private boolean hasKnownStateOn(Primitive resource, Node node) {
        if (situation.of(resource).knownOn().contains(node)) return true;
        return !resource.isUnique()
                && resource.parent()
                        .map(parent -> situation.of(parent).knownOn().contains(node))
                        .orElse(false);
    }

    /// Whether a stop or demotion that the fencing replaces has to wait for the fencing.
    private static boolean waitsForFencing(Primitive resource, Node node) {
        return resource.options().requires().needsFencing() || node.isGuest();
    }

    private void implyStops(Primitive resource, Node node, Action fence) {
        for (Action stop : draft.assignAndFindOn(resource, Task.STOP, node)) {
            stop.setPseudo(true);
            stop.setRunnable(true);
            if (waitsForFencing(resource, node)) delayStop(stop, resource, fence);
            Notifications.planAfterFencing(planning, resource, node, fence);
        }
    }

    /// Orders the implied stop after the fencing, and also the stop of the whole group or clone. As in Pacemaker, a part of
    /// a bundle gets no order of its own.
    private void delayStop(Action stop, Primitive resource, Action fence) {
        if (!resource.isBundled()) draft.order(fence, stop, OrderFlag.CLUSTER_MADE);
        draft.newest(resource.top(), Task.STOP)
                .ifPresent(whole -> draft.order(fence, whole, OrderFlag.CLUSTER_MADE));
    }

    /// Replaces the demotions on the node by the fencing. As in Pacemaker, a healthy instance on a clean, online node is
    /// still demoted for real.
    private void implyDemotes(Primitive resource, Node node, Action fence) {
        var condition = assignment.of(node);
        boolean implied =
                !condition.online() || condition.unclean() || situation.of(resource).failed();
        if (!implied) return;
        for (Action demote : draft.assignAndFindOn(resource, Task.DEMOTE, node)) {
            demote.setPseudo(true);
            demote.setRunnable(true);
            if (waitsForFencing(resource, node) && !resource.isBundled()) {
                draft.order(fence, demote, OrderFlag.CLUSTER_MADE, OrderFlag.PLAIN);
            }
        }
    }
}
