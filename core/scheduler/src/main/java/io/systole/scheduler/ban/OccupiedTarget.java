package io.systole.scheduler.ban;

import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.outage.ArrivalConflicts;
import io.systole.scheduler.placement.BanReason;
import io.systole.scheduler.plan.Deadlock;
import io.systole.scheduler.replanning.PlanReview;
import io.systole.scheduler.situation.Situation;
import java.util.List;
import java.util.Optional;

/// Rejects a migration target on which capacity becomes free too late for an evacuation. The VM must leave its host before
/// that host is fenced. But the resources that are to make room on the target stop only after the fencing, which is the
/// case for instances of a clone with notifications.
final class OccupiedTarget implements TargetRule {
    private final Situation situation;

    /// The arrivals that must wait for other resources, the residents, to leave the target. Empty unless a node is being
    /// evacuated.
    private final List<Deadlock.Conflict> conflicts;

    OccupiedTarget(PlanReview review) {
        this.situation = review.situation();
        this.conflicts =
                situation.nodes().stream().anyMatch(this::isEvacuated)
                        ? new ArrivalConflicts(review.analysis()).find()
                        : List.of();
    }

    @Override
    public Optional<BanReason> rejectionOf(Primitive vm, Node target) {
        return conflicts.stream()
                .filter(it ->
                        it.arriving() == vm
                                && situation.of(vm).active().stream().allMatch(this::isEvacuated))
                .map(Deadlock.Conflict::residents)
                .filter(residents -> residents.stream().allMatch(it -> it.options().notifies()))
                .flatMap(List::stream)
                .findFirst()
                .map(BanReason.Occupied::new);
    }

    private boolean isEvacuated(Node node) {
        return situation.of(node).isBeingEvacuated();
    }
}
