package io.systole.scheduler.result.hold;

import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Utilization;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.Hold.Strength;
import io.systole.scheduler.placement.decision.HoldReason;
import io.systole.scheduler.result.outage.Interruption;
import io.systole.scheduler.result.outage.Justification;
import io.systole.scheduler.result.replanning.AvailableNodes;
import io.systole.scheduler.result.replanning.PlanRestrictions;
import io.systole.scheduler.result.replanning.PlanReview;
import java.util.Comparator;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Holds a resource on its drained node, if it would be stopped because the other nodes are full.
record StopForLackOfRoom(PlanReview review, AvailableNodes nodes) implements HoldRule {

    @Override
    public Optional<PlanRestrictions> prevent(Interruption interruption) {
        Primitive resource = interruption.resource();
        Node from = interruption.from();
        // UNASKED means that no failure forces the interruption, and no setting allows it.
        boolean applies =
                interruption.hasNoPlace()
                        && review.situation().of(from).isDrained()
                        && (interruption.justification() == Justification.UNASKED
                                || wouldDisplaceOnceDown(resource, from))
                        && review.running().canBeHeld(resource);
        if (!applies) return Optional.empty();
        return leastLack(resource)
                .map(it -> PlanRestrictions.by(new Hold(resource, from, Strength.KEEP_NODE, it)));
    }

    /// Whether the service is stopped by a drain, and might then displace a running resource of lower priority in the next
    /// transition. A drain is no emergency, so it must not cause that outage, even if the stop itself has consent.
    ///
    /// The test is a cautious estimate that compares no amounts: any active resource that has a lower priority and uses
    /// some capacity counts, on whichever node it runs.
    private boolean wouldDisplaceOnceDown(Primitive service, Node from) {
        var situation = review.situation();
        return !situation.of(from).shuttingDown()
                && situation.inventory().topLevel().stream()
                        .filter(it ->
                                it.primitives().stream()
                                        .anyMatch(part -> !part.utilization().isEmpty()))
                        .anyMatch(it ->
                                it.priority() < service.top().priority()
                                        && situation.of(it).isActive());
    }

    /// Of the nodes that lack only room, returns the one that lacks the least.
    private Optional<HoldReason.LacksRoom> leastLack(Primitive resource) {
        return review.situation().nodes().stream()
                .filter(node -> nodes.lacksOnlyRoom(resource, node))
                .map(node -> new HoldReason.LacksRoom(node, missing(resource, node)))
                .filter(it -> !it.missing().isEmpty())
                .min(Comparator.comparingLong(StopForLackOfRoom::total));
    }

    /// Adds up the missing amounts of all attributes.
    private static long total(HoldReason.LacksRoom lack) {
        return lack.missing().values().stream().mapToLong(Integer::longValue).sum();
    }

    private SortedMap<String, Integer> missing(Primitive resource, Node node) {
        Utilization need = resource.need();
        Utilization room = nodes.room(node);
        var missing = new TreeMap<String, Integer>();
        for (String kind : need.byName().keySet())
            if (need.of(kind) > room.of(kind)) missing.put(kind, need.of(kind) - room.of(kind));
        return missing;
    }
}
