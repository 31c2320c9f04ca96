package io.systole.scheduler.result.hold;

import static java.util.Comparator.comparing;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.actions.plan.PlannedInput;
import io.systole.scheduler.facts.constraint.Ordering;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.storage.GuestStorage;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.Hold.Strength;
import io.systole.scheduler.placement.decision.HoldReason;
import io.systole.scheduler.placement.need.Need;
import io.systole.scheduler.placement.need.Needs;
import io.systole.scheduler.placement.need.ServingInstances;
import io.systole.scheduler.result.replanning.PlanRestrictions;
import io.systole.scheduler.result.replanning.PlanReview;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Holds the resources that a plan would stop or demote although a dependant that keeps running needs them. For example, if
/// web stays on a drained node, its file system stays, too.
///
/// Why the dependant stays does not matter: it may wait for another attempt to migrate, or be in doubt, held, blocked or
/// unmanaged.
///
/// A [Need] comes from a colocation or an ordering. It may ask for a promoted resource (`promoted`), or apply only while
/// the dependant is promoted (`whenPromoted`). An ordering with a *minimum* is met if that many of its first resources are
/// up.
final class NeededResources {
    private final PlanReview review;
    private final Situation situation;
    private final Needs needs;
    private final ServingInstances serving;

    /// The resources that the plan wants to stop, but can't. Until they are held, all that waits for their room is stuck.
    private final Set<Primitive> withImpossibleStop = new LinkedHashSet<>();

    /// A need on a node. All VMs of a host have the same for their storage.
    private record Use(Node node, Resource resource, Need.Kind kind, boolean promoted) {}

    /// The results of [#partsGoingDown] since the last new hold.
    private final Map<Use, List<Primitive>> goingDown = new HashMap<>();

    private final Map<Primitive, Hold> newHolds = new LinkedHashMap<>();
    private final ArrayDeque<Primitive> toExamine = new ArrayDeque<>();

    private NeededResources(PlanReview review) {
        this.review = review;
        this.situation = review.situation();
        this.needs = review.needs();
        this.serving = review.serving();
        for (PlannedAction action : review.analysis().stuckActions())
            for (PlannedInput input : review.analysis().plan().inputs(action))
                if (input.isTaken()
                        && input.action().is(Task.STOP)
                        && !review.analysis().plan().isRunnable(input.action()))
                    input.action().primitive().ifPresent(withImpossibleStop::add);
        for (PlannedAction action : review.analysis().plan().actions())
            if (action.is(Task.STOP)
                    && action.isRequired()
                    && !review.analysis().plan().isRunnable(action))
                action.primitive()
                        .filter(it -> !it.isUnique() && review.assignment().node(it).isPresent())
                        .ifPresent(withImpossibleStop::add);
    }

    /// Returns the restrictions that this round has found so far, with the holds of this class added.
    static PlanRestrictions extend(PlanReview review, PlanRestrictions earlier) {
        return earlier.withFixedPlacements(
                new NeededResources(review).findHolds(review.situation().primitives()));
    }

    /// Like [#extend], but only for the storage of guests outside the cluster, and for what that needs.
    static PlanRestrictions extendForForeignGuests(PlanReview review, PlanRestrictions earlier) {
        List<Primitive> held = review.holds().inPlace().stream().map(Hold::resource).toList();
        return earlier.withFixedPlacements(new NeededResources(review).findHolds(held));
    }

    /// Holds what the guests outside the cluster and these primitives need. A newly held resource stays, too, so it is examined again.
    private List<Hold> findHolds(List<Primitive> dependants) {
        var planned =
                review.analysis().plan().chosen().stream().flatMap(it -> it.primitive().stream());
        // There is nothing to hold if the plan interrupts and demotes nothing.
        if (Stream.concat(planned, withImpossibleStop.stream())
                .noneMatch(it -> goesDown(it, /* fromPromoted= */ true))) return List.of();
        holdForForeignGuests();
        toExamine.addAll(dependants);
        while (!toExamine.isEmpty()) {
            Primitive dependant = toExamine.poll();
            Set<Node> nodes = remainsOn(dependant);
            for (Node node : nodes)
                for (Need need : needs.of(dependant))
                    if (!need.whenPromoted() || staysPromoted(dependant))
                        for (Primitive endangered : partsGoingDown(node, need))
                            hold(endangered, dependant, node);
            if (isPlanned(dependant, Task.MIGRATE_FROM)) {
                holdInstancesElsewhere(dependant);
                // An ordering with a minimum also applies on the migration's target.
                review.assignment().node(dependant).ifPresent(nodes::add);
            }
            for (Node node : nodes)
                for (var minimum : needs.minimumOrderingsOf(dependant))
                    for (Resource endangered : toHoldForMinimum(minimum))
                        endangered.forEachPrimitive(part -> hold(part, dependant, node));
        }
        return List.copyOf(newHolds.values());
    }

