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

/// Rejects a target that has room too late. The VM must leave its host before that host is fenced, but a resource on the target
/// makes room only after the fencing, as an instance of a clone with notifications does.
final class OccupiedTarget implements TargetRule {
    private final Situation situation;
    private final List<Deadlock.Conflict> conflicts;

    OccupiedTarget(PlanReview review) {
        this.situation = review.situation();
        this.conflicts =
                situation.inventory().nodes().stream().anyMatch(this::isEvacuated)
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
