package io.systole.scheduler;

import io.systole.cib.Cib;
import io.systole.model.Policy;
import io.systole.scheduler.assignment.Assigner;
import io.systole.scheduler.constraint.Constraints;
import io.systole.scheduler.drift.Drift;
import io.systole.scheduler.drift.Drift.Secrets;
import io.systole.scheduler.explain.Explanation;
import io.systole.scheduler.fencing.FencingActions;
import io.systole.scheduler.fencing.FencingPlanner;
import io.systole.scheduler.graph.GraphWriter;
import io.systole.scheduler.hold.PostponedRecoveries;
import io.systole.scheduler.inventory.Inventory;
import io.systole.scheduler.migration.MigrationHistoryCleanup;
import io.systole.scheduler.migration.MigrationTimeout;
import io.systole.scheduler.need.Needs;
import io.systole.scheduler.notification.Notifications;
import io.systole.scheduler.observe.Observation;
import io.systole.scheduler.operation.AccompanyingActions;
import io.systole.scheduler.operation.ActionDetails;
import io.systole.scheduler.operation.ConfigurationChanges;
import io.systole.scheduler.operation.LifecycleOrders;
import io.systole.scheduler.operation.OperationPlanner;
import io.systole.scheduler.operation.ReadinessRules;
import io.systole.scheduler.operation.RecoveryActions;
import io.systole.scheduler.operation.RemovedFailCounts;
import io.systole.scheduler.operation.UnplacedResources;
import io.systole.scheduler.ordering.ActionSelection;
import io.systole.scheduler.ordering.ConstraintOrders;
import io.systole.scheduler.ordering.MigrationPriority;
import io.systole.scheduler.ordering.PlanSettler;
import io.systole.scheduler.ordering.SummaryNodes;
import io.systole.scheduler.outage.ImpactAnalysis;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.placement.Holds;
import io.systole.scheduler.plan.PlanDraft;
import io.systole.scheduler.preference.Preferences;
import io.systole.scheduler.probe.Probes;
import io.systole.scheduler.recurring.RecurringMonitors;
import io.systole.scheduler.remote.RemoteNodeOrders;
import io.systole.scheduler.situation.RecoveryNeed;
import io.systole.scheduler.situation.Situation;
import io.systole.scheduler.status.InterpretedStatus;
import io.systole.transition.TransitionGraph;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/// Makes a transition graph from a document and a time.
///
/// Each stage returns an immutable value, which only later stages read.
public final class Scheduler {
    private Scheduler() {}

    /// The cluster option `scheduling-policy`, if it is set.
    public static Optional<Policy> policyOf(Cib cib, Instant now) {
        return Inventory.configuredPolicy(cib, now);
    }

    /// The cluster's status as Pacemaker's own tools show it.
    public static Observation observe(Cib cib, Instant now) {
        return observe(cib, now, Policy.PACEMAKER);
    }

    /// The cluster's status, from which a plan under this policy starts.
    public static Observation observe(Cib cib, Instant now, Policy policy) {
        return Observation.of(InterpretedStatus.read(Inventory.expand(cib, now, policy)));
    }

    /// Schedules for a document in which secrets may be masked: a difference in secrets alone does not count as a
    /// change.
    public static Schedule schedule(Cib cib, Instant now, Policy policy) {
        return schedule(cib, now, policy, Secrets.MASKED);
    }

    /// As [#schedule(Cib, Instant, Policy)], for a cluster's live document, in which secrets are not masked.
    public static Schedule scheduleLive(Cib cib, Instant now, Policy policy) {
        return schedule(cib, now, policy, Secrets.KNOWN);
    }

    private static Schedule schedule(Cib cib, Instant now, Policy policy, Secrets secrets) {
        var situation = InterpretedStatus.read(Inventory.expand(cib, now, policy));
        var constraints = Constraints.resolve(situation.inventory(), situation);
        var drift = Drift.detect(situation, secrets);
        var made = new ArrayList<ImpactAnalysis>();
        var rounds =
                new ReplanningLoop(
                        situation,
                        constraints,
                        holds -> {
                            var round = plan(situation, constraints, drift, holds);
                            made.add(round.analysis());
                            return round;
                        });
        var settled =
                switch (policy) {
                    case PACEMAKER -> plan(situation, constraints, drift, Holds.NONE);
                    case CONTINUITY -> rounds.settle();
                };
        var candidate =
                switch (policy) {
                    case PACEMAKER -> settled;
                    case CONTINUITY -> withoutStuckActions(settled, situation, constraints, drift);
                };
        return new Schedule(
                new Schedule.Input(cib, now, policy, secrets == Secrets.KNOWN),
                situation,
                constraints,
                candidate,
                () -> GraphWriter.write(candidate.plan(), situation, candidate.assignment()),
                new Explanation(
                        drift, candidate.analysis(), made, settled.analysis()::stuckActions));
    }

