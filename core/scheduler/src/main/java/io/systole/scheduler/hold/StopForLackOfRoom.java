package io.systole.scheduler.hold;

import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.outage.Interruption;
import io.systole.scheduler.outage.Justification;
import io.systole.scheduler.placement.Hold;
import io.systole.scheduler.placement.Hold.Strength;
import io.systole.scheduler.placement.HoldReason;
import io.systole.scheduler.placement.Utilization;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Prevents that a VM is stopped because no node has room for it. It stays, and the reason names the node that lacks least.
final class StopForLackOfRoom implements HoldRule {
    private final PlanReview review;
    private final AvailableNodes nodes;

    StopForLackOfRoom(PlanReview review, AvailableNodes nodes) {
        this.review = review;
        this.nodes = nodes;
    }

    @Override
    public Optional<Prevention> prevent(Interruption interruption) {
        return hold(interruption).map(Prevention::by);
    }

    private boolean applies(Interruption interruption) {
        return interruption.justification() == Justification.UNASKED
                && interruption.hasNoPlace()
                && review.running().canBeHeld(interruption.resource());
    }

    private Optional<Hold> hold(Interruption interruption) {
        Primitive resource = interruption.resource();
        if (!applies(interruption)) return Optional.empty();
        if (!review.situation().of(interruption.from()).isDrained())
            return nodes.lacksOnlyRoom(resource, interruption.from())
                    ? Optional.of(
                            new Hold(
                                    resource,
                                    interruption.from(),
                                    Strength.KEEP_NODE,
                                    HoldReason.Plain.ROOM_TAKEN))
                    : Optional.empty();
        Optional<Hold> hold = Optional.empty();
        long least = Long.MAX_VALUE;
        for (Node node : review.situation().inventory().nodes()) {
            if (!nodes.lacksOnlyRoom(resource, node)) continue;
            var missing = missing(resource, node);
            long sum = missing.values().stream().mapToLong(Integer::longValue).sum();
            if (missing.isEmpty() || sum >= least) continue;
            least = sum;
            hold =
                    Optional.of(
                            new Hold(
                                    resource,
                                    interruption.from(),
                                    Strength.KEEP_NODE,
                                    new HoldReason.LacksRoom(node, missing)));
        }
        return hold;
    }

    private SortedMap<String, Integer> missing(Primitive resource, Node node) {
        Utilization need = ArrivalConflicts.need(resource);
        Utilization room = nodes.room(node);
        var missing = new TreeMap<String, Integer>();
        for (String kind : need.byName().keySet())
            if (need.of(kind) > room.of(kind)) missing.put(kind, need.of(kind) - room.of(kind));
        return missing;
    }
}
