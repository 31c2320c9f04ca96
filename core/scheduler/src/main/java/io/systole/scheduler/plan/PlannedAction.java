package io.systole.scheduler.plan;

import io.systole.model.TaskName;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The immutable form of an [Action] in a finished plan. Its orders are kept by the [ActionPlan].
public final class PlannedAction implements ActionView {
    private final int id;
    private final String key;
    private final TaskName task;
    private final Optional<TaskName> cancelledTask;
    private final long intervalMillis;
    private final Optional<Resource> resource;
    private final Optional<Node> node;
    private final boolean required;
    private final boolean runnable;
    private final boolean pseudo;
    private final boolean cleansUp;
    private final Optional<ActionReason> reason;
    private final int priority;
    private final Map<String, String> meta;
    private final Map<String, String> ownParameters;

    PlannedAction(Action draft) {
        id = draft.id();
        key = draft.key();
        task = draft.task();
        cancelledTask = draft.cancelledTask();
        intervalMillis = draft.intervalMillis();
        resource = draft.resource();
        node = draft.node();
        required = draft.isRequired();
        runnable = draft.isRunnable();
        pseudo = draft.isPseudo();
        cleansUp = draft.cleansUp();
        reason = draft.reason();
        priority = draft.priority();
        meta = copy(draft.meta());
        ownParameters = copy(draft.ownParameters());
    }

    private static Map<String, String> copy(Map<String, String> texts) {
        return texts.isEmpty() ? Map.of() : Collections.unmodifiableMap(new LinkedHashMap<>(texts));
    }

    public int id() {
        return id;
    }

    /// Returns `RSC_TASK_INTERVAL`, or the name of a cluster action.
    public String key() {
        return key;
    }

    /// Returns the task, which is `cancel` for the cancellation of a recurring operation.
    public TaskName task() {
        return task;
    }

    @Override
    public boolean is(TaskName taskName) {
        return task.equals(taskName);
    }

    /// If this is a cancellation, returns the task of the recurring operation that it ends.
    public Optional<TaskName> cancelledTask() {
        return cancelledTask;
    }

    @Override
    public long intervalMillis() {
        return intervalMillis;
    }

    public Optional<Resource> resource() {
        return resource;
    }

    @Override
    public Optional<Primitive> primitive() {
        return resource.filter(Primitive.class::isInstance).map(Primitive.class::cast);
    }

    public boolean isOfSameResourceAs(PlannedAction other) {
        return resource.isPresent() && resource.equals(other.resource);
    }

    @Override
    public Optional<Node> node() {
        return node;
    }

    public boolean isOn(Node candidate) {
        return node.isPresent() && node.get() == candidate;
    }

    /// Whether the action has to happen. An optional action happens only if something else requires it.
    public boolean isRequired() {
        return required;
    }

    public boolean isOptional() {
        return !required;
    }

    /// Not public, because the plan may have excluded the action: see {@link ActionPlan#isRunnable}.
    boolean isRunnable() {
        return runnable;
    }

    @Override
    public boolean isPseudo() {
        return pseudo;
    }

    /// Whether this stop only removes the leftover of a migration, and so interrupts nothing.
    public boolean cleansUp() {
        return cleansUp;
    }

    public Optional<ActionReason> reason() {
        return reason;
    }

    /// Returns the priority of the action's step. A step of the highest priority begins even in an aborted transition.
    public int priority() {
        return priority;
    }

    @Override
    public Map<String, String> meta() {
        return meta;
    }

    /// Returns the parameters that are set on the operation itself.
    public Map<String, String> ownParameters() {
        return ownParameters;
    }

    @Override
    public String toString() {
        return key + node.map(where -> " on " + where).orElse("");
    }
}
