package io.systole.scheduler;

import io.systole.cib.Cib;
import io.systole.model.Behavior;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.scheduler.actions.fencing.FencingPlanner;
import io.systole.scheduler.actions.migration.ChangeMonitorPlanner;
import io.systole.scheduler.actions.migration.MigrationHistoryCleanup;
import io.systole.scheduler.actions.migration.MigrationTimeout;
import io.systole.scheduler.actions.operation.ActionDetails;
import io.systole.scheduler.actions.operation.ConfigurationChanges;
import io.systole.scheduler.actions.operation.LifecycleOrders;
import io.systole.scheduler.actions.operation.OperationPlanner;
import io.systole.scheduler.actions.operation.ReadinessRules;
import io.systole.scheduler.actions.operation.RecoveryActions;
import io.systole.scheduler.actions.operation.RemovedFailCounts;
import io.systole.scheduler.actions.operation.ShutdownStops;
import io.systole.scheduler.actions.operation.UnplacedResources;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.actions.probe.ProbeScope;
import io.systole.scheduler.actions.probe.Probes;
import io.systole.scheduler.actions.recurring.MonitorRetries;
import io.systole.scheduler.actions.remote.RemoteNodeOrders;
import io.systole.scheduler.facts.constraint.ConstraintIndex;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.drift.Drift;
import io.systole.scheduler.facts.drift.Drift.Secrets;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.status.InterpretedStatus;
import io.systole.scheduler.facts.storage.StorageOutage;
import io.systole.scheduler.order.dependency.ConstraintOrders;
import io.systole.scheduler.order.graph.GraphWriter;
import io.systole.scheduler.order.ordering.ActionSelection;
import io.systole.scheduler.order.ordering.PlanSettler;
import io.systole.scheduler.order.ordering.SummaryNodes;
import io.systole.scheduler.order.precedence.MigrationPriority;
import io.systole.scheduler.order.precedence.PromotableStopsLast;
import io.systole.scheduler.order.precedence.ReplicasInTurn;
import io.systole.scheduler.order.precedence.RoomOrders;
import io.systole.scheduler.order.precedence.StopsAfterFencing;
import io.systole.scheduler.order.precedence.UnmountsFirst;
import io.systole.scheduler.placement.assignment.Assigner;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.Holds;
import io.systole.scheduler.placement.decision.RoomProof;
import io.systole.scheduler.placement.need.Needs;
import io.systole.scheduler.placement.need.StorageOutageFinder;
import io.systole.scheduler.placement.observe.Observation;
import io.systole.scheduler.placement.preference.Preferences;
import io.systole.scheduler.result.arrangement.RoomSearch;
import io.systole.scheduler.result.explain.Explanation;
import io.systole.scheduler.result.hold.HoldPlanner;
import io.systole.scheduler.result.outage.ImpactAnalysis;
import io.systole.scheduler.result.recovery.AwaitedServices;
import io.systole.transition.TransitionGraph;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The entry point of the scheduler: computes a transition graph from a CIB and a time, by calling all stages in their order.
///
/// `docs/development/algorithm.md` follows this file from top to bottom, with an example.
public final class Scheduler {
    private final Schedule.Input input;
    private final Situation situation;
    private final Constraints constraints;
    private final ConstraintIndex constraintIndex;
    private final Needs needs;
    private final Drift drift;

    /// The plans of all rounds so far, from which the explanation is built.
    private final List<ImpactAnalysis> rounds = new ArrayList<>();

    /// The model of the final plan, once an explanation needs it.
    private @Nullable RoomSearch finalSearch;

    /// Returns the cluster option `scheduling-policy`, if it is set.
    public static Optional<Policy> policyOf(Cib cib, Instant now) {
        return Inventory.configuredPolicy(cib, now);
    }

    /// Returns the cluster's status as Pacemaker's own tools show it.
    public static Observation observe(Cib cib, Instant now) {
        return observe(cib, now, Policy.PACEMAKER);
    }

    /// Returns the cluster's status, from which a plan under this policy starts.
    public static Observation observe(Cib cib, Instant now, Policy policy) {
        return Observation.of(situation(cib, now, policy));
    }

