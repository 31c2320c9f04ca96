package io.systole.scheduler.hold;

import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Utilization;
import io.systole.scheduler.outage.Interruption;
import io.systole.scheduler.outage.Justification;
import io.systole.scheduler.placement.DirectedMove;
import io.systole.scheduler.placement.Hold;
import io.systole.scheduler.placement.Hold.Strength;
import io.systole.scheduler.placement.HoldReason;
import io.systole.scheduler.replanning.AvailableNodes;
import io.systole.scheduler.replanning.PlanRestrictions;
import io.systole.scheduler.replanning.PlanReview;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// Holds a resource that would be stopped because no node has enough capacity for it. Either its node is drained and the
/// other nodes are full, or other resources would take its room on its own node (`ROOM_TAKEN`).
record StopForLackOfRoom(PlanReview review, AvailableNodes nodes) implements HoldRule {
    @Override
    public Optional<PlanRestrictions> prevent(Interruption interruption) {
        Primitive resource = interruption.resource();
        Node from = interruption.from();
        // UNASKED means that no failure forces the interruption, and no setting allows it.
        boolean applies =
                interruption.hasNoPlace()
                        && (interruption.justification() == Justification.UNASKED
                                || wouldDisplaceOnceDown(resource, from)
                                || isCrowdedOutVm(resource, from))
                        && review.running().canBeHeld(resource);
        if (!applies) return Optional.empty();
        return reason(resource, from)
                .map(it ->
                        PlanRestrictions.by(new Hold(resource, from, Strength.KEEP_NODE, it))
                                .withFixedPlacements(
                                        it == HoldReason.Plain.ROOM_TAKEN
                                                ? placementsOfNeighbours(resource, from)
                                                : List.of()));
    }

    /// Whether a VM that can't migrate would lose its host, although nothing more important needs a place. If something does, it
    /// pushes one VM after another aside, and holding those would take a round for each.
    private boolean isCrowdedOutVm(Primitive vm, Node host) {
        var situation = review.situation();
        return vm.isVm()
                && review.assignment().of(host).isUsable()
                && situation.nodes().stream()
                        .flatMap(it -> review.analysis().arrivalsOn(it).stream())
                        .flatMap(it -> it.primitive().stream())
                        .filter(it -> it.top().priority() > vm.top().priority())
                        .noneMatch(it ->
                                review.assignment().isOn(it, host)
                                        || (it.isUnique() && situation.isDownOrLosesNode(it)));
    }

    /// Returns directed moves that keep the users of the node's capacity on it, if it already has a `ROOM_TAKEN` hold.
    /// Holding one resource can push out the next one, and holding them one per round would use up the limited rounds.
    /// Only the healthy resources that the last plan leaves on the node (`staysOn`) are fixed there: they are the ones that
    /// the new hold could push out, whereas a resource that the plan moves away frees room.
    private List<DirectedMove> placementsOfNeighbours(Primitive resource, Node node) {
        boolean isRepeated =
                review.holds().inPlace().stream()
                        .anyMatch(it ->
                                it.node() == node && it.reason() == HoldReason.Plain.ROOM_TAKEN);
        if (!isRepeated) return List.of();
        // The purpose says that another placement would leave `resource` down.
        var purpose = new DirectedMove.Spares(resource, /* isDown= */ true);
        return review.situation().runningOn(node).stream()
                .filter(it ->
                        !it.utilization().isEmpty()
                                && review.running().staysOn(it, node, review.assignment()))
                .map(it -> new DirectedMove(it, node, purpose))
                .toList();
    }

    /// Whether the service is stopped by a drain, and might then displace a running resource of lower priority in the next
    /// transition. A drain is no emergency, so it must not cause that outage, even if the stop itself has consent.
    ///
    /// The test is a cautious estimate that compares no amounts: any active resource that has a lower priority and uses
    /// some capacity counts, on whichever node it runs.
    private boolean wouldDisplaceOnceDown(Primitive service, Node from) {
        var situation = review.situation();
        return situation.of(from).isDrained()
                && !situation.of(from).shuttingDown()
                && situation.inventory().topLevel().stream()
                        .filter(it ->
                                it.primitives().stream()
                                        .anyMatch(part -> !part.utilization().isEmpty()))
                        .anyMatch(it ->
                                it.priority() < service.top().priority()
                                        && situation.of(it).isActive());
    }

    /// Returns the reason for the hold; empty if lack of room is not why the resource is stopped. On a drained node,
    /// another node must lack only room, and the one that lacks the least is named. Otherwise its own node must lack only
    /// room.
    private Optional<? extends HoldReason> reason(Primitive resource, Node from) {
        if (!review.situation().of(from).isDrained())
            return nodes.lacksOnlyRoom(resource, from)
                    ? Optional.of(HoldReason.Plain.ROOM_TAKEN)
                    : Optional.empty();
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
