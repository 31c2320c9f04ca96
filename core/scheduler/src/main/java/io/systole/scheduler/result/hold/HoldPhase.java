package io.systole.scheduler.result.hold;

import io.systole.scheduler.result.replanning.PlanRestrictions;
import io.systole.scheduler.result.replanning.PlanReview;

/// One step in finding the holds and bans that the next plan needs, given the last plan. [HoldPlanner] lists the steps in order.
interface HoldPhase {
    /// Returns the restrictions that the earlier phases have found, plus those of this one.
    PlanRestrictions extend(PlanReview review, PlanRestrictions found);

    /// Returns a phase that is skipped if the earlier phases have found new restrictions, because those may still change which
    /// resources stay.
    static HoldPhase ifNothingIsNew(HoldPhase phase) {
        return (review, found) ->
                found.addedTo(review.holds()).equals(review.holds())
                        ? phase.extend(review, found)
                        : found;
    }
}
