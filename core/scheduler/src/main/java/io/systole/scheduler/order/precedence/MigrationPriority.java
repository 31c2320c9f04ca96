package io.systole.scheduler.order.precedence;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.Relation;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.constraint.Ordering;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.service.ServiceHealth;
import io.systole.scheduler.facts.situation.Situation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// Sorts the migrations of a transition under the `continuity` policy: first that of a VM which is cut off, then the one with the longest chain of dependants, then
/// the largest VM, then the one chosen first.
///
/// The chain includes dependants that migrate in parallel with their dependency. So if only some VMs can migrate at once,
/// dependencies go first. The controller starts migrations in the order in which the graph lists them.
public final class MigrationPriority {
    private final List<Action> chosen;
    private final Situation situation;
    private final Map<Action, List<Action>> predecessors = new HashMap<>();

    /// The number of each action's followers that [#measureChains] has not handled yet.
    private final Map<Action, Integer> unmeasuredFollowers = new HashMap<>();

    /// The length of the longest chain of actions that follows each action.
    private final Map<Action, Integer> chainLengths = new HashMap<>();

    private MigrationPriority(List<Action> chosen, Situation situation) {
        this.situation = situation;
        this.chosen = chosen;
    }

    /// Sorts the migrations as the class comment describes. All other actions keep their sequence.
    ///
    /// @param chosen the actions that are part of the transition
    public static List<Action> sort(
            List<Action> chosen, Situation situation, Constraints constraints) {
        long migrations = chosen.stream().filter(MigrationPriority::isMigrateTo).count();
        if (migrations == 0) return chosen;
        if (migrations == 1) return deferBehindStarts(chosen);
        var priority = new MigrationPriority(chosen, situation);
        priority.buildChains(constraints);
        priority.measureChains();
        return deferBehindStarts(priority.sorted()).stream()
                .sorted(Comparator.comparing(it -> !isCheckedArrival(it)))
                .toList();
    }

    /// These come first, so that no further migration takes the turn of a VM before its service has been checked.
    private static boolean isCheckedArrival(Action action) {
        return action.is(Task.MIGRATE_FROM)
                && action.primitive().flatMap(it -> it.meta(ServiceHealth.CHECK)).isPresent();
    }

    /// Moves the migrations to the end if a stopped resource is to be started, so that a controller that is short of job slots
    /// starts that resource first. A resource that is restarted does not count, nor does a fence device or a clone
    /// instance.
    private static List<Action> deferBehindStarts(List<Action> actions) {
        Set<Primitive> stopping =
                actions.stream()
                        .filter(it -> it.performs(Task.STOP))
                        .flatMap(it -> it.primitive().stream())
                        .collect(Collectors.toSet());
        boolean isAnyDown =
                actions.stream()
                        .filter(it -> it.performs(Task.START))
                        .flatMap(it -> it.primitive().stream())
                        .anyMatch(it ->
                                !stopping.contains(it)
                                        && !it.agent().isFenceDevice()
                                        && !(it.top() instanceof Clone));
        if (!isAnyDown) return actions;
        // The sort is stable and puts false before true, so only the migrations change their place.
        return actions.stream()
                .sorted(Comparator.comparing(MigrationPriority::isMigrateTo))
                .toList();
    }

    private static boolean isMigrateTo(Action action) {
        return action.is(Task.MIGRATE_TO);
    }

    /// Builds the graph of chains. Its edges are the relations that the transition contains, and the mandatory orderings
    /// between migrating resources. The transition may lack the latter, because such resources migrate in parallel.
    private void buildChains(Constraints constraints) {
        var departures = new HashMap<Resource, Action>();
        for (Action action : chosen) {
            unmeasuredFollowers.put(action, 0);
            if (isMigrateTo(action)) action.resource().ifPresent(it -> departures.put(it, action));
        }
        for (Action action : chosen) {
            for (Relation relation : action.before())
                if (relation.isTaken() && unmeasuredFollowers.containsKey(relation.other()))
                    link(relation.other(), action);
        }
        for (Ordering ordering : constraints.orderings()) {
            if (!(ordering instanceof Ordering.Pair pair)
                    || pair.force() != Ordering.Force.MANDATORY) continue;
            var thens = departures(pair.then().resource(), departures);
            if (thens.isEmpty()) continue;
            for (Action first : departures(pair.first().resource(), departures))
                for (Action then : thens) link(first, then);
        }
    }

    /// Returns the `migrate_to` actions of the resource and its parts.
    private static List<Action> departures(Resource resource, Map<Resource, Action> departures) {
        var found = new ArrayList<Action>();
        resource.forEachPrimitive(part -> {
            Action departure = departures.get(part);
            if (departure != null) found.add(departure);
        });
        return found;
    }

    private void link(Action first, Action then) {
        predecessors.computeIfAbsent(then, _ -> new ArrayList<>()).add(first);
        unmeasuredFollowers.merge(first, 1, Integer::sum);
    }

    /// Computes the longest path from each action to the end, by removing actions without followers again and again.
    /// Actions in a cycle get no length.
    private void measureChains() {
        var ends = new ArrayDeque<Action>();
        for (Action action : chosen)
            if (unmeasuredFollowers.getOrDefault(action, 0) == 0) ends.add(action);
        while (!ends.isEmpty()) {
            Action end = ends.remove();
            int length = chainLengths.getOrDefault(end, 0) + weight(end);
            for (Action first : predecessors.getOrDefault(end, List.of())) {
                chainLengths.merge(first, length, Math::max);
                if (unmeasuredFollowers.merge(first, -1, Integer::sum) == 0) ends.add(first);
            }
        }
    }

    /// Returns what an action adds to the length of a chain. Only actions that take a noticeable time count.
    private static int weight(Action action) {
        if (action.isPseudo()) return 0;
        return switch (action.task()) {
            case Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE, Task.MIGRATE_TO -> 1;
            default -> 0;
        };
    }

    private boolean isRescue(Action departure) {
        return departure
                .primitive()
                .flatMap(it -> situation.of(it).unfit().abandoned())
                .filter(it -> departure.isOn(it.host()))
                .isPresent();
    }

    /// Returns the chosen actions, with the migrations sorted among the positions that migrations had before.
    private List<Action> sorted() {
        var departures = new ArrayList<Action>();
        for (Action action : chosen) if (isMigrateTo(action)) departures.add(action);
        departures.sort(
                Comparator.comparing(this::isRescue)
                        .thenComparing(action -> chainLengths.getOrDefault(action, 0))
                        .thenComparing(
                                action -> action.primitive().map(Primitive::memory).orElse(0))
                        .reversed());
        var sorted = new ArrayList<Action>(chosen.size());
        var next = departures.iterator();
        for (Action action : chosen) sorted.add(isMigrateTo(action) ? next.next() : action);
        return sorted;
    }
}
