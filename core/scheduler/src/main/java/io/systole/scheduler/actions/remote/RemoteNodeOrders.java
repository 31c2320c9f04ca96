package io.systole.scheduler.actions.remote;

import static io.systole.scheduler.actions.plan.ActionOrder.side;

import io.systole.model.Behavior;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.OrderFlags;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.FencingReason;
import io.systole.scheduler.facts.situation.RecoveryNeed;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Orders actions on remote and guest nodes relative to the connections to these nodes. An action needs the connection, so
/// it comes after the connection's start, or before its stop. If the connection can't be had, the node's fencing is
/// requested.
///
/// The rules are Pacemaker's, except where they name `continuity`. `side` makes one end of an order, and the flags mean:
///
/// - `PLAIN` only puts two actions in sequence.
/// - With `GATE` the later action can't run unless the earlier one can.
/// - With `PULLS_THEN` the later action is required if the earlier one is.
/// - With `PULLS_FIRST` a required stop of the connection keeps the earlier action from being part of a live migration.
/// - With `LEAVES_FIRST` the resource leaves the node before the connection stops, and may do so live.
/// - `CLUSTER_MADE` is needed because any other order between a guest node and its own VM is dropped.
public final class RemoteNodeOrders {
    private final PlanDraft draft;
    private final Situation situation;
    private final Assignment assignment;
    private final Map<Node, RecoveryNeed.FencingWanted> demands = new LinkedHashMap<>();

    private RemoteNodeOrders(Planning planning) {
        this.draft = planning.draft();
        this.situation = planning.situation();
        this.assignment = planning.assignment();
    }

    /// Requests fencing of remote nodes whose connection is unrecoverable. It does nothing with
    /// `enable-startup-probes=false`; [#add] still requests it for a node on which a resource must be stopped.
    public static void fenceUnreachable(Planning planning) {
        var situation = planning.situation();
        var assignment = planning.assignment();
        if (!situation.options().startupProbes()) return;
        var remotes = new RemoteNodeOrders(planning);
        for (Node node : situation.nodes()) {
            boolean remote = node.kind() == Node.Kind.REMOTE && node.connection().isPresent();
            if (remote
                    && !assignment.of(node).online()
                    && RemoteState.of(node, situation, assignment) == RemoteState.FAILED) {
                remotes.requestFencing(node, FencingReason.OfNode.CONNECTION_HAS_NO_HOST);
            }
        }
        planning.markLost(List.copyOf(remotes.demands.values()));
    }

    /// Adds the orders, and requests fencing of nodes whose resources can't be reached any more.
    public static void add(Planning planning) {
        var remotes = new RemoteNodeOrders(planning);
        if (!planning.situation().inventory().hasRemoteNodes()) return;
        // The newest action comes first, as in Pacemaker.
        for (Action action : List.copyOf(planning.draft().actions()).reversed())
            remotes.order(action);
        planning.markLost(List.copyOf(remotes.demands.values()));
    }

    private void requestFencing(Node node, FencingReason reason) {
        demands.putIfAbsent(
                node,
                new RecoveryNeed.FencingWanted(node, reason, /* considerPriorityDelay= */ false));
    }

    private void order(Action action) {
        if (action.primitive().isEmpty() || action.isPseudo()) return;
        Primitive resource = action.primitive().get();
        // The failures of a connection are cleared before it is started again.
        if (action.is(Task.CLEAR_FAILCOUNT) && resource.isConnection()) {
            draft.order(action, side(resource, Task.START), OrderFlag.PLAIN);
            return;
        }
        if (action.node().isEmpty() || !action.node().get().isPacemakerRemote()) return;
        Node node = action.node().get();
        if (node.connection().isEmpty()) return;
        Primitive connection = node.connection().get();
        // A resource that moves to this node is stopped elsewhere only after the node is connected.
        if (action.is(Task.START)) {
            for (Action stop : draft.all(resource, Task.STOP)) {
                if (!stop.isOn(node))
                    draft.order(side(connection, Task.START), stop, OrderFlag.PLAIN);
            }
        }
        if (connection.launcher().isPresent())
            onGuest(action, connection, connection.launcher().get());
        else onRemote(action, node, connection);
    }

    /// Orders an action on a guest node, whose VM or container is `launcher`. A recurring monitor is started again with
    /// each new connection.
    private void onGuest(Action action, Primitive connection, Primitive launcher) {
        boolean launcherFailed = situation.of(launcher).failed();
        switch (action.task()) {
            case Task.START, Task.PROMOTE -> {
                draft.order(
                        side(launcher, Task.START),
                        action,
                        OrderFlag.PULLS_THEN,
                        OrderFlag.GATE,
                        OrderFlag.CLUSTER_MADE);
                afterConnection(action, connection);
            }
            case Task.STOP, Task.DEMOTE, Task.MIGRATE_TO, Task.MIGRATE_FROM -> {
                // The recovery of the guest's VM ends everything inside it.
                if (launcherFailed) return;
                if (isClosedUnderContinuity(connection)) onDisconnectedGuest(action, connection);
                else draft.order(action, side(connection, Task.STOP), OrderFlag.CLUSTER_MADE);
            }
            case Task.CANCEL -> {} // to cancel a monitor on a guest node takes no new connection
            default -> {
                if (action.isRecurring() && action.is(Task.MONITOR))
                    afterConnection(action, connection, OrderFlag.PULLS_THEN);
                else if (action.isProbe() && isOpenUnderContinuity(connection))
                    beforeConnectionEnds(action, connection, OrderFlag.PLAIN);
                else afterConnection(action, connection);
            }
        }
    }

