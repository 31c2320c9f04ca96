package io.systole.scheduler.result.hold;

import io.systole.model.Task;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.constraint.ConstraintIndex;
import io.systole.scheduler.facts.constraint.OnMove;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.DirectedMove;
import io.systole.scheduler.placement.decision.FixedPlacement;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.HoldReason;
import io.systole.scheduler.placement.decision.Holds;
import io.systole.scheduler.placement.need.ServingInstances;
import io.systole.scheduler.result.outage.ImpactAnalysis;
import io.systole.scheduler.result.outage.Interruption;
import io.systole.scheduler.result.replanning.AvailableNodes;
import io.systole.scheduler.result.replanning.PlanRestrictions;
import io.systole.scheduler.result.replanning.PlanReview;
import io.systole.scheduler.result.replanning.RunningResources;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Lets VMs migrate live before a plan stops a clone instance that they use on their node, for example a failed file system. The
/// VMs go to a node where another instance is healthy and stays up.
///
/// This applies only to VMs that would otherwise stay on the node, and can move alone. After a failed migration a VM avoids that
/// target for a while. If there is no other target, the VM is stopped, because the recovery of a broken file system can't wait
/// forever.
///
/// This is a [HoldPhase]. It has nothing to do with the evacuation of a node that is to be fenced.
final class EvacuationBeforeRecovery {
    private final Situation situation;
    private final Assignment assignment;
    private final ImpactAnalysis analysis;
    private final ConstraintIndex constraintIndex;
    private final AvailableNodes nodes;
    private final RunningResources running;
    private final ServingInstances serving;

    private EvacuationBeforeRecovery(PlanReview review) {
        this.situation = review.situation();
        this.assignment = review.assignment();
        this.analysis = review.analysis();
        this.constraintIndex = review.constraints();
        this.running = review.running();
        this.serving = review.serving();
        this.nodes = new AvailableNodes(review);
    }

    static PlanRestrictions extend(PlanReview review, PlanRestrictions found) {
        var evacuation = new EvacuationBeforeRecovery(review);
        return found.withFixedPlacements(evacuation.moves())
                .withFixedPlacements(evacuation.holdsOfSparedInstances());
    }

    /// Holds each instance that a VM was to avoid, if this plan no longer stops it. That ends the VM's move.
    private List<Hold> holdsOfSparedInstances() {
        var holds = new ArrayList<Hold>();
        for (FixedPlacement fixed : assignment.holds().all())
            if (fixed instanceof DirectedMove(var vm, _, DirectedMove.Avoids(var instance, _))
                    && running.canBeHeld(instance)
                    && !analysis.interrupts(instance))
                holds.add(running.hold(instance, new HoldReason.Spares(vm)));
        return holds;
    }

    /// Drops each move whose reason is gone: a later round has held the healthy instance whose stop the VM was to avoid.
    /// Otherwise the VM would leave, come back, and leave again.
    static Holds withoutNeedless(Holds holds, Situation situation) {
        var needless = new ArrayList<Primitive>();
        for (FixedPlacement fixed : holds.all())
            if (fixed instanceof DirectedMove(var vm, _, DirectedMove.Avoids(var instance, _))
                    && !situation.of(instance).failed()
                    && holds.holdOf(instance).isPresent()) needless.add(vm);
        return needless.isEmpty() ? holds : holds.without(needless);
    }

    private List<DirectedMove> moves() {
        var stopped = stoppedInstances();
        if (stopped.isEmpty()) return List.of();
        var moves = new ArrayList<DirectedMove>();
        for (Resource resource : situation.inventory().topLevel()) {
            if (!(resource instanceof Primitive vm) || !situation.of(vm).isActive()) continue;
            Node home = situation.of(vm).active().getFirst();
            if (!stopped.containsKey(home) || !staysAndMayLeave(vm)) continue;
            stopped.getOrDefault(home, List.of()).stream()
                    .filter(instance -> uses(vm, instance))
                    .findFirst()
                    .flatMap(instance -> reserveTarget(vm, home, instance))
                    .ifPresent(moves::add);
        }
        return List.copyOf(moves);
    }

    /// Returns the parts of clone instances that the plan interrupts, by the node on which they run.
    private Map<Node, List<Primitive>> stoppedInstances() {
        var stopped = new LinkedHashMap<Node, List<Primitive>>();
        for (Interruption interruption : analysis.interruptions())
            if (interruption.resource().top() instanceof Clone)
                stopped.computeIfAbsent(interruption.from(), _ -> new ArrayList<>())
                        .add(interruption.resource());
        return stopped;
    }

    /// Whether the plan leaves a healthy VM on its only node, although nothing ties it there and it could migrate alone.
    /// The VM must be meant to run (`canBeHeld`), and both its configuration and its history must allow a live migration.
    private boolean staysAndMayLeave(Primitive vm) {
        var activity = situation.of(vm);
        return vm.isMigratable()
                && running.canBeHeld(vm)
                && activity.migratable()
                && activity.active().size() == 1
                && activity.requiredNode().isEmpty()
                && assignment.isOn(vm, activity.active().getFirst())
                && assignment.holds().of(vm).isEmpty()
                && canMoveAlone(vm);
    }

    /// Whether the VM's only mandatory colocations are with clones, which other nodes can provide too.
    private boolean canMoveAlone(Primitive vm) {
        for (Colocation colocation : running.colocations(vm)) {
            boolean withClone =
                    colocation.dependent() == vm && colocation.primary() instanceof Clone;
            if (colocation.score().isInfinity() && !withClone) return false;
        }
        return true;
    }

    /// Whether the VM is ordered after the instance, and would stop with it. With `on-move=keep` it keeps running.
    private boolean uses(Primitive vm, Primitive instance) {
        return constraintIndex.dependencies(vm).contains(instance)
                && constraintIndex.onMove(instance, vm) != OnMove.KEEP;
    }

    /// Finds the most preferred node that is allowed for the VM, has room for it, and keeps a healthy instance of each
    /// clone that it uses. Reserves the VM's capacity there.
    private Optional<DirectedMove> reserveTarget(Primitive vm, Node home, Primitive instance) {
        var used = clonesUsed(vm, home);
        for (Node node : assignment.preferredNodes(vm)) {
            if (node == home || !nodes.isOpen(vm, node)) continue;
            if (!used.stream().allMatch(clone -> staysHealthyOn(node, clone, home))) continue;
            nodes.reserve(vm, node);
            return Optional.of(new DirectedMove(vm, node, new DirectedMove.Avoids(instance, home)));
        }
        return Optional.empty();
    }

    private Set<Clone> clonesUsed(Primitive vm, Node home) {
        var used = new LinkedHashSet<Clone>();
        for (Primitive first : constraintIndex.dependencies(vm))
            if (first.top() instanceof Clone clone && situation.isActiveOn(first, home))
                used.add(clone);
        return used;
    }

    /// Whether an instance of the clone stays up on `node` with all its members, in the role that the VM uses on `home`.
    private boolean staysHealthyOn(Node node, Clone clone, Node home) {
        boolean promoted = !serving.now(clone, Task.PROMOTE, List.of(home)).isEmpty();
        return clone.children().stream()
                .anyMatch(instance ->
                        instance.primitives().stream()
                                .allMatch(part -> staysHealthyOn(node, part, promoted)));
    }

    private boolean staysHealthyOn(Node node, Primitive part, boolean promoted) {
        return serving.isReadyOn(part, node)
                && !situation.of(part).blocked()
                && !analysis.interrupts(part)
                && (!promoted || serving.staysUp(part, Task.PROMOTE));
    }
}
