package io.systole.scheduler.facts.status;

import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Collective;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.MultipleActive;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.ScoreChange;
import java.util.Optional;

/// Records that a resource is active on a node, and applies the consequences: the node's priority grows, an unmanaged resource
/// stays there, and `multiple-active` takes effect.
record ActivityRecorder(SituationBuilder builder) {

    /// Records the resource and its ancestors as active on the node.
    ///
    /// @param failed whether the resource counts as active there only because an operation has failed
    void add(Resource resource, NodeConditionBuilder node, boolean failed) {
        var activity = builder.of(resource);
        if (activity.active.contains(node.node)) return;
        activity.active.add(node.node);
        if (resource instanceof Primitive primitive) addToNode(primitive, activity, node, failed);

        // An unmanaged resource is tied to its node by a score. As in Pacemaker, `multiple-active`
        // does not apply to it, and its ancestors are only marked as active.
        if (!activity.managed) {
            builder.scoreChanges.add(
                    new ScoreChange.Add(resource, node.node, Score.INFINITY, "unmanaged"));
            for (Optional<Collective> at = resource.parent();
                    at.isPresent();
                    at = at.get().parent()) {
                builder.of(at.get()).active.add(node.node);
            }
            return;
        }
        if (resource instanceof Primitive && isMultiplyActive(activity))
            applyMultipleActive(activity);
        resource.parent().ifPresent(parent -> add(parent, node, /* failed= */ false));
    }

    /// Records the resource as not active on the node, and likewise each ancestor that has no other child there.
    void remove(Primitive resource, NodeConditionBuilder node) {
        node.running.remove(resource);
        for (Resource it : resource.lineage())
            if (it.children().stream()
                    .noneMatch(child -> builder.of(child).active.contains(node.node)))
                builder.of(it).active.remove(node.node);
    }

    private void addToNode(
            Primitive primitive,
            ActivityBuilder activity,
            NodeConditionBuilder node,
            boolean failed) {
        node.running.add(primitive);
        if (!failed && primitive.priority() != 0) addPriority(primitive, activity, node);
        if (node.maintenance) {
            activity.managed = false;
            activity.maintenance = true;
        }
    }

    /// Adds the resource's priority to that of its node, which `priority-fencing-delay` compares. As in Pacemaker, a
    /// promoted instance counts one more, and resources in a guest node count for its host, too.
    private void addPriority(
            Primitive primitive, ActivityBuilder activity, NodeConditionBuilder node) {
        int priority = primitive.priority() + (activity.role == Role.PROMOTED ? 1 : 0);
        node.priority += priority;
        if (!node.node.isGuest() || node.node.launcher().isEmpty()) return;
        for (Node host : builder.of(node.node.launcher().get()).active)
            builder.of(host).priority += priority;
    }

    /// Whether the resource is active on several nodes. A resource that doesn't require fencing may be recovered before its
    /// lost node is fenced, so only the nodes that are online and clean count for it.
    private boolean isMultiplyActive(ActivityBuilder activity) {
        if (activity.active.size() < 2) return false;
        if (activity.resource.options().requires().needsFencing()) return true;
        int clean = 0;
        for (Node node : activity.active) if (builder.of(node).isClean()) clean++;
        return clean > 1;
    }

    private void applyMultipleActive(ActivityBuilder activity) {
        switch (activity.resource.options().multipleActive()) {
            case STOP_ONLY ->
                    builder.scoreChanges.add(
                            new ScoreChange.BanFromAll(activity.resource, "multiply active"));
            case BLOCK -> {
                activity.block();
                var parent = activity.resource.parent().filter(ActivityRecorder::blocksTogether);
                if (parent.isPresent())
                    for (Resource child : parent.get().children()) builder.of(child).block();
            }
            // These take effect later, when the stops are planned.
            case STOP_UNEXPECTED, STOP_START -> {}
        }
    }

    private static boolean blocksTogether(Collective parent) {
        boolean together = parent instanceof Group || parent instanceof Bundle;
        return together && parent.options().multipleActive() == MultipleActive.BLOCK;
    }
}
