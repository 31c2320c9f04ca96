package io.systole.scheduler.hold;

import io.systole.scheduler.constraint.Colocation;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.outage.Interruption;
import io.systole.scheduler.placement.Hold;
import io.systole.scheduler.placement.Hold.Strength;
import io.systole.scheduler.placement.HoldReason;
import io.systole.scheduler.placement.Utilization;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Prevents that a VM on a drained node is stopped, or stays, because it fits on no other node. Another VM migrates live to a
/// third node, and the first one takes its place.
///
/// Moves one other VM at most, and only one without mandatory colocations. Afterwards both fit where they are, so
/// neither moves back.
final class NoRoomForDrainedVm implements HoldRule {
    private final PlanReview review;
    private final AvailableNodes nodes;

    NoRoomForDrainedVm(PlanReview review, AvailableNodes nodes) {
        this.review = review;
        this.nodes = nodes;
    }

    @Override
    public Optional<Prevention> prevent(Interruption interruption) {
        Primitive resource = interruption.resource();
        boolean mustLeave =
                interruption.hasNoPlace() && review.situation().of(interruption.from()).isDrained();
        if (!mustLeave || !resource.isMigratable() || !isFree(resource)) return Optional.empty();
        for (Node target : review.situation().inventory().nodes()) {
            if (!nodes.lacksOnlyRoom(resource, target)) continue;
            var holds = makeRoom(resource, target);
            if (!holds.isEmpty()) return Optional.of(new Prevention(holds, List.of()));
        }
        return Optional.empty();
    }

    private List<Hold> makeRoom(Primitive resource, Node target) {
        Utilization need = ArrivalConflicts.need(resource);
        for (Primitive other : smallestFirst(review.situation().runningOn(target))) {
            boolean suffices =
                    nodes.room(target).plus(ArrivalConflicts.need(other)).suffices(need)
                            && mayMove(other, target);
            if (!suffices) continue;
            var third = nodeFor(other, target);
            if (third.isEmpty()) continue;
            nodes.relocate(other, third.get());
            nodes.relocate(resource, target);
            return List.of(
                    new Hold(
                            other,
                            third.get(),
                            Strength.TEMPORARY,
                            new HoldReason.MakesRoom(resource, target)),
                    new Hold(
                            resource, target, Strength.TEMPORARY, new HoldReason.TakesRoom(other)));
        }
        return List.of();
    }

    private static List<Primitive> smallestFirst(List<Primitive> running) {
        var sorted = new ArrayList<>(running);
        sorted.sort(
                Comparator.comparingInt(it ->
                        ArrivalConflicts.need(it).byName().values().stream()
                                .mapToInt(Integer::intValue)
                                .sum()));
        return sorted;
    }

    private Optional<Node> nodeFor(Primitive other, Node except) {
        return review.assignment().preferredNodes(other).stream()
                .filter(node -> node != except && nodes.isOpen(other, node))
                .findFirst();
    }

    private boolean mayMove(Primitive other, Node home) {
        return other.isMigratable()
                && review.situation().of(other).migratable()
                && review.situation().of(other).requiredNode().isEmpty()
                && review.assignment().node(other).filter(home::equals).isPresent()
                && isFree(other);
    }

    /// It runs well, need not run with others, and has no hold yet.
    private boolean isFree(Primitive resource) {
        if (resource.parent().isPresent() || !review.running().canBeHeld(resource)) return false;
        if (review.assignment().holds().of(resource).isPresent() || nodes.isRelocated(resource))
            return false;
        for (Colocation colocation : review.running().colocations(resource))
            if (colocation.score().isInfinity()) return false;
        return true;
    }
}
