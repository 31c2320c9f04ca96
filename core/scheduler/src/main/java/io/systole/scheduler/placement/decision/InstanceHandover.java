package io.systole.scheduler.placement.decision;

import io.systole.model.Behavior;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Decides which moving instances of a clone may start on the new node before they stop on the old one. This *handover*
/// is unrelated to the exchange of a host's scheduler.
///
/// Instances of an anonymous clone are interchangeable, so a move means that one instance starts and another stops. Under
/// `continuity` the start needn't wait for the stop, as long as the clone may have one more instance. So resources that depend on
/// the clone can migrate live. Clones with roles or notifications keep the usual sequence, and so do those in
/// bundles.
public final class InstanceHandover {
    private final Situation situation;
    private final Assignment assignment;
    private final Map<Clone, Set<Resource>> startingFirst = new HashMap<>();

    public InstanceHandover(Situation situation, Assignment assignment) {
        this.situation = situation;
        this.assignment = assignment;
    }

    /// Whether the clone can do without the usual sequence, in which all instances stop before any starts.
    public boolean needsNoSequence(Clone clone) {
        return situation.follows(Behavior.DEPEND_ON_USED_INSTANCES)
                && !clone.isBundled()
                && !clone.isPromotable()
                && !clone.options().notifies();
    }

    /// Whether the clone instance that is or contains `part` starts on its new node without waiting for its own stop.
    public boolean startsBeforeStop(Resource part) {
        for (Resource at = part; at.parent().isPresent(); at = at.parent().get())
            if (at.parent().get() instanceof Clone clone)
                return needsNoSequence(clone)
                        && startingFirst
                                .computeIfAbsent(clone, this::chooseStartingFirst)
                                .contains(at);
        return false;
    }

    /// One instance leaves a node, and another starts there. They can't be distinguished on the node, so the first must
    /// be gone before the other starts.
    public record Replacement(Resource leaving, Resource arriving) {}

    /// Returns the instances that replace each other on a node; empty if the clone keeps the usual sequence.
    public List<Replacement> replacements(Clone clone) {
        if (!needsNoSequence(clone)) return List.of();
        var coming = new HashMap<Node, Resource>();
        for (Resource instance : clone.children()) {
            assignment
                    .location(instance)
                    .filter(to -> !situation.isActiveOn(instance, to))
                    .ifPresent(to -> coming.put(to, instance));
        }
        if (coming.isEmpty()) return List.of();
        var replacements = new ArrayList<Replacement>();
        for (Resource instance : clone.children()) {
            for (Node from : situation.of(instance).active()) {
                Resource arriving = coming.get(from);
                if (arriving != null && arriving != instance)
                    replacements.add(new Replacement(instance, arriving));
            }
        }
        return List.copyOf(replacements);
    }

    /// Chooses the moving instances that start before they stop. Each runs twice for a while, so only as many are chosen
    /// as `clone-max` leaves room for.
    private Set<Resource> chooseStartingFirst(Clone clone) {
        var chosen = new LinkedHashSet<Resource>();
        int spare = clone.copies().max();
        for (Resource instance : clone.children())
            if (situation.of(instance).isActive() || isAssigned(instance)) spare--;
        for (Resource instance : clone.children()) {
            if (spare <= 0) break;
            if (instance.isUnique() || !moves(instance)) continue;
            chosen.add(instance);
            spare--;
        }
        return chosen;
    }

    private boolean isAssigned(Resource instance) {
        return assignment.location(instance).isPresent();
    }

    /// Whether the instance moves from a clean node to another one, by stop and start.
    private boolean moves(Resource instance) {
        List<Node> active = situation.of(instance).active();
        var to = assignment.location(instance);
        return active.size() == 1
                && to.isPresent()
                && to.get() != active.getFirst()
                && assignment.of(active.getFirst()).isClean()
                && instance.primitives().stream().noneMatch(Primitive::isMigratable);
    }
}
