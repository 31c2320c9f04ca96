package io.systole.scheduler.order.verification;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.constraint.OnMove;
import io.systole.scheduler.facts.constraint.Ordering;
import io.systole.scheduler.facts.constraint.Ordering.Event;
import io.systole.scheduler.facts.constraint.Ordering.Force;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Derives the dependencies of each primitive for [PlanVerifier], from mandatory orderings, colocations and its place in a
/// group. All names are configured ids, without instance numbers.
final class Requirements {
    enum Kind {
        /// Needed for the start only: a one-way ordering, or one with `on-move=keep`.
        TO_START,
        /// Needed all the time: the copy on the same node if there is one, otherwise any.
        TO_RUN,
        /// Needed all the time, on any nodes: `require-all=false`, `clone-min`.
        ENOUGH,
        /// Needed on the same node. Says nothing about the order of starts and stops.
        BESIDE
    }

    /// @param constraint   the id of the constraint or group
    /// @param anyOf        `minimum` copies of these resources are enough
    /// @param promoted     whether these copies must be promoted
    /// @param whenPromoted whether the dependant needs them only while it is promoted
    record Requirement(
            String constraint,
            Kind kind,
            List<String> anyOf,
            int minimum,
            boolean promoted,
            boolean whenPromoted) {
        static Requirement of(
                String id, Kind kind, String used, boolean promoted, boolean whenPromoted) {
            return new Requirement(
                    id, kind, List.of(used), /* minimum= */ 1, promoted, whenPromoted);
        }

        Requirement toStart() {
            return new Requirement(
                    constraint, Kind.TO_START, anyOf, minimum, promoted, whenPromoted);
        }
    }

    private final Constraints constraints;
    private final Map<String, Set<Requirement>> byDependant = new HashMap<>();

    /// The orderings with `on-move=keep`, each as a pair of its later and its earlier resource.
    private final Set<List<Resource>> keptDuringMove = new HashSet<>();

    /// For each resource, the resources that start before it, by orderings of any kind.
    private final Map<String, Set<String>> startsAfter = new HashMap<>();

    Requirements(Inventory inventory, Constraints constraints) {
        this.constraints = constraints;
        constraints.orderings().forEach(this::readOrdering);
        var colocations = new LinkedHashSet<Colocation>();
        for (Resource resource : inventory.all()) {
            if (resource instanceof Group group && group.isOrdered()) readGroup(group);
            colocations.addAll(constraints.thisWith(resource));
        }
        colocations.forEach(this::readColocation);
    }

    Set<Requirement> of(Primitive dependant) {
        return byDependant.getOrDefault(idOf(dependant), Set.of());
    }

    /// Returns the id by which constraints refer to the resource. A bundle's containers stand for the bundle. No constraint
    /// applies to a removed resource, even if a clone has taken its name.
    static String idOf(Primitive resource) {
        if (resource.isRemoved() && resource.parent().isEmpty()) return "removed " + resource.id();
        return resource.parent().orElse(null) instanceof Bundle bundle
                        && bundle.replicas().stream().anyMatch(it -> it.container() == resource)
                ? bundle.baseId()
                : resource.baseId();
    }

    private void readOrdering(Ordering ordering) {
        switch (ordering) {
            case Ordering.Pair(var id, var first, var then, var force) -> {
                if (constraints.onMove(id, then.resource()) == OnMove.KEEP)
                    keptDuringMove.add(List.of(then.resource(), first.resource()));
                for (String member : members(first))
                    addOrdered(
                            force,
                            Requirement.of(
                                    id, Kind.TO_RUN, member, promotes(first), promotes(then)),
                            then);
            }
            case Ordering.AtLeast(var id, _, var minimum, var firsts, var thens, var force) -> {
                // A group is up when its last member is.
                var anyOf =
                        firsts.stream()
                                .flatMap(it -> members(it).reversed().stream().limit(1))
                                .distinct()
                                .toList();
                if (anyOf.isEmpty()) return;
                for (Event then : thens)
                    addOrdered(
                            force,
                            new Requirement(
                                    id,
                                    Kind.ENOUGH,
                                    anyOf,
                                    minimum,
                                    promotes(firsts.getFirst()),
                                    promotes(then)),
                            then);
            }
        }
    }

