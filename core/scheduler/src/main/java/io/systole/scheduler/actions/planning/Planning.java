package io.systole.scheduler.actions.planning;

import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.drift.Drift;
import io.systole.scheduler.facts.situation.RecoveryNeed.FencingWanted;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.DiscoveryLimits;
import java.util.List;

/// The context that all action-planning stages share: the cluster's state and constraints, the node of each resource, and the
/// draft to which they add actions and orders.
public final class Planning {
    private final Situation situation;
    private final Constraints constraints;
    private final Drift drift;
    private final PlanDraft draft;
    private final FencingRequests fencingRequests;
    private Assignment assignment;

    public Planning(
            Situation situation,
            Constraints constraints,
            Drift drift,
            Assignment assignment,
            PlanDraft draft) {
        this.situation = situation;
        this.constraints = constraints;
        this.drift = drift;
        this.assignment = assignment;
        this.draft = draft;
        this.fencingRequests = new FencingRequests(draft, situation, assignment);
    }

    public Situation situation() {
        return situation;
    }

    public Constraints constraints() {
        return constraints;
    }

    public Drift drift() {
        return drift;
    }

    public PlanDraft draft() {
        return draft;
    }

    public FencingRequests fencingRequests() {
        return fencingRequests;
    }

    /// Returns the assignment, updated with the lost nodes and planned probes so far. The nodes of the resources never change.
    public Assignment assignment() {
        return assignment;
    }

    /// Requests fencing of nodes that turn out to be lost. From here on these nodes count as unclean.
    public void markLost(List<FencingWanted> demands) {
        demands.forEach(fencingRequests::request);
        assignment = assignment.withLostNodes(demands);
    }

    /// Updates the assignment after the probes have been planned. From here on, a clone can't run on the nodes where it
    /// must not be probed, and the instances of the clones that were considered for probes are sorted by number.
    public void noteProbes(DiscoveryLimits limits) {
        assignment = assignment.withDiscoveryLimits(limits);
    }
}
