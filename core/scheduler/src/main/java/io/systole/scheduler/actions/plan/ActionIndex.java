package io.systole.scheduler.actions.plan;

import io.systole.model.TaskName;
import io.systole.scheduler.facts.inventory.Node;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// An index of one resource's actions by task, interval and node. [PlanDraft] needs it because a resource may have a probe on
/// each of a thousand nodes.
final class ActionIndex {
    /// All actions of one task and interval, oldest first.
    private static final class Slot {
        private final TaskName task;
        private final long intervalMillis;
        private final List<Action> all = new ArrayList<>(2);
        private final Map<Node, List<Action>> byNode = new HashMap<>(4);

        /// How many of the actions have no node yet.
        private int withoutNode;

        Slot(TaskName task, long intervalMillis) {
            this.task = task;
            this.intervalMillis = intervalMillis;
        }

        void add(Action action) {
            all.add(action);
            if (action.node().isPresent())
                byNode.computeIfAbsent(action.node().get(), _ -> new ArrayList<>(1)).add(action);
            else withoutNode++;
        }

        List<Action> on(Node node) {
            return byNode.getOrDefault(node, List.of());
        }

        /// Assigns the node to all actions that have no node yet.
        void assignMissingNodes(Node node) {
            if (withoutNode == 0) return;
            for (Action action : all) if (action.node().isEmpty()) action.assignNode(node);
            withoutNode = 0;
            var there = new ArrayList<Action>();
            for (Action action : all) if (action.isOn(node)) there.add(action);
            byNode.put(node, there);
        }
    }

    private final List<Action> all = new ArrayList<>(4);
    private final List<Action> allToRead = Collections.unmodifiableList(all);
    private final List<Slot> slots = new ArrayList<>(4);

    /// Returns all actions, oldest first.
    List<Action> all() {
        return allToRead;
    }

    /// Adds an action under its present task. If a monitor is later turned into its cancellation, it stays in the
    /// monitor's slot.
    void add(Action action) {
        all.add(action);
        var slot = slot(action.task(), action.intervalMillis());
        if (slot == null) {
            slot = new Slot(action.task(), action.intervalMillis());
            slots.add(slot);
        }
        slot.add(action);
    }

    /// Adds an action that has a special key, such as a notification. It gets no slot, and [#named] finds it by that key.
    void addNamed(Action action) {
        all.add(action);
    }

    Optional<Action> named(String key) {
        for (Action action : all) if (action.key().equals(key)) return Optional.of(action);
        return Optional.empty();
    }

    Optional<Action> named(String key, Node node) {
        for (Action action : all)
            if (action.isOn(node) && action.key().equals(key)) return Optional.of(action);
        return Optional.empty();
    }

    /// Returns the actions of this task and interval, oldest first.
    List<Action> of(TaskName task, long intervalMillis) {
        var slot = slot(task, intervalMillis);
        return slot == null ? List.of() : List.copyOf(slot.all);
    }

    /// Returns the matching actions that have this node already, oldest first.
    List<Action> on(Node node, TaskName task, long intervalMillis) {
        var slot = slot(task, intervalMillis);
        return slot == null ? List.of() : List.copyOf(slot.on(node));
    }

    /// Assigns the node to the matching actions that have no node yet. Then returns all matching actions on it, oldest first.
    List<Action> assignAndFindOn(Node node, TaskName task, long intervalMillis) {
        var slot = slot(task, intervalMillis);
        if (slot == null) return List.of();
        slot.assignMissingNodes(node);
        return List.copyOf(slot.on(node));
    }

    Optional<Action> newest(TaskName task) {
        if (isCompleteInSlot(task)) {
            var slot = slot(task, 0);
            return slot == null ? Optional.empty() : last(slot.all);
        }
        for (int i = all.size() - 1; i >= 0; i--)
            if (all.get(i).is(task)) return Optional.of(all.get(i));
        return Optional.empty();
    }

    Optional<Action> newest(TaskName task, Node node) {
        if (isCompleteInSlot(task)) {
            var slot = slot(task, 0);
            return slot == null ? Optional.empty() : last(slot.on(node));
        }
        for (int i = all.size() - 1; i >= 0; i--) {
            if (all.get(i).isOn(node) && all.get(i).is(task)) return Optional.of(all.get(i));
        }
        return Optional.empty();
    }

    /// Whether all actions of this task are in its slot for the interval 0, so that there is no need to search the whole
    /// list. That holds for tasks that change a resource's state, because they never recur.
    private static boolean isCompleteInSlot(TaskName task) {
        return task.atomic().changesState();
    }

    private static Optional<Action> last(List<Action> actions) {
        return actions.isEmpty() ? Optional.empty() : Optional.of(actions.getLast());
    }

    private @Nullable Slot slot(TaskName task, long intervalMillis) {
        for (Slot slot : slots)
            if (slot.intervalMillis == intervalMillis && slot.task.equals(task)) return slot;
        return null;
    }
}
