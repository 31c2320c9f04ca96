package io.systole.scheduler.candidate;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.hold.HoldPlanner;
import io.systole.scheduler.hold.RoomByMigration;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.outage.ImpactAnalysis;
import io.systole.scheduler.outage.Interruption;
import io.systole.scheduler.placement.BanReason;
import io.systole.scheduler.placement.DirectedMove;
import io.systole.scheduler.placement.FixedPlacement;
import io.systole.scheduler.placement.Hold;
import io.systole.scheduler.placement.Holds;
import io.systole.scheduler.replanning.AvailableNodes;
import io.systole.scheduler.situation.FormerHosts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Proposes fixed placements and bans for alternative plans, when a plan leaves a resource without enough capacity.
/// `ReplanningLoop` plans with each proposal, and keeps the new plan if it costs less. *Room* is the free utilization
/// capacity of a node.
public final class RoomCandidates {
    private final HoldPlanner planner;

    public RoomCandidates(HoldPlanner planner) {
        this.planner = planner;
    }

    /// Returns the present holds, plus the moves that make room for VMs that are down.
    public Holds withRoomForStopped(ImpactAnalysis analysis) {
        var review = planner.review(analysis);
        var nodes = new AvailableNodes(review);
        return review.holds().with(new RoomByMigration(review, nodes).forStopped());
    }

    /// Returns the present holds. If others take the room of a service or exclude it, so that it stops or its move interrupts a VM,
    /// adds fixed placements that keep the service on its node, and likewise what stops with it, and every resource that the plan does not move. Resources
    /// whose node is decided by an unfinished migration are left alone.
    public Holds withRoomKept(ImpactAnalysis analysis) {
        var assignment = analysis.assignment();
        var review = planner.review(analysis);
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
            if (it.to().isEmpty() && crowdedOut.contains(it.cause().root()))
                kept.add(it.resource());
        var placements = new ArrayList<FixedPlacement>();
        for (Node node : situation.nodes())
            for (Primitive it : situation.runningOn(node))
                if (review.running().canBeHeld(it)
                        && !review.running().settlesMigration(it)
                        && (kept.contains(it) || assignment.isOn(it, node)))
                    placements.add(new DirectedMove(it, node, purpose));
        return assignment.holds().with(placements);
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
    public Holds withPromotionNearRoom(ImpactAnalysis analysis) {
        var review = planner.review(analysis);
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

    /// Returns the present holds, changed for a switchover if a promoted instance is held for less important VMs than one that is
    /// down, and may not run beside it. Those give way. A drain is no reason for that.
    public Holds withSwitchover(ImpactAnalysis analysis) {
        var review = planner.review(analysis);
        var situation = analysis.situation();
        for (Hold hold : review.holds().inPlace()) {
            Node host = hold.node();
            if (situation.of(hold.resource()).role() != Role.PROMOTED
                    || situation.of(host).isDrained()) continue;
            Set<String> ids = review.needs().usersOf(hold.resource(), situation.inventory());
            var users =
                    situation.primitives().stream()
                            .filter(it -> ids.contains(it.baseId()))
                            .toList();
            var running = new ArrayList<>(users.stream().filter(situation::isServing).toList());
            for (Primitive down : users) {
                if (running.contains(down)
                        || review.assignment().node(down).isPresent()
                        || running.stream()
                                .anyMatch(it ->
                                        it.isVm() && it.top().priority() >= down.top().priority()))
                    continue;
                var reason =
                        new BanReason.Displaced(new DirectedMove.Spares(down, /* isDown= */ true));
                var bans = new ArrayList<Holds.Ban>();
                // A user on another host does not follow the role, so it stops until the next plan.
                for (Primitive it : running)
                    for (Node node : situation.nodes())
                        if (node == host || !situation.isActiveOn(it, host))
                            bans.add(new Holds.Ban(it, node, reason));
                running.add(hold.resource());
                return review.holds().without(running).withBans(bans);
            }
        }
        return review.holds();
    }

    /// Returns the present holds, with all that returns after `systole shutdown` on its former host, where it had room.
    public Holds withFormerHosts(ImpactAnalysis analysis) {
        var review = planner.review(analysis);
        var nodes = new AvailableNodes(review);
        var hosts = FormerHosts.in(review.situation());
        hosts.entrySet()
                .removeIf(it ->
                        review.situation().of(it.getKey()).isActive()
                                || !review.assignment().isManaged(it.getKey())
                                || it.getKey().targetRole() == Role.STOPPED
                                || !nodes.isSuitable(it.getKey(), it.getValue())
                                || review.assignment()
                                        .initialScores(it.getKey())
                                        .of(it.getValue())
                                        .isNegative());
        var moves = new ArrayList<DirectedMove>();
        hosts.forEach((resource, node) ->
                moves.add(new DirectedMove(resource, node, new DirectedMove.Returns())));
        return review.holds().with(moves);
    }

    /// Returns the present holds, changed by the [Displacement]s for these resources.
    public Holds withOthersDisplaced(ImpactAnalysis analysis, List<Primitive> resources) {
        var review = planner.review(analysis);
        Holds holds = review.holds();
        for (Displacement it : Displacement.of(resources, review))
            holds = it.addedTo(holds, review);
        return holds;
    }

    /// Returns the present holds, plus bans for the resources that were given room although they can't start.
    public Holds withUnusedRoomFreed(ImpactAnalysis analysis) {
        if (awaitsProbes(analysis)) return analysis.assignment().holds();
        var situation = analysis.situation();
        var bans = new ArrayList<Holds.Ban>();
        for (Primitive it : situation.primitives())
            if (hasUnusedRoom(it, analysis))
                for (Node node : situation.nodes())
                    bans.add(new Holds.Ban(it, node, new BanReason.CannotStart()));
        return analysis.assignment()
                .holds()
                .without(bans.stream().map(Holds.Ban::resource).distinct().toList())
                .withBans(bans);
    }

    /// Whether a resource that is down, or is stopped, takes capacity on its assigned node, although the plan has no start for it.
    private static boolean hasUnusedRoom(Primitive resource, ImpactAnalysis analysis) {
        return !resource.utilization().isEmpty()
                && (!analysis.situation().of(resource).isActive() || analysis.interrupts(resource))
                && analysis.assignment().node(resource).isPresent()
                && !analysis.starts(resource);
    }
}