    /// Leaves out the actions that could never begin, or must not yet: even with holds, some may remain.
    private static CandidatePlan withoutStuckActions(
            CandidatePlan candidate, Situation situation, Constraints constraints, Drift drift) {
        var left = new LinkedHashSet<>(candidate.analysis().stuckActions());
        left.addAll(PostponedRecoveries.of(candidate.plan(), new Needs(constraints)));
        if (left.isEmpty()) return candidate;
        var plan = candidate.plan().without(left);
        return new CandidatePlan(
                candidate.assignment(),
                plan,
                new ImpactAnalysis(situation, constraints, drift, candidate.assignment(), plan));
    }

    /// Deletes the histories of migrations that are over. Only for a cluster in which nothing else is to be done.
    static TransitionGraph cleanUp(Situation situation, Assignment assignment) {
        var draft = draft(situation, assignment);
        var deletions = MigrationHistoryCleanup.draw(draft, situation);
        return GraphWriter.write(draft.freeze(deletions), situation, assignment);
    }

    private static PlanDraft draft(Situation situation, Assignment assignment) {
        var inventory = situation.inventory();
        return new PlanDraft(
                inventory.all().size(),
                new ActionDetails(inventory, assignment),
                new ReadinessRules(situation, assignment));
    }

    private static CandidatePlan plan(
            Situation situation, Constraints constraints, Drift drift, Holds holds) {
        var inventory = situation.inventory();
        var scores = Preferences.gather(inventory, situation, constraints, holds);
        var assigned = Assigner.assign(inventory, situation, constraints, scores);

        var draft = draft(situation, assigned);
        var fencingRequests = new FencingActions(draft, situation, assigned);
        prepare(draft, fencingRequests, situation, constraints, assigned, drift);
        var surveyed =
                assigned.withProbeResults(Probes.draw(draft, fencingRequests, situation, assigned));
        RemovedFailCounts.draw(draft, fencingRequests, situation, surveyed);
        var reached =
                markLost(
                        fencingRequests,
                        situation,
                        surveyed,
                        RemoteNodeOrders.unreachable(situation, surveyed));
        var operated = drawOperations(draft, fencingRequests, situation, reached, drift);
        var assignment =
                markLost(
                        fencingRequests,
                        situation,
                        operated,
                        RemoteNodeOrders.draw(draft, situation, operated));
        FencingPlanner.draw(
                draft,
                fencingRequests,
                situation,
                assignment,
                stop -> Notifications.drawImplied(draft, situation, assignment, stop));

        PlanSettler.settle(draft, situation, constraints, assignment);
        SummaryNodes.run(draft, situation, assignment);
        var chosen =
                ActionSelection.choose(
                        draft,
                        situation,
                        assignment,
                        clone -> Notifications.complete(draft, situation, assignment, clone));
        MigrationTimeout.under(inventory.policy()).setOnCleanUps(chosen);
        var plan =
                draft.freeze(
                        switch (situation.inventory().policy()) {
                            case PACEMAKER -> chosen;
                            case CONTINUITY -> MigrationPriority.sort(chosen, constraints);
                        });
        return new CandidatePlan(
                assignment,
                plan,
                new ImpactAnalysis(situation, constraints, drift, assignment, plan));
    }

    /// Adds what follows from the status, the constraints and changes of the configuration, in the sequence of
    /// Pacemaker's scheduler.
    private static void prepare(
            PlanDraft draft,
            FencingActions fencingRequests,
            Situation situation,
            Constraints constraints,
            Assignment assignment,
            Drift drift) {
        for (RecoveryNeed finding : situation.findings()) {
            FencingPlanner.note(fencingRequests, situation, List.of(finding));
            RecoveryActions.draw(draft, fencingRequests, finding);
        }
        FencingPlanner.note(fencingRequests, situation, constraints.demands());
        ConstraintOrders.draw(draft, constraints, situation, assignment);
        for (RecoveryNeed finding : assignment.findings())
            RecoveryActions.draw(draft, fencingRequests, finding);
        LifecycleOrders.draw(
                draft,
                fencingRequests,
                situation,
                assignment,
                primitive -> situation.of(primitive).managed() && !constraints.isFrozen(primitive));
        ConfigurationChanges.draw(draft, fencingRequests, situation, assignment, drift);
        UnplacedResources.draw(draft, situation.inventory(), assignment);
        ConfigurationChanges.drawOpen(draft, fencingRequests, situation, assignment, drift);
    }

    /// Adds the starts, stops and role changes of all resources, with their monitors and notifications.
    private static Assignment drawOperations(
            PlanDraft draft,
            FencingActions fencingRequests,
            Situation situation,
            Assignment assignment,
            Drift drift) {
        var accompanying =
                new AccompanyingActions(
                        primitive ->
                                RecurringMonitors.draw(draft, primitive, situation, assignment),
                        (clone, tasks) -> Notifications.draw(draft, clone, tasks));
        return OperationPlanner.draw(
                draft, fencingRequests, situation, assignment, drift, accompanying);
    }

    /// Requests fencing of nodes that turn out to be lost. From here on they count as unclean.
    private static Assignment markLost(
            FencingActions fencingRequests,
            Situation situation,
            Assignment assignment,
            List<RecoveryNeed.FencingWanted> demands) {
        FencingPlanner.note(fencingRequests, situation, demands);
        return assignment.withLostNodes(demands);
    }
}
