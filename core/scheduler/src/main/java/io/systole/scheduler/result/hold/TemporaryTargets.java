package io.systole.scheduler.result.hold;

import io.systole.scheduler.actions.plan.MoveKind;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.placement.decision.DirectedMove;
import io.systole.scheduler.result.replanning.AvailableNodes;
import io.systole.scheduler.result.replanning.PlanReview;
import java.util.List;
import java.util.Optional;

/// Finds a third node on which a VM can wait until its target is free. That frees the VM's current node for other resources.
///
/// The VM must migrate live and have no mandatory colocation. A node is never chosen if it has a resource that the VM must avoid.
record TemporaryTargets(PlanReview review, AvailableNodes nodes) {
    /// Prefers a resource that can stay on the third node, because that suits it as well as its target. Another might be sent
    /// on again and again, while those in its way choose the node that it has just reached. Later calls don't use the same room.
    Optional<DirectedMove> bestOf(List<Primitive> resources) {
        var moves = resources.stream().flatMap(it -> of(it).stream()).toList();
        var best = moves.stream().filter(this::isFinal).findFirst().or(moves.stream()::findFirst);
        best.ifPresent(it -> nodes.reserve(it.resource(), it.node()));
        return best;
    }

    private boolean isFinal(DirectedMove move) {
        var scores = review.assignment().scores(move.resource());
        return scores.of(move.node())
                .equals(scores.of(review.assignment().node(move.resource()).orElseThrow()));
    }

    private Optional<DirectedMove> of(Primitive resource) {
        var plan = review.analysis().plan();
        // A resumed migration has left its source already, so its target can't be changed.
        if (!(plan.moveOf(resource) instanceof MoveKind.Live move) || move.resumed())
            return Optional.empty();
        if (resource.parent().isPresent() || hasMandatoryColocation(resource))
            return Optional.empty();
        for (Node node : review.assignment().preferredNodes(resource)) {
            if (node == move.from() || node == move.to() || !nodes.isOpen(resource, node)) continue;
            return Optional.of(
                    new DirectedMove(
                            resource, node, new DirectedMove.AwaitsTarget(move.from(), move.to())));
        }
        return Optional.empty();
    }

    private boolean hasMandatoryColocation(Primitive resource) {
        for (Colocation colocation : review.running().colocations(resource))
            if (colocation.score().isInfinity()) return true;
        return false;
    }
}
