package io.systole.scheduler.hold;

import io.systole.model.Task;
import io.systole.scheduler.inventory.Group;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.outage.Interruption;
import io.systole.scheduler.placement.Hold;
import io.systole.scheduler.placement.HoldReason;
import io.systole.scheduler.replanning.PlanRestrictions;
import io.systole.scheduler.replanning.PlanReview;
import java.util.Optional;
import java.util.stream.Stream;

/// Holds a VM that a plan would stop, because of a dependency, while the VM's migration is half done. The VM already runs on the
/// target, so a stop on the source would only make the cluster lose track of the VM. The migration is finished first, and the
/// next transition deals with the dependency. Also holds a VM whose arrival a plan would leave out.
record StopBeforeArrival(PlanReview review) implements HoldRule {
    /// Holds the VMs whose migration the plan leaves half done, because their orderings tie them to a blocked resource. This is
    /// one of the phases of [HoldPlanner].
    static PlanRestrictions extend(PlanReview review, PlanRestrictions found) {
        var rule = new StopBeforeArrival(review);
        return found.withFixedPlacements(
                review.situation().inventory().topLevel().stream()
                        .flatMap(it -> it.primitives().stream())
                        .filter(rule::mayBeHeld)
                        .filter(rule::isStuck)
                        .flatMap(vm ->
                                Stream.concat(
                                        Stream.of(rule.hold(vm)), rule.holdsOfStuckMembers(vm)))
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

    @Override
    public Optional<PlanRestrictions> prevent(Interruption interruption) {
        Primitive vm = interruption.resource();
        // The interruption must begin in another resource.
        return interruption.cause().root() != vm && mayBeHeld(vm)
                ? Optional.of(PlanRestrictions.by(hold(vm)))
                : Optional.empty();
    }

    /// Whether the VM's migration is half done, and no earlier round has told it to keep running.
    private boolean mayBeHeld(Primitive vm) {
        return review.situation().of(vm).halfDone().isPresent()
                && review.running().canBeHeld(vm)
                && !review.holds().keepsRunning(vm);
    }

    private Hold hold(Primitive vm) {
        var reason = new HoldReason.Migration(review.situation().of(vm).migration());
        return review.running().hold(vm, Hold.Strength.KEEP_RUNNING, reason);
    }
}
