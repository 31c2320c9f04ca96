package io.systole.scheduler.result.replanning;

import io.systole.scheduler.facts.constraint.ConstraintIndex;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.Holds;
import io.systole.scheduler.placement.need.Needs;
import io.systole.scheduler.placement.need.ServingInstances;
import io.systole.scheduler.result.outage.ImpactAnalysis;

/// The input of one round of replanning: the last plan with its interruptions (`analysis`), and the facts about the
/// cluster. The rules in `hold` and `ban` derive the [PlanRestrictions] for the next plan from it.
///
/// @param running answers whether and where a running resource can be held
/// @param needs   what each running resource needs in order to keep running
public record PlanReview(
        Situation situation,
        ConstraintIndex constraints,
        RunningResources running,
        Needs needs,
        ImpactAnalysis analysis) {
    public Assignment assignment() {
        return analysis.assignment();
    }

    public ServingInstances serving() {
        return new ServingInstances(situation, assignment());
    }

    /// The holds under which the plan was made.
    public Holds holds() {
        return assignment().holds();
    }
}
