package io.systole.scheduler.actions.plan;

import io.systole.model.TaskName;
import io.systole.scheduler.facts.inventory.Node;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// The immutable form of an [Action] in a finished plan. Its orders are kept by the [ActionPlan].
public final class PlannedAction extends ActionView {
    private final TaskName task;
    private final Optional<TaskName> cancelledTask;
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
        super(draft.id(), draft.key(), draft.intervalMillis(), draft.resource());
        task = draft.task();
        cancelledTask = draft.cancelledTask();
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

    @Override
    public TaskName task() {
        return task;
    }

    /// If this is a cancellation, returns the task of the recurring operation that it ends.
    public Optional<TaskName> cancelledTask() {
        return cancelledTask;
    }

    @Override
    public Optional<Node> node() {
        return node;
    }

    public boolean isOn(Node candidate) {
        return node.isPresent() && node.get() == candidate;
    }

    @Override
    public boolean isRequired() {
        return required;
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
}
