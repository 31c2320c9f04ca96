package io.systole.scheduler.candidate;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.capacity.Inseparables;
import io.systole.scheduler.hold.RoomByMigration;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.outage.ImpactAnalysis;
import io.systole.scheduler.outage.Interruption;
import io.systole.scheduler.placement.BanReason;
import io.systole.scheduler.placement.DirectedMove;
import io.systole.scheduler.placement.FixedPlacement;
import io.systole.scheduler.placement.Hold;
import io.systole.scheduler.placement.HoldReason;
import io.systole.scheduler.placement.Holds;
import io.systole.scheduler.replanning.AvailableNodes;
import io.systole.scheduler.replanning.PlanReview;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;

/// Proposes fixed placements and bans for alternative plans, when a plan leaves a resource without enough capacity.
/// `ReplanningLoop` plans with each proposal, and keeps the new plan if it costs less. *Room* is the free utilization
/// capacity of a node.
public final class RoomCandidates {
    private RoomCandidates() {}

    /// Returns the present holds, plus the moves that make room for VMs that are down.
    public static Holds withRoomForStopped(PlanReview review) {
        var nodes = new AvailableNodes(review);
        return review.holds().with(new RoomByMigration(review, nodes).forStopped());
    }

    /// Returns the present holds. If others take the room of a service or exclude it, so that it stops or its move interrupts a VM,
    /// adds fixed placements that keep the service on its node, and likewise what stops with it, and every resource that the plan does not move. Resources
    /// whose node is decided by an unfinished migration are left alone.
    public static Holds withRoomKept(PlanReview review) {
        var analysis = review.analysis();
        var assignment = analysis.assignment();
        var situation = analysis.situation();
        var nodes = new AvailableNodes(review);
        List<Primitive> crowdedOut =
                analysis.interruptions().stream()
                        .filter(it ->
                                (it.hasNoPlace() || interruptsVm(it.resource(), analysis))
                                        && (nodes.lacksOnlyRoom(it.resource(), it.from())
                                                || isExcluded(it, nodes, analysis)))
                        .map(Interruption::resource)
                        .toList();
        if (crowdedOut.isEmpty() || (awaitsProbes(analysis) && stopsOnlyInstances(analysis)))
            return assignment.holds();
        // A directed move to the resource's own node keeps it there. The purpose is for `why`.
        var purpose = new DirectedMove.Spares(crowdedOut.getFirst(), /* isDown= */ true);
        var kept = new HashSet<>(crowdedOut);
        for (Interruption it : analysis.interruptions())
            if (it.to().isEmpty() && stopsWith(crowdedOut, it, analysis)) kept.add(it.resource());
        var placements = new ArrayList<FixedPlacement>();
        for (Node node : situation.nodes())
            for (Primitive it : situation.runningOn(node))
                if (review.running().canBeHeld(it)
                        && !review.running().settlesMigration(it)
                        && (kept.contains(it) || assignment.isOn(it, node)))
                    placements.add(new DirectedMove(it, node, purpose));
        return assignment.holds().with(placements);
    }

    /// Whether the interruption follows from that of one of the `others`, or its resource has no place without one of them.
    private static boolean stopsWith(
            List<Primitive> others, Interruption it, ImpactAnalysis analysis) {
        return others.contains(it.cause().root())
                || (it.hasNoPlace()
                        && Inseparables.of(it.resource(), analysis.constraints().all()).stream()
                                .anyMatch(others::contains));
    }

    private static boolean interruptsVm(Primitive root, ImpactAnalysis analysis) {
        return analysis.interruptions().stream()
                .anyMatch(it ->
                        (it.resource().isMigratable() || it.resource().isVm())
                                && it.cause().root() == root
                                && !it.cause().kind().isForced());
    }

    /// Whether the plan probes for a VM in doubt. A start that it lacks may then only wait for the answer, and keeps its room.
    private static boolean awaitsProbes(ImpactAnalysis analysis) {
        return analysis.plan().chosen().stream()
                .filter(it -> it.is(Task.MONITOR))
                .flatMap(it -> it.primitive().stream())
                .anyMatch(it -> !analysis.situation().of(it).migration().toProbe().isEmpty());
    }

    private static boolean stopsOnlyInstances(ImpactAnalysis analysis) {
        return analysis.interruptions().stream()
                .map(Interruption::resource)
                .noneMatch(it -> it.isUnique() && analysis.situation().isServing(it));
    }

