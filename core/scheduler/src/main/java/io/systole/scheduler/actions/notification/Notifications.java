package io.systole.scheduler.actions.notification;

import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.Necessity;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Plans the notifications that clones with `notify=true` get before and after starts, stops, promotions and demotions.
///
/// For each such task the clone gets four pseudo-actions, its [NotificationPhase]s: *pre* and *post* begin the
/// notifications before and after the task, and each has a *confirmed* phase that follows when all instances have been
/// notified. The orders between them are Pacemaker's. `PLAIN` only puts two actions in sequence; `PULLS_THEN` also makes
/// the later one required if the earlier one is.
public final class Notifications {
    private static final List<TaskName> TASKS = List.of(Task.START, Task.STOP);
    private static final List<TaskName> ROLE_TASKS =
            List.of(Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE);

    private Notifications() {}

    /// Adds a pseudo-action for each [NotificationPhase] around each of these operations of the clone.
    public static void planMilestones(PlanDraft draft, Clone clone, List<TaskName> tasks) {
        if (!clone.options().notifies()) return;
        for (TaskName task : tasks) addPhases(draft, clone, task);
        for (TaskName task : tasks) orderAcrossTasks(draft, clone, task);
    }

    /// Orders the notifications of different operations: for example, those after the stop are confirmed before the start is
    /// announced.
    private static void orderAcrossTasks(PlanDraft draft, Clone clone, TaskName task) {
        switch (task) {
            case Task.STOP -> relate(draft, clone, Task.STOP, Task.START);
            case Task.PROMOTE -> {
                for (TaskName earlier : List.of(Task.STOP, Task.START))
                    relate(draft, clone, earlier, Task.PROMOTE);
            }
            case Task.DEMOTE -> {
                for (TaskName later : List.of(Task.PROMOTE, Task.START, Task.STOP)) {
                    relate(draft, clone, Task.DEMOTE, later);
                }
            }
            default -> {}
        }
    }

    /// Orders the last notification of the `earlier` task before the first of the `later` one.
    private static void relate(PlanDraft draft, Clone clone, TaskName earlier, TaskName later) {
        var confirmed = draft.named(clone, NotificationPhase.POST_CONFIRMED.key(clone, earlier));
        var next = draft.named(clone, NotificationPhase.PRE.key(clone, later));
        if (confirmed.isPresent() && next.isPresent())
            draft.relate(confirmed.get(), next.get(), OrderFlag.PLAIN);
    }

    /// Adds the four pseudo-actions of one task. For a start the sequence is: pre, confirmed-pre, the clone's "start", the
    /// clone's "running", post, confirmed-post.
    private static void addPhases(PlanDraft draft, Clone clone, TaskName task) {
        Action begin = draft.newest(clone, task).orElseThrow();
        Action done = draft.newest(clone, task.completion()).orElseThrow();
        Action pre = milestone(draft, clone, NotificationPhase.PRE, task, begin);
        Action preConfirmed = milestone(draft, clone, NotificationPhase.PRE_CONFIRMED, task, begin);
        draft.relate(pre, preConfirmed, OrderFlag.PLAIN);
        draft.relate(preConfirmed, begin, OrderFlag.PLAIN);
        Action post = milestone(draft, clone, NotificationPhase.POST, task, done);
        Action postConfirmed =
                milestone(draft, clone, NotificationPhase.POST_CONFIRMED, task, done);
        orderAfter(draft, done, post, postConfirmed);
        draft.relate(preConfirmed, post, OrderFlag.PLAIN);
    }

    private static void orderAfter(
            PlanDraft draft, Action done, Action post, Action postConfirmed) {
        for (Action action : List.of(post, postConfirmed)) {
            action.setPriority(Action.DESPITE_ABORT);
            action.setRunnable(done.isRunnable());
        }
        draft.relate(done, post, OrderFlag.PULLS_THEN);
        draft.relate(post, postConfirmed, OrderFlag.PULLS_THEN);
    }

    /// Obtains the pseudo-action of a phase. It is required if the `announced` action is.
    ///
    /// @param task the task that the agents are told about
    /// @param announced its task goes into the action's key: `task` itself, its completion, or the fencing that implies it
    private static Action milestone(
            PlanDraft draft,
            Resource resource,
            NotificationPhase phase,
            TaskName task,
            Action announced) {
        TaskName operation = announced.task();
        Necessity need = Necessity.requiredIf(announced.isRequired());
        Action action =
                draft.milestone(resource, phase.keyFor(resource, operation), phase.task(), need);
        action.setMeta("notify_key_type", phase.word());
        action.setMeta("notify_key_operation", operation.toString());
        action.setMeta("notify_type", phase.isPost() ? "post" : "pre");
        action.setMeta("notify_operation", task.toString());
        return action;
    }

    /// Plans the notifications for an instance that is stopped by fencing. Nothing is announced before; the other instances are
    /// notified when the node is down.
    public static void planAfterFencing(
            Planning planning, Primitive instance, Node node, Action fence) {
        var draft = planning.draft();
        if (!instance.options().notifies()) return;

        Action post = milestone(draft, instance, NotificationPhase.POST, Task.STOP, fence);
        Action confirmed =
                milestone(draft, instance, NotificationPhase.POST_CONFIRMED, Task.STOP, fence);
        orderAfter(draft, fence, post, confirmed);
        var phases =
                Map.of(NotificationPhase.POST, post, NotificationPhase.POST_CONFIRMED, confirmed);
        var pairs = new LinkedHashMap<String, String>();
        pairs.put("notify_stop_resource", instance.id());
        pairs.put("notify_stop_uname", node.name().value());
        new InstanceNotificationPlanner(planning, Task.STOP, phases, pairs)
                .write(instance.top(), /* isPlanned= */ true);
    }

    /// Adds the notifications of the individual instances. This is called when the clone's actions are chosen for the
    /// transition, because all operations are known only then.
    public static void planForInstances(Planning planning, Clone clone) {
        var draft = planning.draft();
        if (!clone.options().notifies()) return;
        for (TaskName task : clone.isPromotable() ? ROLE_TASKS : TASKS) {
            var content = new NotificationContent(planning, clone);
            var phases = new EnumMap<NotificationPhase, Action>(NotificationPhase.class);
            for (NotificationPhase phase : NotificationPhase.values())
                draft.named(clone, phase.key(clone, task)).ifPresent(it -> phases.put(phase, it));
            // The phases are required if any instance has this task in the transition.
            boolean isPlanned = content.isAbout(task);
            if (isPlanned) phases.values().forEach(Action::require);
            new InstanceNotificationPlanner(planning, task, phases, content.pairs())
                    .write(clone, isPlanned);
        }
    }
}