    /// Returns for each fence device the nodes that can't use it because location constraints ban it there.
    public static Map<String, List<NodeName>> fenceDeviceBans(Cib cib, Instant now) {
        var situation = InterpretedStatus.read(Inventory.expand(cib, now, Policy.PACEMAKER));
        var inventory = situation.inventory();
        return new ConstraintIndex(inventory, Constraints.resolve(inventory, situation))
                .fenceDeviceBans(inventory);
    }

    /// Schedules for a CIB in which secrets may be masked: a difference in secrets alone does not count as a change.
    public static Schedule schedule(Cib cib, Instant now, Policy policy) {
        return new Scheduler(cib, now, policy, Secrets.MASKED).decide();
    }

    /// As [#schedule(Cib, Instant, Policy)], for a cluster's live CIB, in which secrets are not masked.
    public static Schedule scheduleLive(Cib cib, Instant now, Policy policy) {
        return new Scheduler(cib, now, policy, Secrets.KNOWN).decide();
    }

    /// Reads the facts, which are the same in all rounds.
    private Scheduler(Cib cib, Instant now, Policy policy, Secrets secrets) {
        input = new Schedule.Input(cib, now, policy, /* isLive= */ secrets == Secrets.KNOWN);
        situation = situation(cib, now, policy);
        constraints = Constraints.resolve(situation.inventory(), situation);
        constraintIndex = new ConstraintIndex(situation.inventory(), constraints);
        needs = new Needs(constraints);
        drift = Drift.detect(situation, secrets);
    }

    /// Reads the status. Whether a timeout of storage counts depends on all hosts and on the constraints, so the status is read
    /// a second time if there is an outage.
    private static Situation situation(Cib cib, Instant now, Policy policy) {
        Situation first = InterpretedStatus.read(Inventory.expand(cib, now, policy));
        List<StorageOutage> outages = StorageOutageFinder.find(first);
        return outages.isEmpty()
                ? first
                : InterpretedStatus.read(Inventory.expand(cib, now, policy), outages);
    }

    /// Makes the final plan. `pacemaker` plans once, unless data are at stake. `continuity` plans again until nothing is interrupted without consent.
    private Schedule decide() {
        var result =
                input.policy().has(Behavior.HOLD_WITHOUT_CONSENT)
                        ? new ReplanningLoop(
                                        input.policy(),
                                        new HoldPlanner(situation, constraintIndex, needs),
                                        this::planAndRemember)
                                .cheapest()
                        : new ReplanningLoop.Result(guardedPlan(), /* isCutShort= */ false);
        // The feasible part of a plan lacks the actions that could never begin, or must not begin
        // yet.
        ImpactAnalysis analysis = result.plan().feasible();
        return new Schedule(
                input,
                result.plan(),
                plan -> withOptionalOrders(plan, analysis),
                result.isCutShort(),
                new Explanation(
                        drift,
                        analysis,
                        rounds,
                        result.plan().analysis()::stuckActions,
                        it -> disprove(it, result.plan())));
    }

    private Optional<RoomProof> disprove(Primitive resource, CandidatePlan plan) {
        if (finalSearch == null) {
            var planner = new HoldPlanner(situation, constraintIndex, needs);
            finalSearch = new RoomSearch(planner.review(plan.analysis()), planner.standingHolds());
        }
        return finalSearch.disprove(resource);
    }

    /// Plans by Pacemaker's rules, and again while that would start a VM on old data or twice, or take a foreign guest's storage away.
    private CandidatePlan guardedPlan() {
        CandidatePlan plan = plan(Holds.NONE);
        var planner = new HoldPlanner(situation, constraintIndex, needs);
        if (!planner.hasGuards()) return plan;
        while (true) {
            Holds more = planner.extendGuards(plan.analysis());
            if (more.equals(plan.holds())) return plan;
            plan = plan(more);
        }
    }

    private CandidatePlan planAndRemember(Holds holds) {
        var round = plan(holds);
        rounds.add(round.analysis());
        return round;
    }

    private static Assignment place(Situation situation, Constraints constraints, Holds holds) {
        var scores = Preferences.gather(situation.inventory(), situation, constraints, holds);
        return Assigner.assign(situation.inventory(), situation, constraints, scores);
    }