    /// Records that the resources of `then` start after those of `need`. A mandatory ordering also makes `need` a lasting
    /// requirement. With `on-move=keep`, or if the ordering is one-way, `need` applies to the start only.
    private void addOrdered(Force force, Requirement need, Event then) {
        boolean lasts =
                force == Force.MANDATORY
                        && constraints.onMove(need.constraint, then.resource()) != OnMove.KEEP;
        for (String dependant : members(then)) {
            startsAfter.computeIfAbsent(dependant, _ -> new LinkedHashSet<>()).addAll(need.anyOf);
            if (force == Force.MANDATORY || force == Force.ONE_WAY)
                add(dependant, lasts ? need : need.toStart());
        }
    }

    private void readGroup(Group group) {
        var members = members(group, /* promoted= */ false);
        for (int i = 1; i < members.size(); i++) {
            String before = members.get(i - 1);
            startsAfter.computeIfAbsent(members.get(i), _ -> new LinkedHashSet<>()).add(before);
            add(
                    members.get(i),
                    Requirement.of(
                            group.baseId(),
                            Kind.TO_RUN,
                            before,
                            /* promoted= */ false,
                            /* whenPromoted= */ false));
        }
    }

    /// Reads a colocation. Only a configured, mandatory colocation on the same node is a requirement, and none that names
    /// the unpromoted role, which a [Requirement] can't express. With `on-move=keep` the dependant keeps running while its
    /// primary moves, so there is none. That setting never lets a resource run without its node's instance of a clone, so
    /// a colocation with a clone remains a requirement.
    private void readColocation(Colocation rule) {
        if (!rule.explicit() || !rule.score().isInfinity() || !rule.attribute().equals("#uname"))
            return;
        if (rule.dependentRole() == Role.UNPROMOTED || rule.primaryRole() == Role.UNPROMOTED)
            return;
        boolean mayMove =
                constraints.onMove(rule.id(), rule.dependent()) == OnMove.KEEP
                        || keptDuringMove.contains(List.of(rule.dependent(), rule.primary()));
        if (mayMove && !(rule.primary() instanceof Clone)) return;
        boolean promoted = rule.primaryRole() == Role.PROMOTED;
        boolean whenPromoted = rule.dependentRole() == Role.PROMOTED;
        for (String dependant : members(rule.dependent(), whenPromoted))
            for (String used : members(rule.primary(), promoted))
                if (!startsLater(used, dependant))
                    add(
                            dependant,
                            Requirement.of(rule.id(), Kind.BESIDE, used, promoted, whenPromoted));
    }

    /// Whether `resource` is ordered to start after `than`, directly or indirectly. If so, `than` can't need `resource`.
    private boolean startsLater(String resource, String than) {
        var seen = new HashSet<String>();
        var open = new ArrayDeque<>(List.of(resource));
        while (!open.isEmpty())
            for (String earlier : startsAfter.getOrDefault(open.poll(), Set.of()))
                if (seen.add(earlier)) open.add(earlier);
        return seen.contains(than);
    }

    /// Records the requirement, unless the dependant itself would meet it.
    private void add(String dependant, Requirement need) {
        if (!need.anyOf.contains(dependant))
            byDependant.computeIfAbsent(dependant, _ -> new LinkedHashSet<>()).add(need);
    }

    private static boolean promotes(Event event) {
        return event.task().equals(Task.PROMOTE);
    }

    /// Returns the ids of the primitives that the event starts or promotes. Orderings of stops and demotions are no
    /// requirements.
    private static List<String> members(Event event) {
        boolean comesUp = promotes(event) || event.task().equals(Task.START);
        return comesUp ? members(event.resource(), promotes(event)) : List.of();
    }

    /// Returns the ids of the primitives in the resource. A bundle stands for itself, unless its promoted role is meant.
    /// The instances of a clone have the same configured ids, so the first one is enough.
    ///
    /// @param promoted whether only the primitives that can be promoted count
    private static List<String> members(Resource resource, boolean promoted) {
        return switch (resource) {
            case Primitive primitive ->
                    promoted && !resource.top().options().promotable()
                            ? List.of()
                            : List.of(idOf(primitive));
            case Group _ ->
                    resource.children().stream()
                            .flatMap(it -> members(it, promoted).stream())
                            .toList();
            case Clone _ ->
                    resource.children().isEmpty()
                            ? List.of()
                            : members(resource.children().getFirst(), promoted);
            case Bundle bundle ->
                    promoted
                            ? bundle.inner()
                                    .map(it -> members(it, /* promoted= */ true))
                                    .orElse(List.of())
                            : List.of(bundle.baseId());
        };
    }
}
