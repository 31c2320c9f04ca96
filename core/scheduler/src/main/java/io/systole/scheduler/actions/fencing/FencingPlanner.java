package io.systole.scheduler.actions.fencing;

import io.systole.model.Behavior;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.ActionReason;
import io.systole.scheduler.actions.plan.MoveKind;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.planning.FencingRequests;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.inventory.ClusterOptions;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.FencingReason;
import io.systole.scheduler.facts.situation.NodeCondition;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Decides which nodes are fenced or shut down, and plans these actions and their order.
///
/// With `evacuate-before-fencing` a node that still answers is *evacuated* first: its VMs migrate away. A *guest node* is a VM that
/// Pacemaker uses as a node. `draft.order(a, b, …)` puts `a` before `b`; each [OrderFlag] says what else that implies.
public final class FencingPlanner {
    private final PlanDraft draft;
    private final FencingRequests fencingRequests;
    private final Situation situation;
    private final Assignment assignment;
    private final ClusterOptions options;
    private final FencingConsequences consequences;

    private FencingPlanner(Planning planning) {
        this.draft = planning.draft();
        this.fencingRequests = planning.fencingRequests();
        this.situation = planning.situation();
        this.assignment = planning.assignment();
        this.options = situation.options();
        this.consequences = new FencingConsequences(planning);
    }

    public static void plan(Planning planning) {
        new FencingPlanner(planning).plan();
    }

    private void plan() {
        // As in Pacemaker, no node is fenced if no resource is managed.
        boolean anyManaged = situation.inventory().all().stream().anyMatch(assignment::isManaged);
        // The fencing or shutdown of the DC, if there is one.
        Optional<Action> dcDown = Optional.empty();
        var fencings = new ArrayList<Action>();
        var shutdowns = new ArrayList<Action>();
        for (Node node : situation.nodes()) {
            NodeCondition condition = assignment.of(node);
            boolean isDc = situation.dc().filter(node::equals).isPresent();
            if (node.isGuest()) {
                if (condition.contact().needsReset() && anyManaged && situation.canFence(node))
                    fenceGuestNode(node);
                continue;
            }
            if (anyManaged && condition.unclean() && situation.canFence(node)) {
                if (waitsForEvacuation(node)) {
                    consequences.postpone(node, fencingRequests.fencing(node));
                    continue;
                }
                Action fence = fenceNode(node);
                if (isDc) dcDown = Optional.of(fence);
                else {
                    // Without `concurrent-fencing`, the nodes are fenced one after the other.
                    if (!options.concurrentFencing() && !fencings.isEmpty()) {
                        draft.order(fencings.getLast(), fence, OrderFlag.PLAIN);
                    }
                    fencings.add(fence);
                }
            } else if (isShutdownDue(node)) {
                Action shutdown = shutDown(node);
                if (isDc) dcDown = Optional.of(shutdown);
                else shutdowns.add(shutdown);
            }
        }
        if (dcDown.isPresent()) orderDcLast(dcDown.get(), fencings, shutdowns);
    }

    /// Whether this plan shuts the node down. The shutdown is left for a later plan while a resource is held on the node,
    /// or a VM there has no stop to wait for.
    private boolean isShutdownDue(Node node) {
        NodeCondition condition = assignment.of(node);
        return node.isClusterNode()
                && condition.online()
                && condition.shuttingDown()
                && !assignment.holds().hasHoldOn(node)
                && !hasVmWithoutStop(node);
    }

    /// Whether the node is to be evacuated before it is fenced, and a resource can't leave it yet.
    private boolean waitsForEvacuation(Node node) {
        return assignment.of(node).isBeingEvacuated() && assignment.holds().hasHoldOn(node);
    }

    /// Whether the node has a VM for which no stop is planned, so that a shutdown would not wait for the VM. That happens
    /// if the plan finishes a migration to the node, or leaves a VM alone that is stray or in doubt, and may run there.
    private boolean hasVmWithoutStop(Node node) {
        if (!situation.follows(Behavior.WAIT_BEFORE_SHUTDOWN)) return false;
        return situation.inventory().all().stream()
                .map(it -> situation.of(it).migrations())
                .anyMatch(
                        it -> it.isMigratingTo(node) || it.state().possibleNodes().contains(node));
    }

