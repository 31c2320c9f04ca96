package io.systole.scheduler.actions.plan;

import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// The queries that an action answers alike in a draft and in a finished plan.
public abstract sealed class ActionView permits Action, PlannedAction {
    /// With a node's name, the key of the pseudo-action that stands for the end of all stops there.
    public static final String LOAD_STOPPED = "load_stopped_";

    private final int id;
    private final String key;
    private final long intervalMillis;
    private final Optional<Resource> resource;

    ActionView(int id, String key, long intervalMillis, Optional<Resource> resource) {
        this.id = id;
        this.key = key;
        this.intervalMillis = intervalMillis;
        this.resource = resource;
    }

    public int id() {
        return id;
    }

    /// Returns `RSC_TASK_INTERVAL`, or the name of a cluster action.
    public String key() {
        return key;
    }

    public long intervalMillis() {
        return intervalMillis;
    }

    public boolean isRecurring() {
        return intervalMillis > 0;
    }

    public Optional<Resource> resource() {
        return resource;
    }

    public Optional<Primitive> primitive() {
        return resource.orElse(null) instanceof Primitive it ? Optional.of(it) : Optional.empty();
    }

    public boolean isOfSameResourceAs(ActionView other) {
        return resource.isPresent() && resource.equals(other.resource);
    }

    /// Returns the task, which is `cancel` for the cancellation of a recurring operation.
    public abstract TaskName task();

    public boolean is(TaskName task) {
        return task().equals(task);
    }

    /// Whether the action has to happen. An optional action happens only if something else requires it.
    public abstract boolean isRequired();

    public boolean isOptional() {
        return !isRequired();
    }

    public abstract Optional<Node> node();

    /// Whether the action only marks a point in time.
    public abstract boolean isPseudo();

    /// Returns the meta-attributes, which are written to the graph as `CRM_meta_*`.
    public abstract Map<String, String> meta();

    /// Whether the action has this task, and is no pseudo-action.
    public boolean performs(TaskName task) {
        return is(task) && !isPseudo();
    }

    public boolean takesDown() {
        return is(Task.STOP) || is(Task.DEMOTE);
    }

    public boolean isProbe() {
        return intervalMillis() == 0 && is(Task.MONITOR);
    }

    /// Whether this really fences a node: it is neither an unfencing, nor the pseudo-action that stands for a guest node's
    /// reset.
    public boolean isFencing() {
        return performs(Task.FENCE) && !isUnfencing();
    }

    /// Whether this is an unfencing, which gives a node access to shared devices and stops nothing.
    public boolean isUnfencing() {
        return is(Task.FENCE) && "on".equals(meta().get("stonith_action"));
    }

    /// Whether the action belongs to such a primitive.
    public boolean isOf(Predicate<? super Primitive> which) {
        return primitive().filter(which).isPresent();
    }

    public boolean isOn(Predicate<Node> which) {
        return node().filter(which).isPresent();
    }

    @Override
    public String toString() {
        return key + node().map(where -> " on " + where).orElse("");
    }
}