    /// Whether the guest node is connected. Only `continuity` then probes the node before its connection stops.
    private boolean isOpenUnderContinuity(Primitive connection) {
        return situation.follows(Behavior.KEEP_GUEST_NODES) && situation.of(connection).isActive();
    }

    /// Whether the connection is closed while the resources inside keep running, as after an aborted migration. That
    /// happens only under `continuity`.
    private boolean isClosedUnderContinuity(Primitive connection) {
        return situation.follows(Behavior.KEEP_GUEST_NODES) && !situation.of(connection).isActive();
    }

    /// Orders the action after the connection is opened again or, if it won't be, requests the guest's fencing.
    private void onDisconnectedGuest(Action action, Primitive connection) {
        boolean isOpenedAgain =
                assignment.node(connection).isPresent()
                        && assignment.nextRole(connection) != Role.STOPPED;
        if (isOpenedAgain) afterConnection(action, connection);
        else
            requestFencing(
                    action.node().orElseThrow(),
                    FencingReason.OfNode.ACTIVE_BEHIND_CLOSED_CONNECTION);
    }

    /// Orders an action on a remote node, by the state that the node's connection has during the transition: it stays up
    /// (`ALIVE`), moves to another host (`RECONNECTING`), ends in an orderly way (`STOPPED`), is down for now
    /// (`UNKNOWN`), or is unrecoverable (`FAILED`). A recurring monitor is started again with each new connection.
    private void onRemote(Action action, Node node, Primitive connection) {
        RemoteState state = RemoteState.of(node, situation, assignment);
        switch (action.task()) {
            case Task.START, Task.PROMOTE -> {
                // After a failure, each start of the connection also requires this action.
                if (state == RemoteState.FAILED)
                    afterConnection(action, connection, OrderFlag.PULLS_THEN);
                else afterConnection(action, connection);
            }
            case Task.STOP, Task.MIGRATE_TO, Task.MIGRATE_FROM ->
                    orderStopOrMigration(action, node, connection, state);
            case Task.DEMOTE -> {
                // As in Pacemaker, a demotion is ordered only if the connection has to be opened
                // first. Unlike on a guest node, it gets no order before the connection's stop; the
                // resource's stop, which follows the demotion, has that order.
                if (state == RemoteState.RECONNECTING || state == RemoteState.UNKNOWN)
                    afterConnection(action, connection);
            }
            default -> {
                if (action.isRecurring() && !action.is(Task.CANCEL))
                    afterConnection(action, connection, OrderFlag.PULLS_THEN);
                else orderOtherAction(action, node, connection, state);
            }
        }
    }

    /// Orders a stop or migration before the connection's stop if the connection is up or is to be stopped, and otherwise
    /// after its start. If the connection is unrecoverable, only fencing can stop the resource.
    private void orderStopOrMigration(
            Action action, Node node, Primitive connection, RemoteState state) {
        switch (state) {
            case ALIVE, STOPPED -> leavingBeforeConnectionEnds(action, connection);
            case RECONNECTING -> afterConnection(action, connection);
            case UNKNOWN -> {
                if (assignment.nextRole(connection) == Role.STOPPED) {
                    leavingBeforeConnectionEnds(action, connection);
                } else {
                    afterConnection(action, connection);
                }
            }
            case FAILED ->
                    requestFencing(node, FencingReason.OfNode.ACTIVE_BEHIND_FAILED_CONNECTION);
        }
    }

    /// Orders a probe, a cancellation or a similar action. If a probe is impossible, only fencing makes the node's state
    /// known.
    private void orderOtherAction(
            Action action, Node node, Primitive connection, RemoteState state) {
        if (state == RemoteState.FAILED && action.is(Task.MONITOR)) {
            requestFencing(node, FencingReason.OfNode.UNKNOWN_BEHIND_FAILED_CONNECTION);
        }
        boolean ends = state == RemoteState.STOPPED && situation.of(connection).isActive();
        if (ends) beforeConnectionEnds(action, connection, OrderFlag.GATE);
        else afterConnection(action, connection);
    }

    private void afterConnection(Action action, Primitive connection, OrderFlag... more) {
        var flags = OrderFlags.of(OrderFlag.GATE, more).with(OrderFlag.CLUSTER_MADE);
        draft.order(side(connection, Task.START), action, flags);
    }

    /// Resources leave a remote node before its connection ends.
    ///
    /// In Pacemaker this order prevents the resources' live migration. Under `continuity` they may migrate live, because a VM
    /// that has migrated elsewhere no longer needs the connection. Either way the connection's stop waits for them.
    private void leavingBeforeConnectionEnds(Action action, Primitive connection) {
        OrderFlag flag =
                situation.follows(Behavior.KEEP_GUEST_NODES)
                        ? OrderFlag.LEAVES_FIRST
                        : OrderFlag.PULLS_FIRST;
        beforeConnectionEnds(action, connection, flag);
    }

    private void beforeConnectionEnds(Action action, Primitive connection, OrderFlag flag) {
        draft.order(action, side(connection, Task.STOP), flag, OrderFlag.CLUSTER_MADE);
    }
}
