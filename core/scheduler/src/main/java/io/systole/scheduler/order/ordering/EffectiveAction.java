package io.systole.scheduler.order.ordering;

import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Whether an action counts as required, runnable and migratable when an order is applied to it. For a group, clone or bundle,
/// this is derived from the actions of its children.
///
/// If the order's other action has a node, a clone's action is required only if an instance on that node requires it. So the
/// start of an instance on node2 doesn't restart dependants on node1. A clone's action is runnable if the action of any instance
/// is runnable.
record EffectiveAction(boolean required, boolean runnable, boolean migratable) {
    /// Computes these properties. As a side effect, marks the action of a group, clone or bundle as required or unrunnable, if
    /// that follows for certain from its children.
    static final class Calculator {
        /// A cached result.
        ///
        /// @param revision the draft's count of changes to its actions when `effective` was computed
        private record Computed(int revision, EffectiveAction effective) {}

        private final PlanDraft draft;
        private final Assignment assignment;
        private final Map<Action, Computed> computed = new HashMap<>();

        Calculator(PlanDraft draft, Assignment assignment) {
            this.draft = draft;
            this.assignment = assignment;
        }

        /// Returns the properties for an order whose other action is on the given node.
        EffectiveAction seenFrom(Optional<Node> node, Action action) {
            var whole = of(action);
            if (node.isEmpty() || !(action.resource().orElse(null) instanceof Clone)) return whole;
            var there = compute(action, node);
            return new EffectiveAction(there.required, whole.runnable, there.migratable);
        }

        /// Returns the properties for an order without a node. They are cached until an action changes, because all instances
        /// and all dependants of a clone query the clone's action.
        EffectiveAction of(Action action) {
            if (action.resource().orElse(null) instanceof Primitive) return stored(action);
            var last = computed.get(action);
            if (last != null && last.revision == draft.revision()) return last.effective;
            var effective = compute(action, Optional.empty());
            computed.put(action, new Computed(draft.revision(), effective));
            return effective;
        }

        private EffectiveAction compute(Action action, Optional<Node> node) {
            Resource resource = action.resource().orElse(null);
            return switch (resource) {
                case null -> stored(action);
                case Primitive _ -> stored(action);
                case Group group -> ofGroup(action, group, node);
                case Clone clone -> ofInstances(action, assignment.instances(clone), node);
                case Bundle bundle ->
                        ofInstances(action, instancesOf(bundle, taskOf(action)), node);
            };
        }

        private static EffectiveAction stored(Action action) {
            return new EffectiveAction(
                    action.isRequired(), action.isRunnable(), action.isMigratable());
        }

        /// A group's action is required if that of any member is. A completion such as "running" is runnable only if the
        /// actions of all members are. A member may lack a stop or demotion, because it may be down already, but no other
        /// action.
        private EffectiveAction ofGroup(Action action, Group group, Optional<Node> node) {
            // `atomic()` maps a completion to its task, such as "running" to "start".
            TaskName task = action.task().atomic();
            boolean isCompletion = !task.equals(action.task());
            boolean mayBeMissing = task.equals(Task.STOP) || task.equals(Task.DEMOTE);
            boolean required = false;
            boolean runnable = true;
            for (Resource member : group.children()) {
                var known = find(member, task, node);
                if (known.isEmpty()) {
                    if (!mayBeMissing) runnable = false;
                    continue;
                }
                if (known.get().isRequired()) {
                    required = true;
                    action.require();
                }
                if (isCompletion && !known.get().isRunnable()) {
                    runnable = false;
                    action.setRunnable(false);
                }
            }
            return new EffectiveAction(required, runnable, /* migratable= */ false);
        }

        /// The action of a clone or bundle is required if that of any instance is, and runnable if that of any instance
        /// is.
        private EffectiveAction ofInstances(
                Action action, List<Resource> instances, Optional<Node> node) {
            boolean ofPrimitives =
                    !instances.isEmpty() && instances.getFirst() instanceof Primitive;
            // A primitive has no completion such as "running", so its "start" is looked up instead.
            TaskName task = ofPrimitives ? taskOf(action).atomic() : taskOf(action);
            boolean required = false;
            boolean runnable = false;
            if (!followsFromInstances(task)) return stored(action);
            for (Resource instance : instances) {
                var known = find(instance, task, node);
                if (known.isEmpty()) continue;
                var effective = compute(known.get(), node);
                if (effective.required) {
                    required = true;
                    action.require();
                }
                runnable |= effective.runnable;
            }
            // The result for one node does not show that the instances elsewhere can't run.
            if (!runnable && node.isEmpty()) action.setRunnable(false);
            return new EffectiveAction(required, runnable, /* migratable= */ false);
        }

        /// Whether a collective and its instances both have this task, so that the one can be derived from the others.
        private static boolean followsFromInstances(TaskName task) {
            return switch (task.atomic()) {
                case Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE, Task.NOTIFY, Task.MONITOR ->
                        true;
                default -> false;
            };
        }

        /// Returns the resource's newest action for the task. The actions of a collective are milestones, which have no node.
        Optional<Action> find(Resource resource, TaskName task, Optional<Node> node) {
            return node.isPresent() && resource instanceof Primitive
                    ? draft.newest(resource, task, node.get())
                    : draft.newest(resource, task);
        }
    }

    /// Returns the task of an action or, for a notification, the task that it announces: `start` for the key
    /// `db_pre_notify_start_0`.
    static TaskName taskOf(Action action) {
        int at = action.key().lastIndexOf("_notify_");
        if (at < 0) return action.task();
        String rest = action.key().substring(at + "_notify_".length());
        int end = rest.lastIndexOf('_');
        return TaskName.of(end < 0 ? rest : rest.substring(0, end));
    }

    /// Returns the instances of a bundle: its containers or, for roles and notifications, the resources inside them.
    static List<Resource> instancesOf(Bundle bundle, TaskName task) {
        boolean containers =
                switch (task) {
                    case Task.START, Task.RUNNING, Task.STOP, Task.STOPPED, Task.MONITOR -> true;
                    default -> false;
                };
        return containers
                ? containersOf(bundle)
                : bundle.inner().map(Clone::children).orElseGet(() -> containersOf(bundle));
    }

    static List<Resource> containersOf(Bundle bundle) {
        return bundle.replicas().stream().map(replica -> (Resource) replica.container()).toList();
    }
}