    /// Whether the resource could stay on its node, but for another that it must not run with.
    private static boolean isExcluded(
            Interruption it, AvailableNodes nodes, ImpactAnalysis analysis) {
        return analysis.assignment().of(it.from()).isUsable()
                && !analysis.assignment().initialScores(it.resource()).of(it.from()).isNegative()
                && nodes.hasExcludedResource(it.resource(), it.from());
    }

    /// Returns the present holds, plus bans from the full nodes for each resource that gets no node and waits for a promotion.
    /// The choice of the instance to promote follows such bans, but knows nothing of room.
    public static Holds withPromotionNearRoom(PlanReview review) {
        var analysis = review.analysis();
        var nodes = new AvailableNodes(review);
        var bans = new ArrayList<Holds.Ban>();
        for (Primitive it : analysis.situation().primitives())
            if (analysis.assignment().node(it).isEmpty() && awaitsPromotion(it, analysis))
                for (Node node : analysis.situation().nodes())
                    if (!nodes.hasRoom(it, node))
                        bans.add(new Holds.Ban(it, node, new BanReason.NoRoom()));
        return review.holds().withBans(bans);
    }

    /// Whether the resource is down, and must run with the promoted instance of a clone that has none.
    private static boolean awaitsPromotion(Primitive resource, ImpactAnalysis analysis) {
        var situation = analysis.situation();
        return !situation.isServing(resource)
                && analysis.constraints().primaries(resource).stream()
                        .filter(it -> it.score().isInfinity() && it.primaryRole() == Role.PROMOTED)
                        .map(it -> it.primary().primitives().stream().filter(situation::isServing))
                        .anyMatch(
                                up -> up.noneMatch(it -> situation.of(it).role() == Role.PROMOTED));
    }

    /// Returns the VMs that are held for lack of room, although later holds have left some free.
    public static List<Primitive> heldDespiteRoom(PlanReview review) {
        var nodes = new AvailableNodes(review);
        return review.holds().inPlace().stream()
                .filter(it -> lacksTarget(it) && !(it.reason() instanceof HoldReason.LacksMemory))
                .map(Hold::resource)
                .filter(vm ->
                        review.situation().nodes().stream()
                                .anyMatch(it -> nodes.isSuitable(vm, it) && nodes.hasRoom(vm, it)))
                .toList();
    }

    private static boolean lacksTarget(Hold hold) {
        return hold.resource().isMigratable()
                && (hold.reason() instanceof HoldReason.LacksRoom
                        || hold.reason() instanceof HoldReason.LacksMemory
                        || hold.reason() instanceof HoldReason.NoFitHost);
    }

    /// Returns bans for the resources that have a node although they can't start before an operator acts, if a VM lacks a target.
    public static List<Holds.Ban> blockedBeforeDrain(PlanReview review) {
        if (review.holds().inPlace().stream().noneMatch(RoomCandidates::lacksTarget))
            return List.of();
        var situation = review.situation();
        Predicate<Primitive> awaitsOperator =
                it ->
                        !situation.isServing(it)
                                && (it.targetRole() == Role.STOPPED || !situation.of(it).managed());
        return bansFromAll(
                it ->
                        !situation.of(it).isActive()
                                && waitsOnItsNode(it, review.analysis())
                                && Displacement.neededBy(it, review).stream()
                                        .anyMatch(awaitsOperator),
                review);
    }

    /// Returns the present holds, plus bans for the resources that were given room although they can't start.
    public static Holds withUnusedRoomFreed(PlanReview review) {
        var analysis = review.analysis();
        if (awaitsProbes(analysis)) return analysis.assignment().holds();
        var bans =
                bansFromAll(
                        it -> !it.utilization().isEmpty() && waitsOnItsNode(it, analysis), review);
        return analysis.assignment()
                .holds()
                .without(bans.stream().map(Holds.Ban::resource).distinct().toList())
                .withBans(bans);
    }

    private static List<Holds.Ban> bansFromAll(
            Predicate<Primitive> cannotStart, PlanReview review) {
        var bans = new ArrayList<Holds.Ban>();
        for (Primitive it : review.situation().primitives())
            if (cannotStart.test(it))
                for (Node node : review.situation().nodes())
                    bans.add(new Holds.Ban(it, node, new BanReason.CannotStart()));
        return bans;
    }

    /// Whether a resource that is down, or is stopped, has a node, although the plan has no start for it.
    private static boolean waitsOnItsNode(Primitive resource, ImpactAnalysis analysis) {
        return (!analysis.situation().of(resource).isActive() || analysis.interrupts(resource))
                && analysis.assignment().node(resource).isPresent()
                && !analysis.starts(resource);
    }
}
