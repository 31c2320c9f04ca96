package io.systole.scheduler.actions.notification;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.Necessity;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Adds the `notify` operations of a clone's individual instances to the draft, between the pseudo-actions that [Notifications]
/// has planned.
///
/// @param phases the pseudo-actions that begin and confirm the notifications before (`PRE`) and after (`POST`) the task. A phase
///     is missing if the draft has no action for it
/// @param pairs the `notify_*` meta-attributes
record InstanceNotificationPlanner(
        Planning planning,
        TaskName task,
        Map<NotificationPhase, Action> phases,
        Map<String, String> pairs) {
    /// Adds the notifications of the task for all instances.
    ///
    /// @param isPlanned whether any instance has this task in the transition. If none has, nothing is notified,
    ///     except around stops. That exception mirrors Pacemaker
    void write(Resource topLevel, boolean isPlanned) {
        var instances =
                topLevel instanceof Clone clone
                        ? planning.assignment().instances(clone)
                        : List.of(topLevel);
        for (Resource instance : instances)
            instance.forEachPrimitive(primitive -> {
                copyMetaToOperations(primitive);
                if (!isPlanned && !task.equals(Task.STOP)) return;
                if (task.equals(Task.STOP) || task.equals(Task.DEMOTE))
                    notifyAroundStopOrDemote(primitive);
                else notifyAroundStartOrPromote(primitive);
            });
    }

    /// Copies the notification's meta-attributes to the starts, stops, promotions and demotions themselves.
    private void copyMetaToOperations(Primitive primitive) {
        for (Action action : planning.draft().actionsOf(primitive)) {
            if (action.isOptional() || action.node().isEmpty()) continue;
            switch (action.task()) {
                case Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE ->
                        pairs.forEach(action::setMeta);
                default -> {}
            }
        }
    }

    /// Notifies an instance before a stop or demotion, and afterwards if it still runs then. An instance on a node that is
    /// fenced gets no notification.
    private void notifyAroundStopOrDemote(Primitive primitive) {
        if (planning.assignment().currentRole(primitive) == Role.STOPPED) return;
        Optional<Action> stop = planning.draft().newest(primitive, Task.STOP);
        for (Node node : planning.situation().of(primitive).active()) {
            var condition = planning.assignment().of(node);
            // The stop is a pseudo-action if a fencing or a reset of the node implies it.
            boolean isFenced =
                    stop.filter(Action::isPseudo).isPresent()
                            && (condition.unclean() || condition.contact().needsReset());
            if (isFenced) continue;
            notify(primitive, NotificationPhase.PRE, node);
            boolean keepsRunning =
                    task.equals(Task.DEMOTE) || stop.filter(Action::isRequired).isEmpty();
            if (keepsRunning) notify(primitive, NotificationPhase.POST, node);
        }
    }

    /// Notifies an instance after a start or promotion, and before it if the instance already runs then.
    private void notifyAroundStartOrPromote(Primitive primitive) {
        Optional<Node> node = planning.assignment().node(primitive);
        Role next = planning.assignment().nextRole(primitive);
        if (node.isEmpty() || next == Role.STOPPED) return;
        Optional<Action> start = planning.draft().newest(primitive, Task.START);
        boolean cannotStartOnRemoteNode =
                node.get().isPacemakerRemote()
                        && start.filter(action -> !action.isRunnable()).isPresent();
        if (cannotStartOnRemoteNode) return;
        boolean runsBeforehand =
                task.equals(Task.PROMOTE) || start.filter(Action::isRequired).isEmpty();
        if (runsBeforehand) notify(primitive, NotificationPhase.PRE, node.get());
        notify(primitive, NotificationPhase.POST, node.get());
    }

    /// Adds one notification between the pseudo-action that begins the phase and the one that confirms it. The notification
    /// inherits the meta-attributes of the beginning, and is required only if the beginning is.
    private void notify(Primitive primitive, NotificationPhase phase, Node node) {
        var begin = phases.get(phase);
        var done = phases.get(phase.confirmation());
        if (begin == null || done == null) return;
        if (phase == NotificationPhase.POST) delayMonitors(primitive, done);
        if (!begin.isRunnable() || !planning.assignment().of(node).online()) return;
        Necessity need = Necessity.requiredIf(begin.isRequired());
        String key = phase.keyFor(primitive, task);
        Action notification = planning.draft().obtainKeyed(primitive, key, Task.NOTIFY, node, need);
        begin.meta()
                .forEach((name, value) -> {
                    if (!notification.meta().containsKey(name)) notification.setMeta(name, value);
                });
        pairs.forEach(notification::setMeta);
        planning.draft().relate(begin, notification, OrderFlag.PLAIN);
        planning.draft().relate(notification, done, OrderFlag.PLAIN);
        // Instances are still notified of an operation that has already happened.
        if (phase == NotificationPhase.POST) notification.setPriority(Action.DESPITE_ABORT);
    }

    /// Recurring monitors start after all instances have been notified, even if no instance gets a notification.
    private void delayMonitors(Primitive primitive, Action done) {
        for (Action action : planning.draft().actionsOf(primitive)) {
            if (action.isRecurring() && !action.is(Task.CANCEL))
                planning.draft().relate(done, action, OrderFlag.PLAIN);
        }
    }
}
