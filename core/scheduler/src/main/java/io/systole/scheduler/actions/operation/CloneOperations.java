package io.systole.scheduler.actions.operation;

import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.actions.notification.Notifications;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.Necessity;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.List;

/// Plans the operations of a clone's instances, and the clone's milestones: the pseudo-actions before and after these operations.
///
/// A milestone is required only if an instance has that task. The closing milestones, such as "running", have the priority
/// INFINITY, with which a step begins even in an aborted transition.
final class CloneOperations {
    private CloneOperations() {}

    static void plan(Planning planning, Clone clone) {
        var instances = planning.assignment().instances(clone);
        for (Resource instance : instances) OperationPlanner.plan(planning, instance);
        milestones(planning, clone, instances);
        Notifications.planMilestones(planning.draft(), clone, List.of(Task.START, Task.STOP));
        if (clone.isPromotable()) roleMilestones(planning, clone, instances);
    }

    /// Adds the milestones start, running, stop and stopped of a clone, or of a bundle, whose instances are its containers.
    ///
    /// The stop of a clone that only loses instances is *migratable*: resources that depend on it may migrate live. If any
    /// instance moves or restarts, the clone's stop is not migratable.
    static void milestones(Planning planning, Resource collective, List<Resource> instances) {
        var planned = new PlannedTasks(planning.draft());
        boolean active = false;
        for (Resource instance : instances) {
            planned.add(instance);
            active |= planning.situation().of(instance).isActive();
        }
        PlanDraft draft = planning.draft();
        Action running = milestonePair(draft, collective, Task.START, planned.starting);
        // If no instance runs or starts, what is ordered after the clone must not start.
        running.setRunnable(active || planned.starting);
        milestonePair(draft, collective, Task.STOP, planned.stopping);
        if (!planned.restarting)
            draft.newest(collective, Task.STOP).orElseThrow().setMigratable(true);
    }

    /// Adds the milestones promote, promoted, demote and demoted. As in Pacemaker, the instances are planned a second time
    /// here. That reuses their existing actions.
    private static void roleMilestones(Planning planning, Clone clone, List<Resource> instances) {
        var planned = new PlannedTasks(planning.draft());
        for (Resource instance : instances) {
            OperationPlanner.plan(planning, instance);
            planned.add(instance);
        }
        PlanDraft draft = planning.draft();
        milestonePair(draft, clone, Task.PROMOTE, planned.promoting);
        Notifications.planMilestones(planning.draft(), clone, List.of(Task.PROMOTE));
        milestonePair(draft, clone, Task.DEMOTE, planned.demoting);
        Notifications.planMilestones(planning.draft(), clone, List.of(Task.DEMOTE));
    }

    /// Adds the milestones before and after a task. Returns the closing one, which is reached even in an aborted transition.
    static Action milestonePair(PlanDraft draft, Resource owner, TaskName task, boolean required) {
        draft.milestone(owner, task, Necessity.requiredIf(required));
        Action closing = draft.milestone(owner, task.completion(), Necessity.requiredIf(required));
        closing.setPriority(Action.DESPITE_ABORT);
        return closing;
    }

    /// Collects the tasks that are required for at least one instance.
    private static final class PlannedTasks {
        private final PlanDraft draft;
        private boolean starting;
        private boolean stopping;
        private boolean restarting;
        private boolean promoting;
        private boolean demoting;

        PlannedTasks(PlanDraft draft) {
            this.draft = draft;
        }

        void add(Resource instance) {
            instance.forEachPrimitive(primitive -> {
                boolean starts = false;
                boolean stops = false;
                for (Action action : draft.actionsOf(primitive)) {
                    if (action.isOptional()) continue;
                    if (action.is(Task.START)) starts |= action.isRunnable();
                    // A pseudo stop counts, too: a fencing or a live migration implies it.
                    else if (action.is(Task.STOP))
                        stops |= action.isRunnable() || action.isPseudo();
                    else if (action.is(Task.PROMOTE)) promoting = true;
                    else if (action.is(Task.DEMOTE)) demoting = true;
                }
                starting |= starts;
                stopping |= stops;
                restarting |= starts && stops;
            });
        }
    }
}
