package io.systole.scheduler.candidate;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.capacity.CapacityLedger;
import io.systole.scheduler.inventory.Group;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Utilization;
import io.systole.scheduler.need.Need;
import io.systole.scheduler.need.ServingInstances;
import io.systole.scheduler.placement.BanReason;
import io.systole.scheduler.placement.DirectedMove;
import io.systole.scheduler.placement.Holds;
import io.systole.scheduler.placement.ScoreContribution.Cause;
import io.systole.scheduler.replanning.AvailableNodes;
import io.systole.scheduler.replanning.PlanReview;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// A way to find room for a resource that is down, or whose host shuts down: others give up their room on one node. These are
/// resources of a lower priority, clone instances that nothing there uses, and newcomers that can do without the room.
/// The cost of the resulting plan decides whether that is done.
///
/// @param others those that give way, the least important first. There may be none if the resource was banned
public record Displacement(Primitive resource, Node node, List<Primitive> others) {
    /// Instances come first, then the lowest priority.
    private static final Comparator<Primitive> BY_IMPORTANCE =
            Comparator.comparing(Primitive::isUnique).thenComparingInt(it -> it.top().priority());

    private static final Comparator<Displacement> MILDEST_FIRST =
            Comparator.comparing(
                            (Displacement it) -> it.others.isEmpty() ? null : it.others.getLast(),
                            Comparator.nullsFirst(BY_IMPORTANCE))
                    .thenComparingInt(it -> it.others.size());

    /// What a resource asks of any node.
    ///
    /// @param need its own capacity, and that of the instances which have to start with it
    private record Request(
            Primitive resource, Set<Primitive> needed, Utilization need, boolean sparesDependant) {}

    /// Returns the present holds, changed by a displacement for each resource: the one that spares the most important resources, and
    /// then the most.
    public static Holds holds(PlanReview review, List<Primitive> resources) {
        var chosen = new ArrayList<Displacement>();
        for (Primitive resource : resources)
            all(resource, chosen, review).stream()
                    .min(
                            MILDEST_FIRST.thenComparingLong(it ->
                                    chosen.stream().filter(other -> other.node == it.node).count()))
                    .ifPresent(chosen::add);
        var displaced = chosen.stream().flatMap(it -> it.others.stream()).toList();
        Holds holds = review.holds();
        for (Displacement it : chosen) holds = it.addedTo(holds, displaced, review);
        return holds;
    }

    private static List<Displacement> all(
            Primitive resource, List<Displacement> earlier, PlanReview review) {
        var running = review.running();
        boolean canStay =
                running.isHealthy(resource)
                        && !review.situation().of(running.node(resource)).shuttingDown();
        if (canStay || resource.utilization().isEmpty() || !resource.isUnique()) return List.of();
        Set<Primitive> needed = neededBy(resource, review);
        List<Primitive> missing = missingInstances(needed, review);
        if (review.assignment().node(resource).isPresent() && missing.isEmpty()) return List.of();
        var nodes = new AvailableNodes(review);
        Utilization need =
                missing.stream().map(Primitive::need).reduce(resource.need(), Utilization::plus);
        var request = new Request(resource, needed, need, sparesDependant(resource, review));
        Predicate<Node> takesInstances =
                node ->
                        missing.stream()
                                .allMatch(it ->
                                        nodes.isSuitable(it, node)
                                                && !review.assignment()
                                                        .initialScores(it)
                                                        .of(node)
                                                        .isNegative());
        return review.situation().nodes().stream()
                .filter(node ->
                        nodes.isSuitable(resource, node)
                                && isUnopposed(resource, node, review)
                                && !nodes.hasExcludedResource(resource, node))
                .filter(takesInstances)
                .flatMap(node -> on(node, request, earlier, review).stream())
                .toList();
    }

    /// Whether nothing speaks against the node but its room, and a ban because the resource could not start.
    private static boolean isUnopposed(Primitive resource, Node node, PlanReview review) {
        return review.holds().bans().stream()
                        .noneMatch(it ->
                                it.resource() == resource
                                        && it.node() == node
                                        && !isForUnusedRoom(it))
                && review.assignment().scores(resource).contributions(node).stream()
                        .filter(it -> it.amount().isNegative())
                        .allMatch(it -> it.cause() == Cause.CAPACITY || it.cause() == Cause.HOLD);
    }

