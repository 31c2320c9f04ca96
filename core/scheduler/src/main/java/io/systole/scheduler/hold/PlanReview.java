package io.systole.scheduler.hold;

import io.systole.scheduler.constraint.ConstraintIndex;
import io.systole.scheduler.need.Needs;
import io.systole.scheduler.need.ServingInstances;
import io.systole.scheduler.outage.ImpactAnalysis;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.placement.Holds;
import io.systole.scheduler.situation.Situation;

/// The input of a [HoldPhase]: the last plan with its interruptions, and the facts about the cluster.
record PlanReview(
        Situation situation,
        ConstraintIndex constraints,
        RunningResources running,
        Needs needs,
        ImpactAnalysis analysis) {
    Assignment assignment() {
        return analysis.assignment();
    }

    ServingInstances serving() {
        return new ServingInstances(situation, assignment());
    }

    /// The holds under which the plan was made.
    Holds holds() {
        return assignment().holds();
    }
}
