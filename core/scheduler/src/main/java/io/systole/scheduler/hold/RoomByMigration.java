package io.systole.scheduler.hold;

import io.systole.model.Role;
import io.systole.scheduler.constraint.Colocation;
import io.systole.scheduler.inventory.Clone;
import io.systole.scheduler.inventory.Group;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.outage.Interruption;
import io.systole.scheduler.placement.DirectedMove;
import io.systole.scheduler.placement.FixedPlacement;
import io.systole.scheduler.replanning.AvailableNodes;
import io.systole.scheduler.replanning.PlanRestrictions;
import io.systole.scheduler.replanning.PlanReview;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Makes room for a VM that fits on no node, and either must leave a drained node or is down. For example, web migrates live from
/// node2 to node3, so that db fits on node2.
///
/// At most one other VM is moved for each, and only one without mandatory colocations except with clones. Afterwards both VMs fit where
/// they are, so neither moves back.
public record RoomByMigration(PlanReview review, AvailableNodes nodes) implements HoldRule {
    @Override
    public Optional<PlanRestrictions> prevent(Interruption interruption) {
        Primitive resource = interruption.resource();
        boolean mustLeave =
                interruption.hasNoPlace() && review.situation().of(interruption.from()).isDrained();
        if (!mustLeave || !resource.isMigratable() || !review.running().canBeHeld(resource))
            return Optional.empty();
        return keepNewcomerAway(resource)
                .or(() -> Optional.of(reserveRoom(resource)))
                .filter(it -> !it.isEmpty())
                .map(it -> new PlanRestrictions(it, List.of()));
    }

    /// Returns the moves that make room for resources that are down for lack of it, or for a partner that excludes them. The highest priority comes first.
    public List<FixedPlacement> forStopped() {
        var holds = new ArrayList<FixedPlacement>();
        for (Resource resource : review.assignment().topLevel()) {
            Primitive unplaced = firstUnplaced(resource).orElse(null);
            if (unplaced == null || !couldStart(unplaced)) continue;
            nodes.release(unplaced);
            var moves = reserveRoom(unplaced);
            holds.addAll(moves.isEmpty() ? movePartnerAway(unplaced) : moves);
        }
        return holds;
    }

    private Optional<Primitive> firstUnplaced(Resource top) {
        if (!(top instanceof Primitive || top instanceof Group)) return Optional.empty();
        return top.primitives().stream()
                .filter(it -> review.assignment().node(it).isEmpty())
                .findFirst();
    }

    /// Frees a node from a VM with which the resource must not run. Returns both moves, or none.
    private List<FixedPlacement> movePartnerAway(Primitive resource) {
        if (!isFreeToMove(resource) || resource.targetRole() == Role.STOPPED) return List.of();
        for (Colocation rule : review.running().colocations(resource)) {
            if (!rule.score().isMinusInfinity()
                    || !(rule.partnerOf(resource) instanceof Primitive other)) continue;
            Node target = review.assignment().node(other).orElse(null);
            if (target == null
                    || !nodes.isSuitable(resource, target)
                    || review.assignment().initialScores(resource).of(target).isNegative()
                    || !(review.situation().of(other).isActive()
                            ? review.running().canBeHeld(other) && mayMove(other, target)
                            : isFreeToMove(other))) continue;
            var third = nodeFor(other, target).filter(it -> !wouldMoveBack(other, target, it));
            if (third.isPresent()) return exchange(other, third.get(), resource, target);
        }
        return List.of();
    }

    /// Whether the resource is configured, has failed or runs on no node that stays up, and each of its dependencies gets a node.
    private boolean couldStart(Primitive resource) {
        var firsts = review.constraints().dependencies(resource);
        var placed =
                firsts.stream()
                        .filter(it -> review.assignment().node(it).isPresent())
                        .map(Primitive::baseId)
                        .toList();
        var activity = review.situation().of(resource);
        return (review.analysis().fenced().containsAll(activity.active())
                        || (activity.failed() && review.analysis().interrupts(resource)))
                && !resource.isRemoved()
                && firsts.stream().map(Primitive::baseId).allMatch(placed::contains);
    }

    /// Leaves a VM where it is if it would take the room only for a preference. For example, the VM has just made that room, and
    /// the transition has ended before the resource could follow.
    private Optional<List<FixedPlacement>> keepNewcomerAway(Primitive resource) {
        if (!isFreeToMove(resource)) return Optional.empty();
        for (Primitive other : smallestFirst(review.analysis().migrating())) {
            if (!review.running().canBeHeld(other)
                    || review.running().settlesMigration(other)
                    || !isFreeToMove(other)) continue;
            Node home = review.running().node(other);
            Node target = review.assignment().node(other).orElseThrow();
            var scores = review.assignment().scores(other);
            boolean isVoluntary =
                    review.assignment().of(home).isUsable()
                            && !scores.of(home).isNegative()
                            && !scores.of(target).isInfinity();
            if (isVoluntary
                    && nodes.lacksOnlyRoom(resource, target)
                    && fitsWithout(other, resource, target))
                return Optional.of(exchange(other, home, resource, target));
        }
        return Optional.empty();
    }

    private boolean fitsWithout(Primitive other, Primitive resource, Node target) {
        return nodes.room(target).plus(other.need()).suffices(resource.need());
    }

