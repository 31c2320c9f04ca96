package io.systole.scheduler.placement.assignment;

import io.systole.model.Behavior;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.decision.NodeScores;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Spreads the instances of a clone, or the containers of a bundle, over the nodes.
///
/// Healthy instances get their current node again first, to avoid needless moves; then the rest are placed. The parent is the
/// clone or bundle. Its score table says which nodes are allowed, and counts the instances that each node has got so far.
/// A node is *open* in a score table if it can run new resources, and has a score there that is not negative.
final class InstanceAssigner {
    private final AssignmentContext context;
    private final AssignmentBuilder builder;

    InstanceAssigner(AssignmentContext context) {
        this.context = context;
        this.builder = context.builder;
    }

    /// How many instances may be placed in all, and on one node.
    private record Limits(int total, int perNode) {}

    void assign(Resource parent, List<Resource> instances, int total, int perNode) {
        var limits = new Limits(total, perNode);
        builder.scores(parent).resetCounters();
        int held = assignHeld(parent, instances);
        int placed = held + keepOnCurrentNodes(parent, instances, limits, held);
        for (Resource instance : instances) {
            if (!builder.isUnassigned(instance)) continue;
            if (placed >= total && !runsUnmanaged(instance)) {
                builder.banFromAllNodes(instance, Cause.INSTANCE, "collective_limit_reached");
            } else if (!builder.isInAssignment(instance)) {
                // The condition skips an instance that is being placed further up the call stack,
                // which happens in a loop of colocations.
                banFromUnavailableNodes(instance, parent, limits);
                var node =
                        context.assign(
                                instance, /* wanted= */ Optional.empty(), AssignmentMode.FINAL);
                if (node.isPresent()) {
                    builder.scores(parent).incrementCounter(node.get());
                    placed++;
                }
            }
        }
    }

    /// Such an instance keeps running beyond `clone-max`, so it keeps its node, and serves its dependants there.
    private boolean runsUnmanaged(Resource instance) {
        var activity = context.situation.of(instance);
        return context.inventory.policy().has(Behavior.FOLLOW_UNMANAGED_PARENT)
                && activity.isActive()
                && !activity.managed();
    }

    /// Completes the placement of the held instances, counts them on their nodes, and returns their number. An instance
    /// counts as held if any part of it is.
    private int assignHeld(Resource parent, List<Resource> instances) {
        int held = 0;
        for (Resource instance : instances) {
            if (!builder.isHeld(instance)) continue;
            Optional<Node> node = builder.location(instance);
            node.ifPresent(builder.scores(parent)::incrementCounter);
            context.assign(instance, node, AssignmentMode.FINAL);
            held++;
        }
        return held;
    }

    /// Leaves running instances on their nodes, but no more on one node than an even spread would put there. Returns how
    /// many instances it has placed.
    private int keepOnCurrentNodes(
            Resource parent, List<Resource> instances, Limits limits, int held) {
        int available = 0;
        for (Node node : builder.scores(parent).nodes()) if (builder.isUsable(node)) available++;
        int evenShare = Math.max(1, available == 0 ? 1 : limits.total() / available);
        int placed = 0;
        for (Resource instance : instances) {
            if (held + placed >= limits.total()) break;
            var current = nodeToKeep(instance, parent, evenShare);
            if (current.isPresent()
                    && tryCurrentNode(
                            instance,
                            current.get(),
                            parent,
                            limits,
                            /* budget= */ limits.total() - held - placed)) placed++;
        }
        return placed;
    }

    /// The instance's current node. Empty if the instance has failed, or if the node can't be used or has its share of
    /// instances.
    private Optional<Node> nodeToKeep(Resource instance, Resource parent, int evenShare) {
        var activity = context.situation.of(instance);
        if (!builder.isUnassigned(instance) || !activity.isActive() || activity.failed())
            return Optional.empty();
        return context.situation
                .currentNode(instance)
                .filter(node -> {
                    var condition = builder.of(node);
                    // `recordScore` belongs to the node, not to a resource. It is negative if the
                    // node can't run anything.
                    if (!condition.isUsable() || condition.recordScore().isNegative()) return false;
                    NodeScores scores = builder.scores(parent);
                    return !scores.has(node) || scores.counter(node) < evenShare;
                });
    }

    /// Tries to place an instance on its current node.
    ///
    /// If the instance gets a better node instead, it is taken back, a place on that node is reserved for another instance,
    /// and the attempt is repeated, at most `budget` times. Once the reservations fill the better node, the instance is
    /// banned from it. So the instance stays if the other instances can fill all better nodes.
    private boolean tryCurrentNode(
            Resource instance, Node current, Resource parent, Limits limits, int budget) {
        if (!builder.isOpen(current, builder.scores(instance))) return false;
        var saved = new SavedScores(instance);
        // The reservations are counted in a copy of the parent's scores, which is dropped at the
        // end.
        NodeScores parentScores = builder.scores(parent);
        builder.changeScores(parent, parentScores.copy());
        boolean kept = false;
        for (int reserved = 0; reserved < budget; reserved++) {
            if (builder.isInAssignment(instance)) break;
            banFromUnavailableNodes(instance, parent, limits);
            var node =
                    context.assign(
                            instance, /* wanted= */ Optional.of(current), AssignmentMode.TENTATIVE);
            node.ifPresent(builder.scores(parent)::incrementCounter);
            if (node.isPresent() && node.get() == current) {
                kept = true;
                break;
            }
            saved.restore();
            if (node.isEmpty()) {
                builder.markUnassigned(instance);
                break;
            }
            builder.unplace(instance);
        }
        builder.changeScores(parent, parentScores);
        if (kept) parentScores.incrementCounter(current);
        return kept;
    }

    /// Bans an instance, and the members of a cloned group, from the nodes that the parent may not use or that have their
    /// maximum of instances. An instance beyond `clone-max` is banned from all nodes.
    private void banFromUnavailableNodes(Resource instance, Resource parent, Limits limits) {
        NodeScores scores = builder.scores(instance);
        NodeScores allowed = builder.scores(parent);
        for (Node node : scores.nodes()) {
            boolean possible =
                    !instance.isRemoved()
                            && builder.isOpen(node, allowed)
                            && allowed.counter(node) < limits.perNode();
            if (possible) continue;
            scores.ban(node, Cause.INSTANCE, /* detail= */ "");
            for (Resource member : instance.children())
                if (builder.scores(member).has(node))
                    builder.scores(member).ban(node, Cause.INSTANCE, /* detail= */ "");
        }
    }

    /// The scores of a resource and everything below it, to be restored after a failed attempt.
    private final class SavedScores {
        private record Saved(Resource resource, NodeScores scores) {}

        private final List<Saved> all = new ArrayList<>();

        SavedScores(Resource instance) {
            instance.forEachDownwards(resource -> {
                NodeScores scores = builder.scores(resource);
                all.add(new Saved(resource, scores));
                builder.changeScores(resource, scores.copy());
            });
        }

        void restore() {
            for (Saved saved : all) builder.changeScores(saved.resource(), saved.scores().copy());
        }
    }
}
