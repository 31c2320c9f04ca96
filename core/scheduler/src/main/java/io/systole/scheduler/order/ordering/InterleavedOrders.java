package io.systole.scheduler.order.ordering;

import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/// Applies an order between two clones or bundles with `interleave=true`: an instance of the one depends only on its partner, the
/// instance of the other on the same node.
record InterleavedOrders(PlanDraft draft, Situation situation, Assignment assignment) {
    /// Whether the order between these actions is interleaved. The `interleave` of the dependant decides. That is the
    /// resource of `then` when resources come up, but that of `first` when they go down, because a dependant stops first.
    static boolean applies(Action first, Action then) {
        if (!isOfCloneOrBundle(first) || !isOfCloneOrBundle(then) || first.isOfSameResourceAs(then))
            return false;
        boolean goesDown = then.key().endsWith("_stop_0") || then.key().endsWith("_demote_0");
        return (goesDown ? first : then).resource().orElseThrow().metaIsTrue("interleave");
    }

    static boolean isOfCloneOrBundle(Action action) {
        var resource = action.resource().orElse(null);
        return resource instanceof Clone || resource instanceof Bundle;
    }

    /// Relates the instances on each node, and applies `rule` to each pair.
    ///
    /// @return whether a relation was added, or an instance was kept from running because its partner is missing
    boolean relate(Action first, Action then, OrderFlag flag, BiConsumer<Action, Action> rule) {
        // After a stop or demotion, partners are matched by the nodes on which they run now.
        // Otherwise they are matched by their assigned nodes.
        boolean byCurrentNode =
                first.key().endsWith("_stopped_0") || first.key().endsWith("_demoted_0");
        boolean changed = false;
        for (Resource instance : instances(then.resource().orElseThrow())) {
            var partner = findPartner(first.resource().orElseThrow(), instance, byCurrentNode);
            if (partner.isEmpty()) {
                // These two flags make an order mandatory, so the instance can't run without a
                // partner.
                boolean needed = flag == OrderFlag.GATE || flag == OrderFlag.PULLS_THEN;
                if (!byCurrentNode && needed) changed |= withhold(instance);
                continue;
            }
            var earlier = earlierAction(partner.get(), EffectiveAction.taskOf(first));
            var later = laterAction(instance, then.task());
            if (earlier.isEmpty() || later.isEmpty()) continue;
            changed |= draft.relate(earlier.get(), later.get(), flag);
            rule.accept(earlier.get(), later.get());
        }
        return changed;
    }

    /// Returns the partner's action that is waited for. A primitive has no milestones, so its `start` stands for `running`
    /// (`atomic`). In a bundle the resource inside counts, except for a stop, which ends only with that of the container.
    private Optional<Action> earlierAction(Resource partner, TaskName task) {
        TaskName instanceTask = task.atomic();
        Resource actor = instanceTask.equals(Task.STOP) ? partner : inside(partner);
        return draft.newest(actor, actor instanceof Primitive ? instanceTask : task);
    }

    /// Returns the instance's action that waits. In a bundle that is the container's action, except for a promotion or
    /// demotion, because only the resource inside has these roles.
    private Optional<Action> laterAction(Resource instance, TaskName task) {
        TaskName instanceTask = task.atomic();
        boolean concernsRole =
                instanceTask.equals(Task.PROMOTE) || instanceTask.equals(Task.DEMOTE);
        return draft.newest(concernsRole ? inside(instance) : instance, task);
    }

    /// Returns the resource inside a bundle's container; any other instance is returned as it is.
    private static Resource inside(Resource instance) {
        if (!(instance.parent().orElse(null) instanceof Bundle bundle)) return instance;
        for (Bundle.Replica replica : bundle.replicas()) {
            if (replica.container() == instance && replica.instance().isPresent())
                return replica.instance().get();
        }
        return instance;
    }

    /// Keeps an instance from running, because the partner it needs is missing: it counts as having no node
    /// (`withhold`), and it must stop and can't start (`withdraw`).
    ///
    /// @return whether any part of the instance still had a node
    private boolean withhold(Resource instance) {
        var placed = instance.primitives().stream().filter(it -> targetOf(it).isPresent()).toList();
        for (Primitive primitive : placed) {
            draft.withhold(primitive);
            draft.withdraw(primitive);
        }
        return !placed.isEmpty();
    }

    private List<Resource> instances(Resource collective) {
        return switch (collective) {
            case Clone clone -> assignment.instances(clone);
            case Bundle bundle -> EffectiveAction.containersOf(bundle);
            default -> throw new IllegalStateException(collective + " has no instances");
        };
    }

    /// Returns the instance of `collective` on the node of `instance`. If `instance` has no single node, its allowed nodes
    /// are tried, the best first.
    private Optional<Resource> findPartner(
            Resource collective, Resource instance, boolean byCurrentNode) {
        var candidates = instances(collective);
        var node = nodeOf(instance, byCurrentNode);
        if (node.isPresent()) return instanceOn(node.get(), candidates, byCurrentNode);
        for (Node allowed : assignment.preferredNodes(instance)) {
            var found = instanceOn(allowed, candidates, byCurrentNode);
            if (found.isPresent()) return found;
        }
        return Optional.empty();
    }

    private Optional<Resource> instanceOn(
            Node node, List<Resource> candidates, boolean byCurrentNode) {
        for (Resource candidate : candidates) {
            if (!isBlocked(candidate)
                    && nodeOf(candidate, byCurrentNode).filter(node::equals).isPresent()) {
                return Optional.of(candidate);
            }
        }
        return Optional.empty();
    }

    private boolean isBlocked(Resource resource) {
        if (assignment.isBlocked(resource)) return true;
        for (Resource child : resource.children()) if (isBlocked(child)) return true;
        return false;
    }

    /// Returns the single node on which an instance runs (if `byCurrentNode`) or will run.
    private Optional<Node> nodeOf(Resource instance, boolean byCurrentNode) {
        if (!byCurrentNode) return commonTarget(instance);
        var active = situation.of(instance).active();
        return active.size() == 1 ? Optional.of(active.getFirst()) : Optional.empty();
    }

    private Optional<Node> commonTarget(Resource instance) {
        var targets =
                instance.primitives().stream()
                        .flatMap(it -> targetOf(it).stream())
                        .distinct()
                        .toList();
        return targets.size() == 1 ? Optional.of(targets.getFirst()) : Optional.empty();
    }

    private Optional<Node> targetOf(Primitive primitive) {
        return draft.isWithheld(primitive) ? Optional.empty() : assignment.node(primitive);
    }
}
