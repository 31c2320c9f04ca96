package io.systole.scheduler.hold;

/// One step in the review of a plan. [HoldPlanner] lists them in their order.
interface HoldPhase {
    /// Returns what the earlier phases have found, and what this one adds.
    PlanRestrictions extend(PlanReview review, PlanRestrictions found);

    /// Skips the phase if the earlier ones have found something new, because that may still change what stays.
    static HoldPhase ifNothingIsNew(HoldPhase phase) {
        return (review, found) ->
                found.addedTo(review.holds()).equals(review.holds())
                        ? phase.extend(review, found)
                        : found;
    }
}
