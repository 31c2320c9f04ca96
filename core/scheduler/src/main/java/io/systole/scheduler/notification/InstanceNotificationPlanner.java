package io.systole.scheduler.notification;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.inventory.Clone;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.plan.Action;
import io.systole.scheduler.plan.Necessity;
import io.systole.scheduler.plan.OrderFlag;
import io.systole.scheduler.plan.PlanDraft;
import io.systole.scheduler.planning.Planning;
import io.systole.scheduler.situation.Situation;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Adds the `notify` operations of a clone's individual instances to the draft, between the pseudo-actions that [Notifications]
/// has planned.
final class InstanceNotificationPlanner {
    /// The priority of steps that the controller begins even in an aborted transition. With it, instances are still
    /// notified of an operation that has already happened.
    private static final int DESPITE_ABORT = 1_000_000;

    private final PlanDraft draft;
    private final Situation situation;
    private final Assignment assignment;
    private final Resource topLevel;

    InstanceNotificationPlanner(Planning planning, Resource topLevel) {
        this.draft = planning.draft();
        this.situation = planning.situation();
        this.assignment = planning.assignment();
        this.topLevel = topLevel;
    }

    /// Adds the notifications of one task for all instances.
    ///
    /// @param phases the pseudo-actions that begin and confirm the notifications before (`PRE`) and after (`POST`) the task
    /// @param pairs the `notify_*` meta-attributes
    /// @param isPlanned whether any instance has this task in the transition. If none has, nothing is notified,
    ///     except around stops. That exception mirrors Pacemaker
    void write(
            TaskName task,
            NotificationPhases phases,
            Map<String, String> pairs,
            boolean isPlanned) {
        var instances =
                topLevel instanceof Clone clone ? assignment.instances(clone) : List.of(topLevel);
        for (Resource instance : instances)
            instance.forEachPrimitive(primitive -> {
                copyMetaToOperations(primitive, pairs);
                switch (task) {
                    case Task.STOP -> notifyAroundStopOrDemote(primitive, task, phases, pairs);
                    case Task.DEMOTE -> {
                        if (isPlanned) notifyAroundStopOrDemote(primitive, task, phases, pairs);
                    }
                    // The remaining tasks are start and promote.
                    default -> {
                        if (isPlanned) notifyAroundStartOrPromote(primitive, task, phases, pairs);
                    }
                }
            });
    }

    /// Copies the notification's meta-attributes to the starts, stops, promotions and demotions themselves.
    private void copyMetaToOperations(Primitive primitive, Map<String, String> pairs) {
        for (Action action : draft.actionsOf(primitive)) {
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
    private void notifyAroundStopOrDemote(
            Primitive primitive,
            TaskName task,
            NotificationPhases phases,
            Map<String, String> pairs) {
        if (assignment.currentRole(primitive) == Role.STOPPED) return;
        Optional<Action> stop = draft.newest(primitive, Task.STOP);
        for (Node node : situation.of(primitive).active()) {
            var condition = assignment.of(node);
            // The stop is a pseudo-action if a fencing or a reset of the node implies it.
            boolean isFenced =
                    stop.filter(Action::isPseudo).isPresent()
                            && (condition.unclean() || condition.contact().needsReset());
            if (isFenced) continue;
            notify(primitive, NotificationPhase.PRE, task, node, phases, pairs);
            boolean keepsRunning =
                    task.equals(Task.DEMOTE) || stop.filter(Action::isRequired).isEmpty();
            if (keepsRunning) notify(primitive, NotificationPhase.POST, task, node, phases, pairs);
        }
    }

    /// Notifies an instance after a start or promotion, and before it if the instance already runs then.
    private void notifyAroundStartOrPromote(
            Primitive primitive,
            TaskName task,
            NotificationPhases phases,
            Map<String, String> pairs) {
        Optional<Node> node = assignment.node(primitive);
        Role next = assignment.nextRole(primitive);
        if (node.isEmpty() || next == Role.STOPPED) return;
        Optional<Action> start = draft.newest(primitive, Task.START);
        boolean cannotStartOnRemoteNode =
                node.get().isPacemakerRemote()
                        && start.filter(action -> !action.isRunnable()).isPresent();
        if (cannotStartOnRemoteNode) return;
        boolean runsBeforehand =
                task.equals(Task.PROMOTE) || start.filter(Action::isRequired).isEmpty();
        if (runsBeforehand)
            notify(primitive, NotificationPhase.PRE, task, node.get(), phases, pairs);
        notify(primitive, NotificationPhase.POST, task, node.get(), phases, pairs);
    }

    /// Adds one notification between the pseudo-action that begins the phase and the one that confirms it. The notification
    /// inherits the meta-attributes of the beginning, and is required only if the beginning is.
    private void notify(
            Primitive primitive,
            NotificationPhase phase,
            TaskName task,
            Node node,
            NotificationPhases phases,
            Map<String, String> pairs) {
        var begin = phases.at(phase);
        var done = phases.at(phase.confirmation());
        if (begin.isEmpty() || done.isEmpty()) return;
        if (phase == NotificationPhase.POST) delayMonitors(primitive, done.get());
        if (!begin.get().isRunnable() || !assignment.of(node).online()) return;
        Necessity need = begin.get().isRequired() ? Necessity.REQUIRED : Necessity.OPTIONAL;
        String key = primitive.id() + "_" + phase.word() + "_notify_" + task + "_0";
        Action notification = draft.obtainKeyed(primitive, key, Task.NOTIFY, node, need);
        begin.get()
                .meta()
                .forEach((name, value) -> {
                    if (!notification.meta().containsKey(name)) notification.setMeta(name, value);
                });
        pairs.forEach(notification::setMeta);
        draft.relate(begin.get(), notification, OrderFlag.PLAIN);
        draft.relate(notification, done.get(), OrderFlag.PLAIN);
        if (phase == NotificationPhase.POST) notification.setPriority(DESPITE_ABORT);
    }

    /// Recurring monitors start after all instances have been notified, even if no instance gets a notification.
    private void delayMonitors(Primitive primitive, Action done) {
        for (Action action : draft.actionsOf(primitive)) {
            if (action.isRecurring() && !action.is(Task.CANCEL))
                draft.relate(done, action, OrderFlag.PLAIN);
        }
    }
}