    private static boolean isForUnusedRoom(Holds.Ban ban) {
        return ban.reason() instanceof BanReason.CannotStart;
    }

    /// Takes the room of all that may give way, and then gives it back to as many as possible, the most important first.
    private static Optional<Displacement> on(
            Node node, Request request, List<Displacement> earlier, PlanReview review) {
        Primitive resource = request.resource;
        var others = new ArrayList<Primitive>();
        var staying = new ArrayList<Primitive>();
        var claims = new ArrayList<>(review.analysis().ledger().afterPlan(node));
        claims.remove(resource);
        for (Displacement it : earlier)
            if (it.node == node) {
                claims.removeAll(it.others);
                staying.add(it.resource);
            }
        for (Primitive it : claims)
            if ((!request.needed.contains(it) || isReplaceable(it, resource, node, review))
                    && isFree(it, review)
                    && isLessUrgent(it, resource, node, request.sparesDependant, review))
                others.addFirst(it);
            else staying.add(it);
        Utilization room = CapacityLedger.free(node, staying);
        if (!room.suffices(request.need)) return Optional.empty();
        // Among equals, what runs there already keeps its room before what would only come, and
        // the first member of a group before the next.
        others.sort(BY_IMPORTANCE.thenComparing(it -> review.situation().isActiveOn(it, node)));
        for (Primitive other : List.copyOf(others).reversed()) {
            Utilization left = room.minus(other.need());
            if (!left.suffices(request.need) || followsInGroup(other, others)) continue;
            room = left;
            others.remove(other);
        }
        return Optional.of(new Displacement(resource, node, others));
    }

    /// Returns an instance of each needed clone of which none has found room, and needed storage that has found none.
    private static List<Primitive> missingInstances(Set<Primitive> needed, PlanReview review) {
        var names = new HashSet<String>();
        return needed.stream()
                .filter(it -> !it.isUnique() || it.agent().isStorage())
                .filter(it -> !it.isRemoved() && !it.utilization().isEmpty())
                .filter(it -> it.targetRole() != Role.STOPPED && isFree(it, review))
                .filter(it ->
                        ServingInstances.interchangeableWith(it).stream()
                                .allMatch(one -> review.assignment().node(one).isEmpty()))
                .filter(it -> names.add(it.baseId()))
                .toList();
    }

    /// Returns all that the resource may need, also indirectly.
    static Set<Primitive> neededBy(Primitive resource, PlanReview review) {
        var found = new LinkedHashSet<Primitive>();
        var open = new ArrayList<>(List.of(resource));
        while (!open.isEmpty()) {
            Primitive next = open.removeLast();
            Stream.concat(
                            review.needs().of(next).stream()
                                    .flatMap(it -> it.resource().primitives().stream()),
                            review.needs().bootDependenciesOf(next).stream()
                                    .flatMap(it -> it.primitives().stream()))
                    .filter(found::add)
                    .forEach(open::add);
        }
        return found;
    }

    /// Whether the resource is only ordered after the instance, so that one on another node will do.
    private static boolean isReplaceable(
            Primitive instance, Primitive resource, Node node, PlanReview review) {
        return !instance.isUnique()
                && review.needs().of(resource).stream()
                        .noneMatch(it -> it.kind() == Need.Kind.COLOCATION && it.includes(instance))
                && ServingInstances.interchangeableWith(instance).stream()
                        .flatMap(it -> review.assignment().node(it).stream())
                        .anyMatch(it -> it != node);
    }

    private static boolean followsInGroup(Primitive member, List<Primitive> others) {
        return member.parent().orElse(null) instanceof Group group
                && group.members().stream()
                        .takeWhile(it -> it != member)
                        .anyMatch(others::contains);
    }

    /// Whether the cluster may choose the resource's node.
    private static boolean isFree(Primitive resource, PlanReview review) {
        var activity = review.situation().of(resource);
        return activity.managed() && !activity.blocked() && !activity.isBoundToNode();
    }

    /// Whether a running resource is stopped because this one stays down.
    private static boolean sparesDependant(Primitive resource, PlanReview review) {
        return review.analysis().interruptions().stream()
                .anyMatch(it ->
                        it.to().isEmpty()
                                && review.running().isHealthy(it.resource())
                                && neededBy(it.resource(), review).contains(resource));
    }