    /// Neither a shutdown nor a requested stop waits for such a guest. `systole stop` refuses instead.
    private void holdForForeignGuests() {
        for (Node node : situation.nodes())
            if (!situation.of(node).shuttingDown())
                for (GuestStorage it : GuestStorage.on(node, situation.runningOn(node)))
                    if (review.running().canBeHeld(it.storage())
                            && goesDown(it.storage(), /* fromPromoted= */ true))
                        hold(it.storage(), new HoldReason.UsedByGuest(it.guest()));
    }

    /// Holds the last instance of a clone that a migrating resource is ordered after, if the migration's source has no
    /// instance of its own. [#remainsOn] misses this case: it takes the stop on the source for the resource's end.
    private void holdInstancesElsewhere(Primitive dependant) {
        Node source = situation.currentNode(dependant).orElseThrow();
        for (Need need : needs.of(dependant))
            if (need.resource() instanceof Clone && !need.whenPromoted())
                for (Primitive endangered : partsGoingDown(source, need))
                    if (!situation.isActiveOn(endangered, source))
                        hold(
                                endangered,
                                dependant,
                                review.assignment().node(dependant).orElse(source));
    }

    /// Returns the nodes on which the resource runs or may run, except those on which the plan stops it.
    private Set<Node> remainsOn(Primitive dependant) {
        var activity = situation.of(dependant);
        var nodes = new LinkedHashSet<>(activity.active());
        nodes.addAll(activity.migration().possibleNodes());
        if (activity.migration() instanceof MigrationState.Copying it) nodes.add(it.target());
        nodes.removeIf(node -> !situation.of(node).isReachable());
        if (!newHolds.containsKey(dependant))
            for (PlannedAction action : review.analysis().chosen(dependant))
                if (action.is(Task.STOP)) action.node().ifPresent(nodes::remove);
        return nodes;
    }

    private boolean staysPromoted(Primitive dependant) {
        return situation.of(dependant).role() == Role.PROMOTED
                && (newHolds.containsKey(dependant) || !isPlanned(dependant, Task.DEMOTE));
    }

    /// Returns the primitives of the needed resource that serve this node and would go down.
    private List<Primitive> partsGoingDown(Node node, Need need) {
        return goingDown.computeIfAbsent(
                new Use(node, need.resource(), need.kind(), need.promoted()),
                _ -> findPartsGoingDown(node, need));
    }

    private List<Primitive> findPartsGoingDown(Node node, Need need) {
        var up = partsUp(need.resource(), need.promoted()).stream();
        Stream<Primitive> used =
                switch (need.kind()) {
                    // A colocation does not forbid a restart in place.
                    case COLOCATION ->
                            up.filter(it ->
                                    situation.isActiveOn(it, node) && !comesBack(it, node, need));
                    case ORDERING ->
                            switch (need.resource()) {
                                case Clone _ ->
                                        byMember(up)
                                                .flatMap(instances -> inUse(instances, node, need));
                                case Bundle _ -> inUse(up.toList(), node, need);
                                case Primitive _, Group _ -> up;
                            };
                };
        return used.filter(it -> goesDown(it, need.promoted())).toList();
    }

    /// In a cloned group, only instances of the same member can replace each other.
    private static Stream<List<Primitive>> byMember(Stream<Primitive> parts) {
        return parts
                .collect(groupingBy(Primitive::baseId, LinkedHashMap::new, toList()))
                .values()
                .stream();
    }

    /// Returns the instances that a dependant on the node needs: those on that node. If none works there, any
    /// instance would do. One is then returned only if all would go down: the last healthy one, preferably on a node that
    /// does not shut down.
    private Stream<Primitive> inUse(List<Primitive> instances, Node node, Need need) {
        var used = serving.among(instances, List.of(node));
        List<Primitive> local = used.isLocal() ? used.instances() : List.of();
        if (local.stream().anyMatch(it -> !situation.of(it).failed())
                || !instances.stream().allMatch(it -> goesDown(it, need.promoted())))
            return local.stream();
        return Stream.concat(
                local.stream(),
                instances.reversed().stream()
                        .filter(review.running()::isHealthy)
                        .sorted(comparing(situation::isOnLeavingNode))
                        .limit(1));
    }

