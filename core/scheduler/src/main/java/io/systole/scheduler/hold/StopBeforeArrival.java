package io.systole.scheduler.hold;

import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.outage.Interruption;
import io.systole.scheduler.placement.Hold;
import io.systole.scheduler.placement.HoldReason;
import io.systole.scheduler.replanning.PlanRestrictions;
import io.systole.scheduler.replanning.PlanReview;
import java.util.Optional;

/// Holds a VM that a plan would stop, because of a dependency, while the VM's migration is half done. The VM already runs on the
/// target, so a stop on the source would only make the cluster lose track of the VM. The migration is finished first, and the
/// next transition deals with the dependency.
record StopBeforeArrival(PlanReview review) implements HoldRule {
    @Override
    public Optional<PlanRestrictions> prevent(Interruption interruption) {
        Primitive vm = interruption.resource();
        // The interruption must begin in another resource, and no earlier round may already have
        // told the VM to keep running.
        boolean applies =
                review.situation().of(vm).halfDone().isPresent()
                        && interruption.cause().root() != vm
                        && review.running().canBeHeld(vm)
                        && !review.holds().keepsRunning(vm);
        if (!applies) return Optional.empty();
        var reason = new HoldReason.Migration(review.situation().of(vm).migration());
        return Optional.of(
                PlanRestrictions.by(review.running().hold(vm, Hold.Strength.KEEP_RUNNING, reason)));
    }
}
