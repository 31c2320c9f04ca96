package io.systole.scheduler.hold;

import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.outage.Interruption;
import io.systole.scheduler.placement.HoldReason;
import io.systole.scheduler.situation.Activity;
import java.util.Optional;

/// Prevents that a resource is stopped because its node shuts down, while it can still leave live: after an unfinished
/// migration, or after the pause that follows a failed one.
record StopDuringShutdown(PlanReview review) implements HoldRule {
    @Override
    public Optional<Prevention> prevent(Interruption interruption) {
        Primitive resource = interruption.resource();
        Node from = interruption.from();
        boolean isKept =
                review.situation().of(from).shuttingDown()
                        && review.holds().of(resource).isEmpty()
                        && review.assignment().node(resource).filter(from::equals).isPresent();
        if (!isKept || !review.running().canBeHeld(resource)) return Optional.empty();
        return reasonToWait(review.situation().of(resource))
                .map(reason -> Prevention.by(review.running().hold(resource, reason)));
    }

    /// An earlier migration must be completed first, or all other nodes are avoided for a while after a failed one.
    private static Optional<HoldReason> reasonToWait(Activity activity) {
        if (activity.requiredNode().isPresent())
            return Optional.of(new HoldReason.Migration(activity.migration()));
        return activity.avoided().isEmpty()
                ? Optional.empty()
                : Optional.of(HoldReason.Plain.RETRY);
    }
}