    /// Returns the resources to hold so that the ordering's minimum stays up. Returns none if more than the minimum run after the
    /// plan, because they can then move one after another.
    private List<Resource> toHoldForMinimum(Ordering.AtLeast ordering) {
        var leaving = new ArrayList<Resource>();
        // The part of the minimum that the resources which stay up do not cover.
        int lacking = ordering.minimum();
        for (var first : ordering.firsts()) {
            boolean promoted = first.task().equals(Task.PROMOTE);
            var up = partsUp(first.resource(), promoted);
            if (up.stream().anyMatch(it -> goesDown(it, promoted))) {
                if (up.stream().allMatch(review.running()::isHealthy))
                    leaving.add(first.resource());
            } else if (!up.isEmpty() && !lacksMember(first.resource(), up)) lacking--;
        }
        // Those of the leaving resources that start again. If there are more of them than are
        // lacking, they can take turns, and none has to be held.
        long moving =
                leaving.stream()
                        .filter(it ->
                                partsUp(it, /* promoted= */ false).stream()
                                        .allMatch(part -> isPlanned(part, Task.START)))
                        .count();
        return lacking <= 0 || moving > lacking
                ? List.of()
                : leaving.stream()
                        .sorted(comparing(situation::isOnLeavingNode))
                        .limit(lacking)
                        .toList();
    }

    /// Whether the resource is a group that is only partly up, and so does not count for a minimum.
    private static boolean lacksMember(Resource resource, List<Primitive> up) {
        return resource instanceof Group group && !up.containsAll(group.members());
    }

    /// Returns the resource's active primitives; with `promoted`, only the promoted ones.
    private List<Primitive> partsUp(Resource resource, boolean promoted) {
        var up = new ArrayList<Primitive>();
        resource.forEachPrimitive(part -> {
            var activity = situation.of(part);
            if (activity.isActive() && (!promoted || activity.role() == Role.PROMOTED))
                up.add(part);
        });
        return up;
    }

    /// Whether the plan interrupts the resource, and no new hold prevents that.
    ///
    /// @param fromPromoted whether a demotion counts, too
    private boolean goesDown(Primitive resource, boolean fromPromoted) {
        return !newHolds.containsKey(resource)
                && (review.analysis().interrupts(resource)
                        || withImpossibleStop.contains(resource)
                        || (fromPromoted && isPlanned(resource, Task.DEMOTE)));
    }

    /// Whether the plan starts or promotes the resource again on the same node.
    private boolean comesBack(Primitive resource, Node node, Need need) {
        return isPlanned(resource, need.promoted() ? Task.PROMOTE : Task.START)
                && review.assignment().isOn(resource, node);
    }

    private boolean isPlanned(Primitive resource, Task task) {
        return review.analysis().plans(resource, it -> it.is(task));
    }

    /// Whether the resource has failed, or has to stop for the recovery of a dependency.
    private boolean mustStopForRecovery(Primitive resource, Set<Primitive> seen) {
        if (situation.of(resource).failed()) return true;
        if (!seen.add(resource)) return false;
        Node node = review.running().node(resource);
        return needs.of(resource).stream()
                .filter(need -> need.kind() == Need.Kind.ORDERING)
                .flatMap(need -> partsGoingDown(node, need).stream())
                .anyMatch(it -> situation.isActiveOn(it, node) && mustStopForRecovery(it, seen));
    }

    private void hold(Primitive needed, Primitive dependant, Node node) {
        boolean arrives =
                isPlanned(dependant, Task.MIGRATE_FROM)
                        && review.assignment().isOn(dependant, node);
        hold(
                needed,
                new HoldReason.NeededBy(
                        dependant, node, situation.of(dependant).isLocationUncertain(), arrives));
    }

    /// Holds a needed resource, unless it is unhealthy, lacks its quorum or ticket (`mustStop`), or has to stop for a
    /// recovery or a shutdown. The first hold only fixes its node. If an earlier round's hold was not enough, the new one also keeps it
    /// running whatever its own dependencies do.
    private void hold(Primitive needed, HoldReason reason) {
        if (!review.running().isHealthy(needed) || review.running().mustStop(needed)) return;
        if (mustStopForRecovery(needed, new HashSet<>())
                || NodeShutdowns.isReleased(needed, review.holds())) return;
        boolean isHeld = review.holds().holdOf(needed).isPresent();

        var strength = isHeld ? Strength.KEEP_RUNNING : Strength.KEEP_NODE;
        newHolds.put(needed, review.running().hold(needed, strength, reason));
        goingDown.clear();
        toExamine.add(needed);
    }
}
