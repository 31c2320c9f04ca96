package io.systole.scheduler.result.hold;

import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.InconclusiveChange;
import io.systole.scheduler.facts.situation.ResourceActivity;
import io.systole.scheduler.placement.decision.Hold.Strength;
import io.systole.scheduler.placement.decision.HoldReason;
import io.systole.scheduler.result.outage.Interruption;
import io.systole.scheduler.result.outage.InterruptionCause;
import io.systole.scheduler.result.replanning.PlanRestrictions;
import io.systole.scheduler.result.replanning.PlanReview;
import java.util.Optional;
import java.util.stream.Stream;

/// Holds a resource that would be stopped because its node shuts down, if the resource can still migrate live later: once an
/// unfinished migration has ended, or after the backoff of a failed one.
record StopDuringShutdown(PlanReview review) implements HoldRule {
    @Override
    public Optional<PlanRestrictions> prevent(Interruption interruption) {
        Primitive resource = interruption.resource();
        Node from = interruption.from();
        if (mayGetTargetSoon(interruption))
            return Optional.of(
                    PlanRestrictions.by(
                            review.running()
                                    .hold(resource, HoldReason.Plain.AWAITS_OTHER_MIGRATION)));
        boolean isAssignedToLeavingNode =
                review.situation().of(from).shuttingDown()
                        && review.assignment().isOn(resource, from);
        if (!(isAssignedToLeavingNode || mayMigrateAfterBackoff(interruption))
                || !review.running().canBeHeld(resource)) return Optional.empty();
        return strength(interruption)
                .flatMap(strength ->
                        reasonToWait(review.situation().of(resource))
                                .map(reason -> review.running().hold(resource, strength, reason)))
                .map(PlanRestrictions::by);
    }

    /// Whether a VM would be restarted on another node, while a target to which it could migrate is avoided for a while.
    private boolean mayMigrateAfterBackoff(Interruption interruption) {
        return interruption.cause().kind() == InterruptionCause.RELOCATED
                && review.situation().of(interruption.from()).shuttingDown()
                && review.situation().of(interruption.resource()).migrations().avoided().stream()
                        .anyMatch(it -> review.assignment().of(it.target()).isUsable());
    }

    /// Whether a VM has no node while the migration of another VM is about to be settled. That VM may then free a target, if the
    /// two are colocated, or if resources are held for it.
    private boolean mayGetTargetSoon(Interruption interruption) {
        Primitive vm = interruption.resource();
        return interruption.hasNoPlace()
                && vm.isMigratable()
                && review.situation().of(interruption.from()).shuttingDown()
                && review.running().canBeHeld(vm)
                && Stream.concat(usersOfHeldResources(), partners(vm))
                        .anyMatch(it -> it != vm && isAboutToBeSettled(it));
    }

    private Stream<Primitive> usersOfHeldResources() {
        return review.holds().inPlace().stream()
                .flatMap(it ->
                        it.reason() instanceof HoldReason.NeededBy need
                                ? Stream.of(need.user())
                                : Stream.empty());
    }

    /// Returns the resources that the VM must run with, or must avoid.
    private Stream<Primitive> partners(Primitive vm) {
        return review.running().colocations(vm).stream()
                .filter(it -> it.score().isMandatory())
                .mapMulti((it, found) -> it.primary().forEachPrimitive(found));
    }

    /// The wait for a fit host ends with the deadline of a shutdown.
    private boolean isAboutToBeSettled(Primitive vm) {
        var activity = review.situation().of(vm);
        return (activity.requiredNode().isPresent() && !activity.migration().isLongLasting())
                || review.holds()
                        .holdOf(vm)
                        .filter(it ->
                                it.reason() instanceof HoldReason.NoFitHost
                                        && review.situation().of(it.node()).shuttingDown())
                        .isPresent();
    }

    /// Returns the strength of the hold. The first hold only keeps the resource on its node. If that was not enough because
    /// other resources are rearranged, the next one also exempts it from orderings. Empty if no stronger hold would help.
    private Optional<Strength> strength(Interruption interruption) {
        Primitive resource = interruption.resource();
        if (review.holds().of(resource).isEmpty()) return Optional.of(Strength.KEEP_NODE);
        boolean isRearranged = interruption.cause().kind() == InterruptionCause.REARRANGED;
        return Optional.of(Strength.KEEP_RUNNING)
                .filter(_ -> isRearranged && !review.holds().keepsRunning(resource));
    }

    /// Returns why the resource can't leave yet: an earlier migration must be completed first, its changed parameters are being
    /// checked, or all other nodes are avoided for a while after a failed migration.
    private static Optional<HoldReason> reasonToWait(ResourceActivity activity) {
        if (activity.requiredNode().isPresent())
            return Optional.of(new HoldReason.Migration(activity.migration()));
        if (activity.change().doubt().filter(InconclusiveChange::endsByItself).isPresent())
            return Optional.of(HoldReason.Plain.CHANGE_IN_DOUBT);
        return activity.migrations().avoided().isEmpty()
                ? Optional.empty()
                : Optional.of(HoldReason.Plain.RETRY);
    }
}
