package io.systole.scheduler.result.hold;

import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.HoldReason;
import io.systole.scheduler.result.replanning.PlanRestrictions;
import io.systole.scheduler.result.replanning.PlanReview;
import java.util.stream.Stream;

/// The phase of [HoldPlanner] that holds the VMs whose migration a plan leaves half done, because their orderings tie them to a
/// blocked resource.
record StuckArrivals(PlanReview review) {
    static PlanRestrictions extend(PlanReview review, PlanRestrictions found) {
        var phase = new StuckArrivals(review);
        var rule = new StopBeforeArrival(review);
        return found.withFixedPlacements(
                review.situation().inventory().topLevel().stream()
                        .flatMap(it -> it.primitives().stream())
                        .filter(rule::mayBeHeld)
                        .filter(phase::isStuck)
                        .flatMap(vm ->
                                Stream.concat(
                                        Stream.of(rule.hold(vm)), phase.holdsOfStuckMembers(vm)))
                        .toList());
    }

    private boolean isStuck(Primitive resource) {
        return review.analysis().chosen(resource).stream()
                .noneMatch(it -> it.is(Task.MIGRATE_FROM) || it.is(Task.STOP));
    }

    /// Returns holds for the members of the VM's group that have no node and can't stop. The VM would wait for those stops.
    private Stream<Hold> holdsOfStuckMembers(Primitive vm) {
        if (!(vm.top() instanceof Group group)) return Stream.empty();
        return group.members().stream()
                .filter(it ->
                        it != vm
                                && review.running().canBeHeld(it)
                                && review.assignment().node(it).isEmpty()
                                && isStuck(it))
                .map(it ->
                        review.running()
                                .hold(it, Hold.Strength.KEEP_RUNNING, new HoldReason.Spares(vm)));
    }
}
