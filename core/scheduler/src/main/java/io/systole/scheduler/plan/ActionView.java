package io.systole.scheduler.plan;

import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/// The queries that an action answers alike in a draft and in a finished plan.
public sealed interface ActionView permits Action, PlannedAction {
    /// With a node's name, the key of the pseudo-action that stands for the end of all stops there.
    String LOAD_STOPPED = "load_stopped_";

    boolean is(TaskName task);

    long intervalMillis();

    Optional<Primitive> primitive();

    Optional<Node> node();

    /// Whether the action only marks a point in time.
    boolean isPseudo();

    /// Returns the meta-attributes, which are written to the graph as `CRM_meta_*`.
    Map<String, String> meta();

    /// Whether the action has this task, and is no pseudo-action.
    default boolean performs(TaskName task) {
        return is(task) && !isPseudo();
    }

    default boolean takesDown() {
        return is(Task.STOP) || is(Task.DEMOTE);
    }

    default boolean isProbe() {
        return intervalMillis() == 0 && is(Task.MONITOR);
    }

    /// Whether this really fences a node: it is neither an unfencing, nor the pseudo-action that stands for a guest node's
    /// reset.
    default boolean isFencing() {
        return performs(Task.FENCE) && !isUnfencing();
    }

    /// Whether this is an unfencing, which gives a node access to shared devices and stops nothing.
    default boolean isUnfencing() {
        return is(Task.FENCE) && "on".equals(meta().get("stonith_action"));
    }

    /// Whether the action belongs to such a primitive.
    default boolean isOf(Predicate<? super Primitive> which) {
        return primitive().filter(which).isPresent();
    }

    default boolean isOn(Predicate<Node> which) {
        return node().filter(which).isPresent();
    }
}
