package io.systole.scheduler.hold;

import io.systole.scheduler.constraint.Colocation;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.placement.Hold;
import io.systole.scheduler.placement.Hold.Strength;
import io.systole.scheduler.placement.HoldReason;
import io.systole.scheduler.plan.ActionPlan;
import io.systole.scheduler.plan.MoveKind;
import io.systole.scheduler.situation.Situation;
import java.util.Optional;

/// Finds a third node on which a VM can wait until its target is free, so that others need not wait for it.
///
/// Only for a VM that migrates live and has no mandatory colocation, and never a node with a resource it must not run
/// with.
final class TemporaryTargets {
    private final AvailableNodes nodes;
    private final Assignment assignment;
    private final ActionPlan plan;
    private final RunningResources running;

    TemporaryTargets(
            Situation situation, Assignment assignment, ActionPlan plan, RunningResources running) {
        this.nodes = new AvailableNodes(situation, assignment, running);
        this.assignment = assignment;
        this.plan = plan;
        this.running = running;
    }

    Optional<Hold> of(Primitive resource) {
        if (!(plan.moves().get(resource.index()) instanceof MoveKind.Live move) || move.resumed())
            return Optional.empty();
        if (resource.parent().isPresent() || isBound(resource)) return Optional.empty();
        for (Node node : assignment.preferredNodes(resource)) {
            if (node == move.from() || node == move.to() || !nodes.isOpen(resource, node)) continue;
            return Optional.of(
                    new Hold(
                            resource,
                            node,
                            Strength.TEMPORARY,
                            new HoldReason.AwaitsTarget(move.from(), move.to())));
        }
        return Optional.empty();
    }

    private boolean isBound(Primitive resource) {
        for (Colocation colocation : running.colocations(resource))
            if (colocation.score().isInfinity()) return true;
        return false;
    }
}
