package io.systole.scheduler.hold;

import io.systole.scheduler.constraint.ConstraintIndex;
import io.systole.scheduler.constraint.Constraints;
import io.systole.scheduler.need.Needs;
import io.systole.scheduler.outage.ImpactAnalysis;
import io.systole.scheduler.outage.Interruption;
import io.systole.scheduler.outage.Justification;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.placement.Holds;
import io.systole.scheduler.situation.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Decides which resources are held on their nodes, so that a new plan interrupts nothing without consent.
///
/// Each kind of interruption that can be prevented is a [HoldRule] of its own.
public final class HoldPlanner {
    private final Situation situation;
    private final ConstraintIndex constraints;
    private final RunningResources running;
    private final NodeShutdowns shutdowns;
    private final HeldCompanions companions;
    private final Needs needs;

    public HoldPlanner(Situation situation, Constraints constraints) {
        this.situation = situation;
        this.constraints = new ConstraintIndex(situation.inventory(), constraints);
        this.running = new RunningResources(situation, constraints);
        this.shutdowns = new NodeShutdowns(situation);
        this.companions = new HeldCompanions(running);
        this.needs = new Needs(constraints);
    }

    /// The holds that do not depend on a plan.
    public Holds standingHolds() {
        var wanted = new StandingHolds(situation, shutdowns, running).find();
        return wanted.isEmpty() ? Holds.NONE : Holds.NONE.with(companions.addTo(wanted), List.of());
    }

    /// The present holds, and those that prevent this plan's interruptions without consent.
    public Holds extendHolds(ImpactAnalysis analysis, Assignment assignment) {
        var review =
                new PlanReview(situation, constraints, running, shutdowns, assignment, analysis);
        var holds = new ArrayList<>(new EvacuationBeforeRecovery(review).holds());
        var bans = new ArrayList<>(UnreadyTargets.bans(review, needs));
        var rules = rules(review);
        for (Interruption interruption : analysis.interruptions()) {

            rules.stream()
                    .map(rule -> rule.prevent(interruption))
                    .flatMap(Optional::stream)
                    .findFirst()
                    .ifPresent(prevention -> {
                        holds.addAll(prevention.holds());
                        bans.addAll(prevention.bans());
                    });
        }
        // Only now is it known what stays: the rules above may still move it.
        if (review.holds().with(holds, bans).equals(review.holds()))
            holds.addAll(new NeededResources(review, needs).holds());
        if (review.holds().with(holds, bans).equals(review.holds()))
            holds.addAll(
                    new DeadlockResolver(situation, running).resolve(analysis.plan(), assignment));
        var more = review.holds().with(companions.addTo(holds), bans);
        return more.with(List.of(), new PlacementBans(situation, assignment, running).of(more));
    }

    /// In the order in which they are asked.
    private static List<HoldRule> rules(PlanReview review) {
        var nodes = new AvailableNodes(review.situation(), review.assignment(), review.running());
        return List.of(
                new StopDuringShutdown(review),
                new RoomByMigration(review, nodes),
                new ArrivalWithItsInstance(review),
                new StopForLackOfRoom(review, nodes),
                new StopWithoutConsent(review));
    }

    /// The present holds, without those that would keep a node from shutting down for ever.
    public Holds releaseForShutdown(ImpactAnalysis analysis, Assignment assignment) {
        return shutdowns.releaseStuck(assignment.holds(), analysis);
    }

    /// The present holds, and those that make room for VMs that are down.
    public Holds withRoomForStopped(ImpactAnalysis analysis, Assignment assignment) {
        var review =
                new PlanReview(situation, constraints, running, shutdowns, assignment, analysis);
        var nodes = new AvailableNodes(situation, assignment, running);
        return review.holds().with(new RoomByMigration(review, nodes).forStopped(), List.of());
    }

    /// Whether each resource that goes on keeps what it needs.
    public boolean keepsNeeds(ImpactAnalysis analysis, Assignment assignment) {
        var review =
                new PlanReview(situation, constraints, running, shutdowns, assignment, analysis);
        return new NeededResources(review, needs).holds().isEmpty();
    }

    /// The disadvantages of a plan.
    public PlanPenalty penaltyOf(ImpactAnalysis analysis) {
        long unasked =
                analysis.interruptions().stream()
                        .filter(it -> it.justification() == Justification.UNASKED)
                        .count();
        var conflicts = new ArrivalConflicts(situation, analysis.plan(), running).find();
        return new PlanPenalty((int) unasked, conflicts.size(), analysis.stuckActions().size());
    }
}