    /// @param sparesDependant then the resource also comes before others of its priority that are down
    private static boolean isLessUrgent(
            Primitive other,
            Primitive resource,
            Node node,
            boolean sparesDependant,
            PlanReview review) {
        if (!other.isUnique()) return isIdle(other, node, review) && !isLastInUse(other, review);
        if (other.top().priority() < resource.top().priority()) return true;
        if (!review.running().isHealthy(other))
            return sparesDependant
                    ? other.top().priority() == resource.top().priority()
                            && !neededBy(other, review).contains(resource)
                    : !review.analysis().starts(other)
                            || (resource.isVm()
                                    && !other.isVm()
                                    && other.top().priority() == resource.top().priority());
        Node home = review.running().node(other);
        // For a resource that is down, `PostponedMigrations` holds up a drain as a whole.
        return home != node
                && !review.situation().of(home).shuttingDown()
                && (review.assignment().of(home).isUsable()
                        || review.running().isHealthy(resource));
    }

    private static boolean isIdle(Primitive instance, Node node, PlanReview review) {
        return review.situation().of(instance).role() != Role.PROMOTED
                && review.situation().runningOn(node).stream()
                        .filter(it -> it.top() != instance.top())
                        .flatMap(it -> review.needs().of(it).stream())
                        .noneMatch(it -> it.includes(instance));
    }

    /// Whether a running resource, on any node, would lose its dependency with this instance.
    private static boolean isLastInUse(Primitive instance, PlanReview review) {
        Predicate<Primitive> isPlaced = it -> review.assignment().node(it).isPresent();
        return review.situation().nodes().stream()
                .flatMap(it -> review.situation().runningOn(it).stream())
                .filter(it -> it.top() != instance.top() && review.running().isHealthy(it))
                .flatMap(it -> review.needs().bootDependenciesOf(it).stream())
                .anyMatch(it ->
                        it.isUpWith(isPlaced)
                                && !it.isUpWith(isPlaced.and(other -> other != instance)));
    }

    /// Returns what keeps running on the node in the reviewed plan, and what is down and starts there without a partner.
    private List<Primitive> occupants(PlanReview review) {
        var staying =
                review.situation().runningOn(node).stream()
                        .filter(it -> review.running().staysOn(it, node, review.assignment()));
        var starting =
                review.analysis().plan().chosen().stream()
                        .filter(it -> it.is(Task.START) && it.isOn(node))
                        .flatMap(it -> it.primitive().stream())
                        .filter(it ->
                                it.isUnique()
                                        && review.situation().isDownOrLosesNode(it)
                                        && isFree(it, review)
                                        && !review.running().settlesMigration(it)
                                        && review.running().colocations(it).isEmpty());
        return Stream.concat(staying, starting).toList();
    }

    /// Returns the holds, with the resource on the node. Its occupants stay, except for the displaced, and what
    /// the resource needs keeps its place in that plan.
    private Holds addedTo(Holds holds, List<Primitive> displaced, PlanReview review) {
        var purpose = new DirectedMove.Spares(resource, /* isDown= */ true);
        var moves = new ArrayList<>(List.of(new DirectedMove(resource, node, purpose)));

        Set<Primitive> needed = neededBy(resource, review);
        for (Primitive it : missingInstances(needed, review))
            moves.add(new DirectedMove(it, node, purpose));
        for (Primitive it : occupants(review))
            if (!displaced.contains(it)
                    && review.needs().of(it).stream()
                            .noneMatch(need -> displaced.stream().anyMatch(need::includes)))
                moves.add(new DirectedMove(it, node, purpose));
        for (Primitive it : needed)
            if (isFree(it, review)
                    && !review.running().settlesMigration(it)
                    && !displaced.contains(it))
                review.assignment()
                        .node(it)
                        .filter(place -> place == node || !isFurtherInstance(it, review))
                        .ifPresent(place -> moves.add(new DirectedMove(it, place, purpose)));
        return holds.without(others)
                .withoutBans(it ->
                        isForUnusedRoom(it)
                                && (it.resource() == resource
                                        || neededBy(it.resource(), review).contains(resource)))
                .with(moves);
    }

    /// Whether the resource is a new instance of a clone that is up. Its room may have to be made by a migration.
    private static boolean isFurtherInstance(Primitive resource, PlanReview review) {
        return !resource.isUnique()
                && !review.situation().isServing(resource)
                && ServingInstances.interchangeableWith(resource).stream()
                        .anyMatch(review.situation()::isServing);
    }
}
