package io.systole.scheduler.result.hold;

import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.HoldReason;
import io.systole.scheduler.result.outage.Interruption;
import io.systole.scheduler.result.replanning.PlanRestrictions;
import io.systole.scheduler.result.replanning.PlanReview;
import java.util.Optional;

/// Holds a VM that a plan would stop, because of a dependency, while the VM's migration is half done. The VM already runs on the
/// target, so a stop on the source would only make the cluster lose track of the VM. The migration is finished first, and the
/// next transition deals with the dependency.
record StopBeforeArrival(PlanReview review) implements HoldRule {
    @Override
    public Optional<PlanRestrictions> prevent(Interruption interruption) {
        Primitive vm = interruption.resource();
        // The interruption must begin in another resource.
        return interruption.cause().root() != vm && mayBeHeld(vm)
                ? Optional.of(PlanRestrictions.by(hold(vm)))
                : Optional.empty();
    }

    /// Whether the VM's migration is half done, and no earlier round has told it to keep running.
    boolean mayBeHeld(Primitive vm) {
        return review.situation().of(vm).halfDone().isPresent()
                && review.running().canBeHeld(vm)
                && !review.holds().keepsRunning(vm);
    }

    Hold hold(Primitive vm) {
        var reason = new HoldReason.Migration(review.situation().of(vm).migration());
        return review.running().hold(vm, Hold.Strength.KEEP_RUNNING, reason);
    }
}
