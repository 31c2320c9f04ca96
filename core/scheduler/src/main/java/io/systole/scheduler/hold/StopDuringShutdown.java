package io.systole.scheduler.hold;

import io.systole.scheduler.outage.Interruption;
import java.util.Optional;

/// Prevents that a resource is stopped because its node shuts down, while it can still leave live: after an unfinished
/// migration, or after the pause that follows a failed one.
final class StopDuringShutdown implements HoldRule {
    private final PlanReview review;

    StopDuringShutdown(PlanReview review) {
        this.review = review;
    }

    @Override
    public Optional<Prevention> prevent(Interruption interruption) {
        return review.shutdowns()
                .reasonToWait(interruption, review.assignment())
                .filter(_ -> review.running().canBeHeld(interruption.resource()))
                .map(reason -> review.running().hold(interruption.resource(), reason))
                .map(Prevention::by);
    }
}
