package io.systole.scheduler.order.graph;

import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.Optional;

/// Finds the cluster node through which a step reaches a remote or guest node, and the host of a guest.
record RemoteRoutes(Situation situation, Assignment assignment) {
    /// Returns the cluster node that has the connection to the remote node when the step runs. If the connection moves,
    /// steps that take resources down or migrate them use its old node, and all others its new node.
    Optional<Node> router(PlannedAction action) {
        Node node = action.node().orElseThrow();
        if (!node.isPacemakerRemote() || action.is(Task.FENCE) || node.connection().isEmpty())
            return Optional.empty();
        Primitive connection = node.connection().get();
        Optional<Node> now = situation.currentNode(connection);
        Optional<Node> later = assignment.node(connection);
        if (now.isEmpty()) return later;
        if (later.isEmpty() || now.equals(later)) return now;
        // A connection whose migration is half done is already on its new node. As in Pacemaker,
        // that applies only to remote nodes, not to guest nodes, whose connections have a launcher.
        boolean hasMoved =
                connection.launcher().isEmpty() && situation.of(connection).halfDone().isPresent();
        return precedesMoveOfConnection(taskOf(action)) && !hasMoved ? now : later;
    }

    /// Returns the host of the action's guest node: its present host for a stop or demotion, and its assigned host for a
    /// start, promotion or monitor. Empty for any other action, and if the node is no guest node.
    Optional<Node> physicalHost(PlannedAction action) {
        Node node = action.node().orElseThrow();
        if (!node.isGuest() || node.launcher().isEmpty()) return Optional.empty();
        Primitive launcher = node.launcher().get();
        return switch (taskOf(action)) {
            case Task.STOP, Task.STOPPED, Task.DEMOTE, Task.DEMOTED ->
                    situation.currentNode(launcher);
            case Task.START, Task.RUNNING, Task.MONITOR, Task.PROMOTE, Task.PROMOTED ->
                    assignment.node(launcher);
            default -> Optional.empty();
        };
    }

    /// Returns the action's task; for a notification, the task that it is about.
    private static TaskName taskOf(PlannedAction action) {
        boolean notifies = action.is(Task.NOTIFY) || action.is(Task.NOTIFIED);
        String subject = notifies ? action.meta().get("notify_operation") : null;
        return subject == null ? action.task() : TaskName.of(subject);
    }

    private static boolean precedesMoveOfConnection(TaskName task) {
        return switch (task) {
            case Task.CANCEL, Task.STOP, Task.DEMOTE, Task.MIGRATE_FROM, Task.MIGRATE_TO -> true;
            default -> false;
        };
    }
}
