package io.systole.scheduler.result.hold;

import io.systole.cib.status.ForeignGuest;
import io.systole.scheduler.facts.constraint.ConstraintIndex;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.Holds;
import io.systole.scheduler.placement.need.Needs;
import io.systole.scheduler.result.ban.BannedStarts;
import io.systole.scheduler.result.ban.PlacementBans;
import io.systole.scheduler.result.ban.UnfitTargets;
import io.systole.scheduler.result.ban.UnreadyTargets;
import io.systole.scheduler.result.ban.UnrecoveredInstance;
import io.systole.scheduler.result.outage.ImpactAnalysis;
import io.systole.scheduler.result.replanning.PlanRestrictions;
import io.systole.scheduler.result.replanning.PlanReview;
import io.systole.scheduler.result.replanning.RunningResources;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Decides which resources are held on their nodes, so that a new plan interrupts nothing without consent. Under `continuity`,
/// `ReplanningLoop` calls it after each plan and plans again with the result.
public final class HoldPlanner {
    /// The phases of one round, in order. Each adds holds, directed moves or bans to those that the phases before have
    /// found.
    private static final List<HoldPhase> PHASES =
            List.of(
                    // The plan's interruptions, and the targets that it must not use.
                    EvacuationBeforeRecovery::extend,
                    UnreadyTargets::extend,
                    UnfitTargets::extend,
                    InterruptionRules::extend,
                    // These can be judged only when it is known which resources stay.
                    HoldPhase.ifNothingIsNew(NeededResources::extend),
                    HoldPhase.ifNothingIsNew(DeadlockResolver::extend),
                    HoldPhase.ifNothingIsNew(BannedStarts::extend),
                    HoldPhase.ifNothingIsNew(StuckArrivals::extend),
                    // The consequences of the holds.
                    ColocatedHolds::extend,
                    CrowdedResidents::extend,
                    PlacementBans::extend);

    private static final List<HoldPhase> GUARDS =
            List.of(
                    NeededResources::extendForForeignGuests,
                    BannedStarts::extend,
                    ColocatedHolds::extend);

    private final Situation situation;
    private final ConstraintIndex constraints;
    private final RunningResources running;
    private final Needs needs;

    public HoldPlanner(Situation situation, ConstraintIndex constraints, Needs needs) {
        this.situation = situation;
        this.constraints = constraints;
        this.running = new RunningResources(situation, constraints.all());
        this.needs = needs;
    }

    /// Returns the holds that do not depend on a plan.
    public Holds standingHolds() {
        var storage = new StorageHolds(situation, running, needs);
        var wanted = new ArrayList<>(new StandingHolds(situation, running).find());
        wanted.addAll(storage.holds());
        var bans = new ArrayList<>(new BannedStarts(situation).standing());
        bans.addAll(storage.bans());
        bans.addAll(UnrecoveredInstance.standingBans(situation, needs));
        return wanted.isEmpty() && bans.isEmpty()
                ? Holds.NONE
                : Holds.NONE.with(new ColocatedHolds(running).addTo(wanted), bans);
    }

    /// Returns the holds with more, and with those for what must stay together with them.
    public Holds withCompanions(Holds holds, List<Hold> more) {
        return holds.with(new ColocatedHolds(running).addTo(more));
    }

    /// Returns the present holds, plus those that prevent this plan's interruptions without consent.
    public Holds extendHolds(ImpactAnalysis analysis) {
        var review = review(analysis);
        var found = PlanRestrictions.NONE;
        for (HoldPhase phase : PHASES) found = phase.extend(review, found);
        // Leave out the holds that were released for a shutdown. Also drop the move of a VM that
        // was to escape the stop of a healthy clone instance, if that instance is now held.
        return EvacuationBeforeRecovery.withoutNeedless(
                NodeShutdowns.withoutReleased(found.addedTo(review.holds())), situation);
    }

    /// Whether the hosts have reported something for which [#extendGuards] may restrict a plan.
    public boolean hasGuards() {
        return new BannedStarts(situation).exist()
                || situation.nodes().stream()
                        .anyMatch(it -> it.attribute(ForeignGuest.ATTRIBUTE).isPresent());
    }

    /// Like [#extendHolds], but with only the restrictions that guard data. These apply under the policy `pacemaker`, too.
    public Holds extendGuards(ImpactAnalysis analysis) {
        var review = review(analysis);
        var found = PlanRestrictions.NONE;
        for (HoldPhase phase : GUARDS) found = phase.extend(review, found);
        return found.addedTo(review.holds());
    }

    /// Returns fewer holds, if some would keep a node from shutting down forever.
    public Optional<Holds> releaseForShutdown(ImpactAnalysis analysis) {
        return new NodeShutdowns(situation).releaseStuck(analysis.assignment().holds(), analysis);
    }

    public PlanReview review(ImpactAnalysis analysis) {
        return new PlanReview(situation, constraints, running, needs, analysis);
    }
}
