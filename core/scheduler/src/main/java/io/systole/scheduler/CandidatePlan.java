package io.systole.scheduler;

import io.systole.model.Behavior;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.order.graph.GraphWriter;
import io.systole.scheduler.order.verification.PlanVerifier;
import io.systole.scheduler.placement.decision.Holds;
import io.systole.scheduler.result.outage.ImpactAnalysis;
import io.systole.scheduler.result.outage.PlanCost;
import io.systole.scheduler.result.outage.PlanFaults;
import io.systole.scheduler.result.recovery.AwaitedStorage;
import io.systole.scheduler.result.recovery.Deferral;
import io.systole.scheduler.result.recovery.PostponedRecoveries;
import io.systole.scheduler.result.recovery.UrgentActions;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The plan that one scheduling round has produced, with the cost by which [ReplanningLoop] compares it to others.
final class CandidatePlan {
    private final ImpactAnalysis analysis;
    private @Nullable ImpactAnalysis feasible;
    private @Nullable PlanCost cost;
    private @Nullable UrgentActions urgent;

    CandidatePlan(ImpactAnalysis analysis) {
        this.analysis = analysis;
    }

    /// Returns the analysis of the plan with all actions that were chosen.
    ImpactAnalysis analysis() {
        return analysis;
    }

    Holds holds() {
        return analysis.assignment().holds();
    }

    /// Returns the analysis without the actions that could never begin, or must not begin yet. A plan can contain such actions
    /// despite its holds.
    ImpactAnalysis feasible() {
        if (feasible == null) feasible = withoutStuckActions();
        return feasible;
    }

    /// Removes the stuck actions, which wait for themselves or for an action that can't run, and the [PostponedRecoveries]:
    /// stops and demotions that must wait for a later transition, because a dependant can't stop or leave now. These
    /// include restarts for a changed definition. Arrivals wait, too, if a probe may find their room taken.
    private ImpactAnalysis withoutStuckActions() {
        if (!analysis.situation().follows(Behavior.RESOLVE_STUCK_ACTIONS)) return analysis;
        Set<PlannedAction> omitted = blockedActions();
        omitted.addAll(analysis.arrivalsInProbedRoom());
        return omitted.isEmpty() ? analysis : analysis.without(Deferral.of(omitted, analysis));
    }

    private Set<PlannedAction> blockedActions() {
        var blocked = new LinkedHashSet<>(analysis.stuckActions());
        blocked.addAll(
                AwaitedStorage.of(
                        analysis.situation(), analysis.constraints().all(), analysis.plan()));
        blocked.addAll(PostponedRecoveries.of(analysis));
        return blocked;
    }

    /// Returns the resources whose start waits for nothing but the answer of a probe.
    private List<Primitive> awaitingProbes() {
        var waiting = new LinkedHashSet<>(Deferral.of(analysis.arrivalsInProbedRoom(), analysis));
        if (!waiting.isEmpty()) waiting.removeAll(Deferral.of(blockedActions(), analysis));
        return waiting.stream()
                .filter(it -> it.performs(Task.START))
                .flatMap(it -> it.primitive().stream())
                .toList();
    }

    /// Returns the plan's urgent actions, such as fencing and recoveries, which voluntary migrations should not delay.
    UrgentActions urgent() {
        if (urgent == null) urgent = new UrgentActions(analysis, feasible().plan());
        return urgent;
    }

    PlanCost cost() {
        if (cost == null) cost = new PlanCost(feasible(), awaitingProbes(), this::faults);
        return cost;
    }

    /// Counts the rules that the plan breaks. This builds and verifies the graph, so [PlanCost] calls it only for a
    /// comparison.
    private PlanFaults faults() {
        var situation = analysis.situation();
        var graph = GraphWriter.write(feasible().plan(), situation, analysis.assignment());
        var violations = PlanVerifier.violations(situation, analysis.constraints().all(), graph);
        return PlanFaults.of(feasible(), violations.size(), analysis.stuckActions().size());
    }
}
