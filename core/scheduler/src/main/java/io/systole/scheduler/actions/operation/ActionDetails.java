package io.systole.scheduler.actions.operation;

import io.systole.model.Interval;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.Action.Prerequisite;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OperationOptions;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.Map;
import java.util.Optional;

/// Supplies new actions of a [PlanDraft] with their configured timeouts, parameters and other options, and with their need for
/// quorum or fencing.
public record ActionDetails(Inventory inventory, Assignment assignment)
        implements PlanDraft.Details {
    @Override
    public Map<String, String> metaOf(
            Resource resource, TaskName task, Interval interval, String key) {
        // All actions of a notification, also its confirmations, use the options of `notify`.
        TaskName configuredAs = key.contains("_notify_") ? Task.NOTIFY : task;
        return OperationOptions.of(
                        inventory, resource, configuredAs, interval, /* node= */ Optional.empty())
                .meta();
    }

    @Override
    public Map<String, String> parametersOf(Action action, Node node) {
        Resource resource = action.resource().orElseThrow();
        TaskName task = action.cancelledTask().orElse(action.task());
        return OperationOptions.of(
                        inventory,
                        resource,
                        task,
                        new Interval(action.intervalMillis()),
                        Optional.of(node))
                .parameters();
    }

    @Override
    public boolean isManaged(Resource resource) {
        return assignment.isManaged(resource);
    }

    @Override
    public Prerequisite prerequisiteOf(Resource resource, TaskName task) {
        if (!task.equals(Task.START) && !task.equals(Task.PROMOTE)) return Prerequisite.NOTHING;
        return switch (resource.options().requires()) {
            case NOTHING -> Prerequisite.NOTHING;
            case QUORUM -> Prerequisite.QUORUM;
            case FENCING, UNFENCING -> Prerequisite.FENCING;
        };
    }
}