    /// Orders the fencing or shutdown of the DC last, because the DC carries out the transition.
    private void orderDcLast(Action down, List<Action> fencings, List<Action> shutdowns) {
        if (down.is(Task.SHUTDOWN))
            for (Action shutdown : shutdowns) draft.order(shutdown, down, OrderFlag.PLAIN);
        if (fencings.isEmpty()) return;
        if (options.concurrentFencing())
            for (Action fence : fencings) draft.order(fence, down, OrderFlag.PLAIN);
        else draft.order(fencings.getLast(), down, OrderFlag.PLAIN);
    }

    private Action fenceNode(Node node) {
        Action fence = fencingRequests.require(node);
        if (assignment.of(node).isBeingEvacuated()) awaitEvacuation(node, fence);
        consequences.plan(node, fence);
        if (assignment
                .of(node)
                .fencing()
                .filter(it -> it.reason() == FencingReason.OfNode.FORGOTTEN)
                .isPresent()) delayProbes(fence);
        return fence;
    }

    /// The result of any probe would erase the sign by which the next plan recognizes a forgotten peer.
    private void delayProbes(Action fence) {
        for (Action action : List.copyOf(draft.actions()))
            if (action.isProbe()) draft.order(fence, action, OrderFlag.PLAIN);
    }

    /// Orders the fencing after the last step (`migrate_from`) of each live migration away from the node.
    private void awaitEvacuation(Node node, Action fence) {
        for (Action action : List.copyOf(draft.actions())) {
            if (action.primitive().isEmpty()) continue;
            boolean leaves =
                    action.is(Task.MIGRATE_FROM)
                            && draft.moveOf(action.primitive().get())
                                    instanceof MoveKind.Live(var from, var _, var _)
                            && from == node;
            if (leaves) draft.order(action, fence, OrderFlag.PLAIN);
        }
    }

    /// Plans the fencing of a guest node that needs a *reset*: the stop or restart of its launcher. No fence device takes
    /// part, so the fencing is a pseudo-action that follows the launcher's stop.
    private void fenceGuestNode(Node node) {
        var launcher = node.launcher();
        boolean comesBack =
                launcher.isPresent() && !draft.all(launcher.get(), Task.START).isEmpty();
        Action reset = fencingRequests.fencing(node, comesBack ? "reboot" : "off");
        reset.require();
        reset.suggestReason(new ActionReason.Remark("guest is unclean"));
        reset.setPseudo(true);
        reset.setRunnable(true);
        var stops = launcher.map(this::stopsOf).orElse(List.of());
        for (Action stop : stops) {
            // If the fencing of the VM's host replaces the stop, the guest node waits for that
            // fencing.
            boolean isImplied = stop.isPseudo() && stop.node().isPresent();
            Action first = isImplied ? fencingRequests.fencing(stop.node().get()) : stop;
            // The node counts as fenced only if the stop can run, and whenever the stop happens.
            draft.order(first, reset, OrderFlag.GATE, OrderFlag.PULLS_THEN);
        }
        // Without a stop of the launcher, the fencing follows the stop of the node's connection.
        if (stops.isEmpty())
            node.connection()
                    .flatMap(connection -> draft.newest(connection, Task.STOP))
                    .ifPresent(leave -> draft.order(leave, reset, OrderFlag.PLAIN));
        consequences.plan(node, reset);
    }

    /// Returns the stops that fence a guest node. Pacemaker waits for only one stop. But a VM with stops on two hosts may run on
    /// either, so the resources inside may start elsewhere only after both stops.
    private List<Action> stopsOf(Primitive vm) {
        return situation.follows(Behavior.KEEP_GUEST_NODES)
                ? draft.all(vm, Task.STOP)
                : draft.newest(vm, Task.STOP).stream().toList();
    }

    /// Plans the shutdown, after all resources have left the node. A resource that can't be stopped keeps the node up.
    private Action shutDown(Node node) {
        Action shutdown =
                draft.clusterAction("do_shutdown-" + node.name(), Task.SHUTDOWN, Optional.of(node));
        shutdown.require();
        // The controller does not wait for a result of this step.
        shutdown.setMeta("op_no_wait", "true");
        for (Action stop : List.copyOf(draft.actions())) {
            if (!stop.is(Task.STOP) || !stop.isOn(node) || stop.resource().isEmpty()) continue;
            Resource resource = stop.resource().get();
            // The shutdown does not wait for what the cluster leaves alone on purpose. It does wait
            // for a blocked resource.
            if (situation.of(resource).maintenance() || assignment.of(node).maintenance()) continue;
            if (!assignment.isManaged(resource) && !assignment.isBlocked(resource)) continue;
            stop.require();
            draft.order(stop, shutdown, OrderFlag.PLAIN, OrderFlag.GATE);
        }
        return shutdown;
    }
}
