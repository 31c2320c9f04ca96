package io.systole.scheduler.placement.need;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.constraint.Ordering.Event;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds which instances of a supplier a dependant uses, now and after the transition. The supplier is the resource that the
/// dependant is ordered after. Of a clone, the dependant uses the instances on its own node, or any instance if that node has
/// none. Of any other supplier it uses all primitives.
///
/// Below, `task` is the supplier's action in the ordering. If it is a promotion or demotion, only promoted instances count.
public final class ServingInstances {
    /// The instances that a dependant uses now.
    ///
    /// @param isLocal the instances run on the dependant's node, and each is needed; otherwise any one is enough
    public record InUse(List<Primitive> instances, boolean isLocal) {}

    /// What a dependant uses after the transition.
    public enum ServedBy {
        /// Nothing, because the dependant will not run.
        NOTHING,
        /// The instances on the dependant's node.
        SAME_NODE,
        /// Instances on other nodes, which stay up.
        OTHER_NODES,
        /// The whole supplier, because too few instances stay up.
        ALL
    }

    /// The instances of a clone by node, before the transition (`now`) and after it (`then`).
    private record Instances(Map<Node, List<Primitive>> now, Map<Node, List<Primitive>> then) {}

    private final Situation situation;
    private final Assignment assignment;
    private final Map<Resource, Instances> byClone = new HashMap<>();

    public ServingInstances(Situation situation, Assignment assignment) {
        this.situation = situation;
        this.assignment = assignment;
    }

    /// Which of several interchangeable instances a dependant on these nodes uses now.
    public InUse among(List<Primitive> instances, List<Node> nodes) {
        var local =
                instances.stream()
                        .filter(it -> !Collections.disjoint(situation.of(it).active(), nodes))
                        .toList();
        return local.isEmpty()
                ? new InUse(instances, /* isLocal= */ false)
                : new InUse(local, /* isLocal= */ true);
    }

    /// Returns the instance and its possible replacements: the other instances of its clone. In a cloned group, only instances of
    /// the same group member count.
    public static List<Primitive> interchangeableWith(Primitive instance) {
        return instance.top().primitives().stream()
                .filter(it -> it.baseId().equals(instance.baseId()))
                .toList();
    }

    /// Whether the instance runs only on this node, and has not failed.
    public boolean isReadyOn(Primitive instance, Node node) {
        var activity = situation.of(instance);
        return activity.active().equals(List.of(node)) && !activity.failed();
    }

    /// Returns which instances of the supplier the dependant uses on its assigned node.
    public ServedBy servedBy(Event supplier, Primitive dependant) {
        var to = assignment.node(dependant);
        if (to.isEmpty()) return ServedBy.NOTHING;
        var local = afterTransition(supplier.resource(), supplier.task(), to.get());
        // In a cloned group, `local` holds the members that will be up on the node. If the group
        // has more members than that, the node's instance is incomplete.
        boolean lacksMember =
                supplier.resource() instanceof Clone clone
                        && clone.children().stream()
                                .anyMatch(it -> local.size() < it.children().size());
        if (!local.isEmpty() && !lacksMember) return ServedBy.SAME_NODE;
        // The node lacks a complete instance, so one on another node must stay up. If one does, the
        // dependant still uses those members that are up on its own node.
        if (!staysUp(supplier.resource(), supplier.task())) return ServedBy.ALL;
        return local.isEmpty() ? ServedBy.OTHER_NODES : ServedBy.SAME_NODE;
    }

    /// The instances in use on these nodes now.
    public Set<Primitive> now(Resource supplier, TaskName task, List<Node> nodes) {
        if (!(supplier instanceof Clone)) return new LinkedHashSet<>(supplier.primitives());
        var serving = new LinkedHashSet<Primitive>();
        for (Node node : nodes)
            for (Primitive instance : instancesOf(supplier).now.getOrDefault(node, List.of()))
                if (isUp(instance, task)) serving.add(instance);
        return serving;
    }

    /// The instances in use on this node after the transition.
    public Set<Primitive> afterTransition(Resource supplier, TaskName task, Node node) {
        if (!(supplier instanceof Clone)) return new LinkedHashSet<>(supplier.primitives());
        var serving = new LinkedHashSet<Primitive>();
        for (Primitive instance : instancesOf(supplier).then.getOrDefault(node, List.of()))
            if (willBeUp(instance, task)) serving.add(instance);
        return serving;
    }

    /// Whether the supplier is up throughout the transition: any instance of a clone, every member of a group.
    public boolean staysUp(Resource supplier, TaskName task) {
        if (supplier instanceof Primitive primitive) return staysUp(primitive, task);
        return supplier instanceof Clone
                ? supplier.children().stream().anyMatch(it -> staysUp(it, task))
                : supplier.children().stream().allMatch(it -> staysUp(it, task));
    }

    /// Whether the primitive is healthy, is up before and after the transition, and either stays on its node or can migrate
    /// live.
    private boolean staysUp(Primitive primitive, TaskName task) {
        var activity = situation.of(primitive);
        var to = assignment.node(primitive);
        if (to.isEmpty()
                || !situation.isServing(primitive)
                || !isUp(primitive, task)
                || !willBeUp(primitive, task)) return false;
        boolean stays = activity.active().equals(List.of(to.get()));
        boolean leavesLive = primitive.isMigratable() && activity.canMigrateTo(to.get());
        return stays || leavesLive;
    }

    /// Whether the primitive runs now, and is promoted if `task` is a promotion or demotion.
    public boolean isUp(Primitive primitive, TaskName task) {
        return situation.of(primitive).isActive()
                && (!needsPromotion(task) || assignment.currentRole(primitive) == Role.PROMOTED);
    }

    private boolean willBeUp(Primitive primitive, TaskName task) {
        Role next = assignment.nextRole(primitive);
        return next != Role.STOPPED && (!needsPromotion(task) || next == Role.PROMOTED);
    }

    private static boolean needsPromotion(TaskName task) {
        return switch (task) {
            case Task.PROMOTE, Task.DEMOTE -> true;
            default -> false;
        };
    }

    private Instances instancesOf(Resource clone) {
        return byClone.computeIfAbsent(
                clone,
                _ -> {
                    var instances = new Instances(new HashMap<>(), new HashMap<>());
                    clone.forEachPrimitive(primitive -> add(primitive, instances));
                    return instances;
                });
    }

    private void add(Primitive primitive, Instances instances) {
        for (Node node : situation.of(primitive).active())
            instances.now.computeIfAbsent(node, _ -> new ArrayList<>(1)).add(primitive);
        Optional<Node> to = assignment.node(primitive);
        if (to.isPresent())
            instances.then.computeIfAbsent(to.get(), _ -> new ArrayList<>(1)).add(primitive);
    }
}
