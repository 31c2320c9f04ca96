package io.systole.scheduler.result.hold;

import io.systole.scheduler.actions.plan.Deadlock;
import io.systole.scheduler.actions.plan.DeadlockDetector;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.FixedPlacement;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.HoldReason;
import io.systole.scheduler.placement.decision.Holds;
import io.systole.scheduler.result.outage.ArrivalConflicts;
import io.systole.scheduler.result.outage.ImpactAnalysis;
import io.systole.scheduler.result.replanning.AvailableNodes;
import io.systole.scheduler.result.replanning.PlanRestrictions;
import io.systole.scheduler.result.replanning.PlanReview;
import io.systole.scheduler.result.replanning.RunningResources;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/// Resolves the deadlocks of a plan, such as two VMs that each wait for the other's room, and its [ArrivalConflicts], in
/// which a resource would arrive on a node before the *residents* that are in its way have left. Decides which resource
/// stays in the next planning round, or moves to a *temporary target*: a third node, on which a VM waits until its own
/// target is free.
record DeadlockResolver(
        Situation situation,
        RunningResources running,
        Holds holds,
        TemporaryTargets temporaryTargets) {
    /// Adds the resolutions to the restrictions of this round. This is one of the phases of [HoldPlanner].
    static PlanRestrictions extend(PlanReview review, PlanRestrictions found) {
        var targets = new TemporaryTargets(review, new AvailableNodes(review));
        var resolver =
                new DeadlockResolver(review.situation(), review.running(), review.holds(), targets);
        return found.withFixedPlacements(resolver.resolve(review.analysis()));
    }

    /// Returns the placements that resolve the deadlocks. In a `Loop` the members wait for one another, so it is enough to
    /// move or hold one. The members of an `Impossible` wait for an action that will not happen, so all are held. Arrival
    /// conflicts are examined only if no deadlock has led to a placement.
    private List<FixedPlacement> resolve(ImpactAnalysis analysis) {
        var wanted = new ArrayList<FixedPlacement>();
        for (Deadlock deadlock : DeadlockDetector.of(analysis.plan())) {
            switch (deadlock) {
                case Deadlock.Loop(var members) -> moveOrHold(members).ifPresent(wanted::add);
                case Deadlock.Impossible(var members) -> {
                    for (Primitive member : members)
                        if (canBeFixed(member) && mayStay(member))
                            wanted.add(running.hold(member, HoldReason.Plain.BLOCKED_MOVE));
                }
                // Only ArrivalConflicts finds these; they are handled below.
                case Deadlock.Conflict _ -> {}
            }
        }
        if (!wanted.isEmpty()) return wanted;
        var redirected = new HashSet<Primitive>();
        for (var conflict : analysis.arrivalConflicts()) {
            // If a resident has just got another placement, the next round shows whether the
            // conflict remains.
            if (conflict.residents().stream().anyMatch(redirected::contains)) continue;
            moveOrHold(List.of(conflict.arriving())).ifPresent(wanted::add);
            redirected.add(conflict.arriving());
        }
        return wanted;
    }

    /// Whether the resource can be held, and has no fixed placement yet.
    private boolean canBeFixed(Primitive resource) {
        return running.canBeHeld(resource) && holds.of(resource).isEmpty();
    }

    /// Whether none of the resource's nodes shuts down. A hold would keep such a node from shutting down.
    private boolean mayStay(Primitive resource) {
        return !situation.isOnLeavingNode(resource);
    }

    /// Directs a member to a temporary target. If none has one, holds one member.
    private Optional<? extends FixedPlacement> moveOrHold(List<Primitive> members) {
        var free = members.stream().filter(this::canBeFixed).toList();
        // No member can get a new fixed placement. If an earlier round has directed one elsewhere,
        // that has not resolved the deadlock, so this member is held instead.
        if (free.isEmpty())
            return holdOne(
                    members.stream().filter(holds::isDirected).filter(running::canBeHeld).toList());
        var move = temporaryTargets.bestOf(free);
        return move.isPresent() ? move : holdOne(free);
    }

    private Optional<Hold> holdOne(List<Primitive> candidates) {
        return candidates.stream()
                .filter(this::mayStay)
                .findFirst()
                .map(it -> running.hold(it, HoldReason.Plain.DEADLOCK));
    }
}
