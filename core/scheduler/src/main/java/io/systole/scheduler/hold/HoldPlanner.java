package io.systole.scheduler.hold;

import io.systole.model.Task;
import io.systole.scheduler.constraint.ConstraintIndex;
import io.systole.scheduler.constraint.Constraints;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.need.Needs;
import io.systole.scheduler.outage.ImpactAnalysis;
import io.systole.scheduler.outage.Interruption;
import io.systole.scheduler.placement.BanReason;
import io.systole.scheduler.placement.DirectedMove;
import io.systole.scheduler.placement.Holds;
import io.systole.scheduler.placement.Pin;
import io.systole.scheduler.situation.Situation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Decides which resources are held on their nodes, so that a new plan interrupts nothing without consent.
public final class HoldPlanner {
    private static final List<HoldPhase> PHASES =
            List.of(
                    // What the plan interrupts, and where it must not send a resource.
                    EvacuationBeforeRecovery::extend,
                    UnreadyTargets::extend,
                    UnfitTargets::extend,
                    InterruptionRules::extend,
                    // What can be judged only when it is known what stays.
                    HoldPhase.ifNothingIsNew(NeededResources::extend),
                    HoldPhase.ifNothingIsNew(DeadlockResolver::extend),
                    // What follows from the holds.
                    HeldCompanions::extend,
                    PlacementBans::extend);

    private final Situation situation;
    private final ConstraintIndex constraints;
    private final RunningResources running;
    private final Needs needs;

    public HoldPlanner(Situation situation, Constraints constraints) {
        this.situation = situation;
        this.constraints = new ConstraintIndex(situation.inventory(), constraints);
        this.running = new RunningResources(situation, constraints);
        this.needs = new Needs(constraints);
    }

    /// The holds that do not depend on a plan.
    public Holds standingHolds() {
        var wanted = new StandingHolds(situation, running).find();
        return wanted.isEmpty()
                ? Holds.NONE
                : Holds.NONE.with(new HeldCompanions(running).addTo(wanted), List.of());
    }

    /// The present holds, and those that prevent this plan's interruptions without consent.
    public Holds extendHolds(ImpactAnalysis analysis) {
        var review = review(analysis);
        var found = Prevention.NONE;
        for (HoldPhase phase : PHASES) found = phase.extend(review, found);
        return NodeShutdowns.withoutReleased(found.addedTo(review.holds()));
    }

    /// The present holds, without those that would keep a node from shutting down forever.
    public Holds releaseForShutdown(ImpactAnalysis analysis) {
        return new NodeShutdowns(situation).releaseStuck(analysis.assignment().holds(), analysis);
    }

    /// The present holds, and those that make room for VMs that are down.
    public Holds withRoomForStopped(ImpactAnalysis analysis) {
        var review = review(analysis);
        var nodes = new AvailableNodes(review);
        return review.holds().with(new RoomByMigration(review, nodes).forStopped(), List.of());
    }

    /// The present holds. If a service would be left stopped because others take its room, also pins for it and for all that stay.
    public Holds withRoomKept(ImpactAnalysis analysis) {
        var assignment = analysis.assignment();
        var nodes = new AvailableNodes(review(analysis));
        List<Primitive> crowdedOut =
                analysis.interruptions().stream()
                        .filter(it ->
                                it.hasNoPlace() && nodes.lacksOnlyRoom(it.resource(), it.from()))
                        .map(Interruption::resource)
                        .toList();
        if (crowdedOut.isEmpty()) return assignment.holds();
        var purpose = new DirectedMove.Spares(crowdedOut.getFirst(), true);
        var pins = new ArrayList<Pin>();
        for (Node node : situation.inventory().nodes())
            for (Primitive it : situation.runningOn(node))
                if (running.canBeHeld(it)
                        && !running.settlesMigration(it)
                        && (crowdedOut.contains(it)
                                || assignment.node(it).equals(Optional.of(node))))
                    pins.add(new DirectedMove(it, node, purpose));
        return assignment.holds().with(pins, List.of());
    }

    /// The present holds, and bans for what has been given room although it can't start.
    public Holds withUnusedRoomFreed(ImpactAnalysis analysis) {
        var bans = new ArrayList<Holds.Ban>();
        for (Resource resource : situation.inventory().all())
            if (resource instanceof Primitive it && hasUnusedRoom(it, analysis))
                for (Node node : situation.inventory().nodes())
                    bans.add(new Holds.Ban(it, node, new BanReason.CannotStart()));
        return analysis.assignment().holds().with(List.of(), bans);
    }

    private boolean hasUnusedRoom(Primitive resource, ImpactAnalysis analysis) {
        return !resource.utilization().isEmpty()
                && !situation.of(resource).isActive()
                && analysis.assignment().node(resource).isPresent()
                && analysis.chosen(resource).stream().noneMatch(it -> it.is(Task.START));
    }

    private PlanReview review(ImpactAnalysis analysis) {
        return new PlanReview(situation, constraints, running, needs, analysis);
    }
}
