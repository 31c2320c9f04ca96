package io.systole.scheduler.hold;

import io.systole.scheduler.constraint.ConstraintIndex;
import io.systole.scheduler.outage.ImpactAnalysis;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.placement.Holds;
import io.systole.scheduler.situation.Situation;

/// What a [HoldRule] may see: a plan, and what it would interrupt.
record PlanReview(
        Situation situation,
        ConstraintIndex constraints,
        RunningResources running,
        NodeShutdowns shutdowns,
        Assignment assignment,
        ImpactAnalysis analysis) {

    /// The holds under which the plan was made.
    Holds holds() {
        return assignment.holds();
    }
}
