package io.systole.scheduler.facts.constraint;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/// The orderings and colocations between configured primitives, from constraints and groups.
final class TieGraph {
    /// @param isPromoted whether the tie is to the promoted role
    /// @param isKept whether `on-move=keep` applies
    record Tie(
            String id, Resource target, boolean isMandatory, boolean isPromoted, boolean isKept) {}

    private final Map<Resource, List<Tie>> orderings = new HashMap<>();
    private final Map<Resource, List<Tie>> colocations = new HashMap<>();

    /// By colocations that are negative or about sites, and so say that the two need not share a host.
    private final Map<Resource, List<Tie>> separations = new HashMap<>();

    TieGraph(
            Inventory inventory,
            List<Ordering> configuredOrderings,
            List<Colocation> configuredColocations,
            BiFunction<String, Resource, OnMove> onMove) {
        for (Ordering it : configuredOrderings)
            if (it instanceof Ordering.Pair(var id, var first, var then, var force)
                    && first.comesUp()
                    && then.task().equals(Task.START)
                    && force != Ordering.Force.SERIALIZE)
                add(
                        orderings,
                        then.resource(),
                        new Tie(
                                id,
                                first.resource(),
                                (force == Ordering.Force.MANDATORY
                                                || force == Ordering.Force.MANDATORY_INVERSE)
                                        && !isHidden(first, then.resource()),
                                first.task().equals(Task.PROMOTE),
                                onMove.apply(id, then.resource()) == OnMove.KEEP));
        configuredColocations.forEach(this::add);
        for (Resource it : inventory.all()) if (it instanceof Group group) add(group);
    }

    /// Whether an earlier, weak ordering of the same actions makes Pacemaker ignore a further one.
    private boolean isHidden(Ordering.Event first, Resource then) {
        for (Tie it : orderings.getOrDefault(then, List.of()))
            if (it.target == first.resource() && it.isPromoted == first.task().equals(Task.PROMOTE))
                return !it.isMandatory;
        return false;
    }

    private static void add(Map<Resource, List<Tie>> ties, Resource from, Tie tie) {
        ties.computeIfAbsent(from, _ -> new ArrayList<>()).add(tie);
    }

    private static Tie firm(String id, Resource target) {
        return new Tie(
                id, target, /* isMandatory= */ true, /* isPromoted= */ false, /* isKept= */ false);
    }

    private void add(Colocation it) {
        if (it.primaryRole() == Role.UNPROMOTED && it.score().isNegative()) return;
        if (it.score().isNegative()
                || it.primaryRole() == Role.UNPROMOTED
                || !it.attribute().equals(ColocationReader.DEFAULT_ATTRIBUTE)) {
            add(separations, it.dependent(), firm(it.id(), it.primary()));
            add(separations, it.primary(), firm(it.id(), it.dependent()));
            return;
        }
        add(
                colocations,
                it.dependent(),
                new Tie(
                        it.id(),
                        it.primary(),
                        it.score().isInfinity(),
                        it.primaryRole() == Role.PROMOTED,
                        /* isKept= */ false));
        boolean isSingle =
                !(it.dependent() instanceof Clone clone)
                        || (it.dependentRole() == Role.PROMOTED
                                && clone.copies().promotedMax() == 1);
        if (it.score().isInfinity() && isSingle && !(it.primary() instanceof Clone))
            add(
                    colocations,
                    it.primary(),
                    new Tie(
                            it.id(),
                            it.dependent(),
                            /* isMandatory= */ true,
                            it.dependentRole() == Role.PROMOTED,
                            /* isKept= */ false));
    }

    private void add(Group group) {
        List<Primitive> members = group.members();
        if (group.isCollocated()) add(colocations, group, firm(group.baseId(), group));
        for (int i = 1; group.isOrdered() && i < members.size(); i++)
            add(orderings, members.get(i), firm(group.baseId(), members.get(i - 1)));
    }

    private static List<Tie> of(Map<Resource, List<Tie>> ties, Primitive from) {
        if (from.parent().isEmpty()) return ties.getOrDefault(from, List.of());
        return from.lineage().stream()
                .flatMap(it -> ties.getOrDefault(it, List.of()).stream())
                .toList();
    }

    List<Tie> orderings(Primitive from) {
        return of(orderings, from);
    }

    List<Tie> colocations(Primitive from) {
        return of(colocations, from);
    }

    boolean areSeparate(Primitive one, Primitive other) {
        return of(separations, one).stream().anyMatch(it -> it.target.includes(other));
    }

    /// Whether a chain of these orderings makes the resource wait for the start or promotion of the other.
    boolean startsAfter(
            Primitive resource, Primitive other, boolean isPromoted, Predicate<Tie> which) {
        // A VM in between may run on another host, with another instance.
        return leadsTo(
                orderings,
                resource,
                other,
                isPromoted,
                which,
                it -> !(other.top() instanceof Clone) || !it.isVm() || it.top() == resource.top());
    }

    /// Whether a chain of mandatory colocations keeps the resource on a host where the other runs, or is promoted.
    boolean runsWith(Primitive resource, Primitive other, boolean isPromoted) {
        return leadsTo(colocations, resource, other, isPromoted, Tie::isMandatory, _ -> true);
    }

    private static boolean leadsTo(
            Map<Resource, List<Tie>> ties,
            Primitive from,
            Primitive to,
            boolean isPromoted,
            Predicate<Tie> which,
            Predicate<Primitive> mayPass) {
        var seen = new HashSet<Resource>();
        for (var open = new ArrayDeque<>(List.of(from)); !open.isEmpty(); )
            for (Tie tie : of(ties, open.remove())) {
                if (!which.test(tie)) continue;
                if (tie.target.includes(to) && (tie.isPromoted || !isPromoted)) return true;
                if (seen.add(tie.target))
                    tie.target.configuredPrimitives().stream().filter(mayPass).forEach(open::add);
            }
        return false;
    }
}