    /// Runs one round: chooses the nodes, plans the actions, and decides which of them happen in which order.
    private CandidatePlan plan(Holds holds) {
        var inventory = situation.inventory();
        var assigned = place(situation, constraints, holds);

        var planning =
                new Planning(situation, constraints, drift, assigned, draft(situation, assigned));
        planActions(planning);

        // Decide which actions are required and runnable.
        PlanSettler.settle(planning, needs);
        SummaryNodes.fillIn(planning);
        MonitorRetries.plan(planning);
        var chosen = ActionSelection.choose(planning);
        // The remaining stages only adjust the chosen actions: timeouts, marks and sequence.
        MigrationTimeout.setOnCleanUps(chosen, inventory.policy());
        ShutdownStops.limitTimeouts(chosen, inventory);
        ChangeMonitorPlanner.mark(chosen, planning.situation(), planning.drift());
        if (inventory.policy().has(Behavior.AWAIT_SERVICE_IN_BACKGROUND))
            AwaitedServices.markStarts(chosen);
        if (inventory.policy().has(Behavior.MIGRATE_BY_PRIORITY))
            chosen = MigrationPriority.sort(chosen, situation, constraints);
        ActionPlan plan = planning.draft().freeze(chosen);
        return new CandidatePlan(
                new ImpactAnalysis(
                        situation, constraintIndex, needs, drift, planning.assignment(), plan));
    }

    /// Adds actions and the orders between them. The stages run in the same sequence as in Pacemaker's scheduler. The sequence
    /// decides the numbers of the actions, and which actions [PlanSettler] examines first.
    private void planActions(Planning planning) {
        RecoveryActions.plan(planning, situation.recoveryNeeds());
        RecoveryActions.plan(planning, constraints.demands());
        ConstraintOrders.add(planning);
        RecoveryActions.plan(planning, planning.assignment().findings());
        LifecycleOrders.add(planning);
        ConfigurationChanges.plan(planning);
        UnplacedResources.withdrawActions(planning);
        ConfigurationChanges.planDeferred(planning);
        Probes.plan(planning);
        RemovedFailCounts.clear(planning);
        RemoteNodeOrders.fenceUnreachable(planning);
        OperationPlanner.plan(planning);
        RemoteNodeOrders.add(planning);
        FencingPlanner.plan(planning);
    }

    /// Adds orders that only save time or a needless stop. They come last, so that they change neither the actions nor the impact.
    private ActionPlan withOptionalOrders(ActionPlan due, ImpactAnalysis analysis) {
        ActionPlan plan = due;
        // A resource that gives way to a recovery, or loses a dependency, stops only once that is
        // certain.
        if (input.policy().has(Behavior.HOLD_WITHOUT_CONSENT)) {
            plan = new RoomOrders(situation, analysis::isDisplaced).addedTo(plan);
            plan =
                    new StopsAfterFencing(
                                    situation, analysis::dependantsLostWith, analysis::hasOwnCause)
                            .addedTo(plan);
        }
        // A lost ticket may be the cause of a demotion, which then must not wait.
        if (input.policy().has(Behavior.STOP_PROMOTABLE_LAST)
                && constraints.ticketEffects().isEmpty())
            plan = PromotableStopsLast.order(plan, situation, analysis::hasOwnCause);
        if (input.policy().has(Behavior.UNMOUNT_FIRST) && constraints.ticketEffects().isEmpty())
            plan = UnmountsFirst.order(plan, situation, analysis::hasOwnCause);
        if (input.policy().has(Behavior.MIGRATE_REPLICAS_IN_TURN))
            plan = ReplicasInTurn.order(plan, situation, constraints);
        return plan;
    }

    /// Returns a graph that deletes the histories of finished migrations. Use it only if the cluster has nothing else to do.
    static TransitionGraph cleanUp(Situation situation, Assignment assignment) {
        var draft = draft(situation, assignment);
        var deletions =
                MigrationHistoryCleanup.planDeletions(draft, new ProbeScope(situation, assignment));
        return GraphWriter.write(draft.freeze(deletions), situation, assignment);
    }

    private static PlanDraft draft(Situation situation, Assignment assignment) {
        var inventory = situation.inventory();
        return new PlanDraft(
                inventory.all().size(),
                new ActionDetails(inventory, assignment),
                new ReadinessRules(situation, assignment));
    }
}
