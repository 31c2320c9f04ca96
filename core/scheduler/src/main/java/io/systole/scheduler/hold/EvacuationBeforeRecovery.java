package io.systole.scheduler.hold;

import io.systole.model.Role;
import io.systole.scheduler.constraint.Colocation;
import io.systole.scheduler.constraint.ConstraintIndex;
import io.systole.scheduler.constraint.OnMove;
import io.systole.scheduler.inventory.Clone;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.outage.ImpactAnalysis;
import io.systole.scheduler.outage.Interruption;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.placement.Hold;
import io.systole.scheduler.placement.Hold.Strength;
import io.systole.scheduler.placement.HoldReason;
import io.systole.scheduler.situation.Situation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Lets VMs migrate live before a clone instance that they use on their node is stopped, for example a failed file
/// system. They go to a node where another instance runs well and stays up.
///
/// Only for VMs that would otherwise stay on the node, and can move alone. After a failed migration a VM avoids that
/// target for a while. If there is no other target, it is stopped for the recovery, because a broken file system can't
/// wait forever.
final class EvacuationBeforeRecovery {
    private final Situation situation;
    private final Assignment assignment;
    private final ImpactAnalysis analysis;
    private final ConstraintIndex constraintIndex;
    private final AvailableNodes nodes;
    private final RunningResources running;

    EvacuationBeforeRecovery(PlanReview review) {
        this.situation = review.situation();
        this.assignment = review.assignment();
        this.analysis = review.analysis();
        this.constraintIndex = review.constraints();
        this.running = review.running();
        this.nodes = new AvailableNodes(situation, assignment, running);
    }

    List<Hold> holds() {
        var stopped = stoppedInstances();
        if (stopped.isEmpty()) return List.of();
        var holds = new ArrayList<Hold>();
        for (Resource resource : situation.inventory().topLevel()) {
            if (!(resource instanceof Primitive vm) || !situation.of(vm).isActive()) continue;
            Node home = situation.of(vm).active().getFirst();
            if (!stopped.containsKey(home) || !staysAndMayLeave(vm)) continue;
            stopped.getOrDefault(home, List.of()).stream()
                    .filter(instance -> uses(vm, instance))
                    .findFirst()
                    .flatMap(instance -> hold(vm, home, instance))
                    .ifPresent(holds::add);
        }
        return holds;
    }

    private Map<Node, List<Primitive>> stoppedInstances() {
        var stopped = new LinkedHashMap<Node, List<Primitive>>();
        for (Interruption interruption : analysis.interruptions())
            if (interruption.resource().top() instanceof Clone)
                stopped.computeIfAbsent(interruption.from(), _ -> new ArrayList<>())
                        .add(interruption.resource());
        return stopped;
    }

    private boolean staysAndMayLeave(Primitive vm) {
        var activity = situation.of(vm);
        return vm.isMigratable()
                && running.canBeHeld(vm)
                && activity.migratable()
                && activity.active().size() == 1
                && activity.requiredNode().isEmpty()
                && assignment.node(vm).equals(Optional.of(activity.active().getFirst()))
                && assignment.holds().of(vm).isEmpty()
                && !isBound(vm);
    }

    /// Whether something other than a clone would have to move with it.
    private boolean isBound(Primitive vm) {
        for (Colocation colocation : running.colocations(vm)) {
            boolean withClone =
                    colocation.dependent() == vm && colocation.primary() instanceof Clone;
            if (colocation.score().isInfinity() && !withClone) return true;
        }
        return false;
    }

    private boolean uses(Primitive vm, Primitive instance) {
        return constraintIndex.dependencies(vm).contains(instance)
                && constraintIndex.onMove(instance, vm) != OnMove.KEEP;
    }

    private Optional<Hold> hold(Primitive vm, Node home, Primitive instance) {
        var used = clonesUsed(vm, home);
        for (Node node : assignment.preferredNodes(vm)) {
            if (node == home || !nodes.isOpen(vm, node)) continue;
            if (!used.stream().allMatch(clone -> staysHealthyOn(node, clone, home))) continue;
            nodes.reserve(vm, node);
            return Optional.of(
                    new Hold(vm, node, Strength.TEMPORARY, new HoldReason.Evades(instance, home)));
        }
        return Optional.empty();
    }

    private Set<Clone> clonesUsed(Primitive vm, Node home) {
        var used = new LinkedHashSet<Clone>();
        for (Primitive first : constraintIndex.dependencies(vm))
            if (first.top() instanceof Clone clone && situation.of(first).active().contains(home))
                used.add(clone);
        return used;
    }

    /// Whether all members of an instance stay up there, in the role that the VM uses on its node.
    private boolean staysHealthyOn(Node node, Clone clone, Node home) {
        boolean promoted = hasPromoted(clone, home);
        for (Resource instance : clone.children()) {
            var healthy = new boolean[] {true};
            instance.forEachPrimitive(part -> healthy[0] &= staysHealthyOn(node, part, promoted));
            if (healthy[0]) return true;
        }
        return false;
    }

    private boolean staysHealthyOn(Node node, Primitive part, boolean promoted) {
        var activity = situation.of(part);
        return activity.active().equals(List.of(node))
                && !activity.failed()
                && !activity.blocked()
                && !analysis.interrupts(part)
                && (!promoted || assignment.nextRole(part) == Role.PROMOTED);
    }

    private boolean hasPromoted(Clone clone, Node home) {
        var promoted = new boolean[1];
        clone.forEachPrimitive(part ->
                promoted[0] |=
                        situation.of(part).active().contains(home)
                                && assignment.currentRole(part) == Role.PROMOTED);
        return promoted[0];
    }
}