    /// Sends `other` to the third node, and the resource to the target. Records both moves in `nodes`, so that later calls
    /// don't use the same room.
    private List<FixedPlacement> exchange(
            Primitive other, Node third, Primitive resource, Node target) {
        nodes.relocate(other, third);
        nodes.relocate(resource, target);
        return List.of(
                new DirectedMove(other, third, new DirectedMove.MakesRoom(resource, target)),
                new DirectedMove(resource, target, new DirectedMove.TakesRoom(other)));
    }

    /// Finds the smallest VM whose migration to a third node frees enough room for the resource. Returns both moves, or none
    /// if there is no such VM.
    private List<FixedPlacement> reserveRoom(Primitive resource) {
        if (!isFreeToMove(resource)) return List.of();
        var residents =
                review.situation().nodes().stream()
                        .filter(node -> nodes.lacksOnlyRoom(resource, node))
                        .flatMap(node -> review.situation().runningOn(node).stream())
                        .filter(it -> it.isMigratable() && review.running().canBeHeld(it))
                        .toList();
        for (Primitive other : smallestFirst(residents)) {
            Node target = review.running().node(other);
            if (!fitsWithout(other, resource, target) || !mayMove(other, target)) continue;
            var third = nodeFor(other, target);
            // A healthy resource is here because it must leave a drained node, which outweighs the
            // preference of `other` for its present node. For a resource that is down, `other` is
            // moved only if its scores would not bring it back.
            if (third.isEmpty()
                    || (!review.running().isHealthy(resource)
                            && wouldMoveBack(other, target, third.get()))) continue;
            return exchange(other, third.get(), resource, target);
        }
        return List.of();
    }

    private static List<Primitive> smallestFirst(List<Primitive> running) {
        var sorted = new ArrayList<>(running);
        sorted.sort(
                Comparator.comparingInt(it ->
                        it.need().byName().values().stream().mapToInt(Integer::intValue).sum()));
        return sorted;
    }

    private Optional<Node> nodeFor(Primitive other, Node except) {
        return review.assignment().preferredNodes(other).stream()
                .filter(node -> node != except && nodes.isOpen(other, node))
                .filter(node -> isFreeToMove(other, it -> isEverywhere(it) || staysOn(node, it)))
                .min(
                        Comparator.comparing(
                                it -> review.analysis().memory().shortfall(other, it).isPresent()));
    }

    /// Whether the resource would move back by its scores.
    private boolean wouldMoveBack(Primitive other, Node home, Node third) {
        var scores = review.assignment().scores(other);
        // The move takes the stickiness away from the home node's score, and adds it to the third
        // node's.
        long stickiness = Math.max(0, other.options().stickiness());
        return scores.of(home).points() - stickiness > scores.of(third).points() + stickiness;
    }

    /// Whether the VM can migrate live on its own, is not pinned, and the plan would otherwise leave it untouched on `home`.
    private boolean mayMove(Primitive other, Node home) {
        return !review.assignment().scores(other).of(home).isInfinity()
                && review.situation().of(other).migratable()
                && review.situation().of(other).requiredNode().isEmpty()
                && review.assignment().isOn(other, home)
                && !review.situation().of(other).startPending()
                && !review.analysis().interrupts(other)
                && isFreeToMove(other, Clone.class::isInstance);
    }

    /// Whether the resource is a clone that can run on every node. If a clone has fewer instances than nodes, or its instances
    /// need capacity, the next plan may place them elsewhere.
    private boolean isEverywhere(Resource resource) {
        return resource instanceof Clone clone
                && clone.primitives().stream().allMatch(it -> it.utilization().isEmpty())
                && clone.copies().max()
                        >= review.situation().nodes().stream().filter(Node::isClusterNode).count();
    }

    private boolean staysOn(Node node, Resource clone) {
        return clone instanceof Clone
                && clone.children().stream()
                        .map(Resource::primitives)
                        .anyMatch(parts ->
                                parts.stream()
                                        .allMatch(it ->
                                                staysInPlace(it)
                                                        && review.assignment().isOn(it, node)));
    }

    private boolean isFreeToMove(Primitive resource) {
        return isFreeToMove(resource, this::isEverywhere);
    }

    /// Whether the resource has no fixed placement yet. A running one must also be in no collective, and have mandatory colocations
    /// only with primaries that serve it elsewhere. One that is down may join a clone or a partner that stays, and others that are down may follow it.
    private boolean isFreeToMove(Primitive resource, Predicate<Resource> servesElsewhere) {
        boolean isDown = !review.situation().isServing(resource);
        if (resource.parent().isPresent() && !(isDown && resource.top() instanceof Group))
            return false;
        if (review.assignment().holds().of(resource).isPresent() || nodes.isRelocated(resource))
            return false;
        Predicate<Colocation> allows =
                isDown
                        ? it ->
                                it.primary() instanceof Clone
                                        || staysInPlace(it.primary())
                                        || (it.primary().includes(resource)
                                                && !review.situation()
                                                        .of(it.dependent())
                                                        .isActive())
                        : it -> servesElsewhere.test(it.primary());
        return review.running().colocations(resource).stream()
                .filter(it -> it.score().isInfinity())
                .allMatch(allows);
    }

    private boolean staysInPlace(Resource partner) {
        return partner instanceof Primitive it
                && review.running().canBeHeld(it)
                && review.assignment().isOn(it, review.running().node(it));
    }
}
