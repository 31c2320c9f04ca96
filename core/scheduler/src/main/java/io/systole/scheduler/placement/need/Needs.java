package io.systole.scheduler.placement.need;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.constraint.OnMove;
import io.systole.scheduler.facts.constraint.Ordering;
import io.systole.scheduler.facts.constraint.Ordering.Event;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the resources that a resource needs in order to keep running, from mandatory symmetric orderings, mandatory colocations,
/// and its place in a group. `on-move=keep` removes a need, unless it is a colocation with a clone: a VM that can do
/// without its dependencies for a while still needs, for example, the cloned storage on its node.
///
/// Of the mandatory orderings, only the symmetric ones have `Force.MANDATORY`.
public final class Needs {
    private final Constraints constraints;

    /// The orderings between two starts or promotions, by the resource that comes second.
    private final Map<Resource, List<Ordering.Pair>> byThen = new HashMap<>();

    /// The mandatory orderings that need only a minimum number of their first resources.
    private final List<Ordering.AtLeast> minimumOrderings = new ArrayList<>();

    private final Map<Primitive, List<Need>> cache = new HashMap<>();

    public Needs(Constraints constraints) {
        this.constraints = constraints;
        for (Ordering ordering : constraints.orderings())
            if (ordering instanceof Ordering.Pair pair
                    && pair.first().comesUp()
                    && pair.then().comesUp())
                byThen.computeIfAbsent(pair.then().resource(), _ -> new ArrayList<>()).add(pair);
            else if (ordering instanceof Ordering.AtLeast some
                    && some.force() == Ordering.Force.MANDATORY
                    && some.firsts().stream().allMatch(Event::comesUp)) minimumOrderings.add(some);
    }

    /// Returns the orderings by which the resource needs a minimum number of several others, on any nodes.
    public List<Ordering.AtLeast> minimumOrderingsOf(Primitive dependant) {
        if (minimumOrderings.isEmpty()) return List.of();
        var parts = dependant.lineage();
        return minimumOrderings.stream().filter(order -> restrictsStart(order, parts)).toList();
    }

    private boolean restrictsStart(Ordering.AtLeast order, List<Resource> parts) {
        return order.thens().stream()
                .filter(then -> then.task().equals(Task.START) && parts.contains(then.resource()))
                .anyMatch(then -> !canDoWithout(order.constraintId(), then.resource()));
    }

    /// Returns the needs of the primitive, including those of its *lineage*: the group or clone that it belongs to.
    public List<Need> of(Primitive dependant) {
        return cache.computeIfAbsent(dependant, this::find);
    }

    /// Returns the configured ids of the primitives that need the storage, also through further layers of it. A resource that
    /// only depends on one of its VMs is no user.
    public Set<String> usersOf(Primitive storage, Inventory inventory) {
        var users = new LinkedHashSet<String>();
        var layers = new ArrayDeque<>(List.of(storage));
        while (!layers.isEmpty()) {
            Primitive layer = layers.poll();
            for (Primitive it : inventory.primitives())
                if ((of(it).stream().anyMatch(need -> need.includes(layer))
                                || startsAfter(it, layer))
                        && users.add(it.baseId())
                        && !it.isVm()) layers.add(it);
        }
        return Collections.unmodifiableSet(users);
    }

    /// Whether any ordering relates the two, also an optional one. A VM freezes with its disk, however loosely it is tied to it.
    private boolean startsAfter(Primitive resource, Primitive first) {
        return Stream.concat(
                        resource.lineage().stream()
                                .flatMap(it -> byThen.getOrDefault(it, List.of()).stream())
                                .filter(it -> it.force() != Ordering.Force.SERIALIZE)
                                .map(Ordering.Pair::first),
                        minimumOrderingsOf(resource).stream().flatMap(it -> it.firsts().stream()))
                .anyMatch(it -> it.resource().includes(first));
    }

    /// Returns the dependencies whose boot restarts the primitive. Only orderings count, and of these neither those after
    /// bundles nor those that involve the promoted role.
    public List<BootDependency> bootDependenciesOf(Primitive dependant) {
        var found = new ArrayList<BootDependency>();
        for (Need need : of(dependant))
            if (need.kind() == Need.Kind.ORDERING && !need.promoted() && !need.whenPromoted())
                found.add(new BootDependency(List.of(need.resource()), /* minimum= */ 1));
        for (Ordering.AtLeast order : minimumOrderingsOf(dependant))
            if (order.firsts().stream().noneMatch(Needs::promotes))
                found.add(
                        new BootDependency(
                                order.firsts().stream().map(Event::resource).toList(),
                                order.minimum()));
        found.removeIf(it -> it.members().stream().anyMatch(Bundle.class::isInstance));
        return found;
    }

    private List<Need> find(Primitive dependant) {
        var needs = new LinkedHashSet<Need>();
        for (Resource part : dependant.lineage()) {
            for (var order : byThen.getOrDefault(part, List.of()))
                if (order.force() == Ordering.Force.MANDATORY
                        && !canDoWithout(order.constraintId(), part))
                    needs.add(
                            new Need(
                                    order.first().resource(),
                                    Need.Kind.ORDERING,
                                    order.constraintId(),
                                    /* promoted= */ promotes(order.first()),
                                    /* whenPromoted= */ promotes(order.then())));
            for (Colocation rule : constraints.thisWith(part))
                if (isNeed(rule, dependant))
                    needs.add(
                            new Need(
                                    rule.primary(),
                                    Need.Kind.COLOCATION,
                                    rule.id(),
                                    /* promoted= */ rule.primaryRole() == Role.PROMOTED,
                                    /* whenPromoted= */ rule.dependentRole() == Role.PROMOTED));
        }
        for (Primitive member : earlierMembers(dependant))
            needs.add(
                    new Need(
                            member,
                            Need.Kind.ORDERING,
                            dependant.parent().orElseThrow().baseId(),
                            /* promoted= */ false,
                            /* whenPromoted= */ false));
        return List.copyOf(needs);
    }

    /// Whether the colocation forces the dependant onto the very node of the primary: it is mandatory, and compares node
    /// names (`#uname`) and no other attribute. It must be configured (*explicit*), not implied by a group or container. A
    /// primary that starts after the dependant is no need, because the dependant comes up without it. A colocation with the
    /// unpromoted role is left out: a [Need] can require only that a resource runs, or that it is promoted.
    private boolean isNeed(Colocation rule, Primitive dependant) {
        return rule.explicit()
                && rule.score().isInfinity()
                && rule.attribute().equals("#uname")
                && rule.dependentRole() != Role.UNPROMOTED
                && rule.primaryRole() != Role.UNPROMOTED
                && dependant.lineage().contains(rule.dependent())
                && (rule.primary() instanceof Clone || !canDoWithout(rule))
                && !startsAfter(rule.primary(), dependant.lineage(), new HashSet<>());
    }

    /// Whether `on-move=keep` applies to the colocation, or to an ordering between the same two resources.
    private boolean canDoWithout(Colocation rule) {
        return canDoWithout(rule.id(), rule.dependent())
                || byThen.getOrDefault(rule.dependent(), List.of()).stream()
                        .anyMatch(order ->
                                order.first().resource() == rule.primary()
                                        && canDoWithout(order.constraintId(), rule.dependent()));
    }

    private boolean canDoWithout(String constraint, Resource dependant) {
        return constraints.onMove(constraint, dependant) == OnMove.KEEP;
    }

    /// Whether the resource is one of `earlier`, or is ordered after one of them, even indirectly.
    private boolean startsAfter(Resource resource, List<Resource> earlier, Set<Resource> seen) {
        if (earlier.contains(resource)) return true;
        if (!seen.add(resource)) return false;
        var firsts =
                resource.lineage().stream()
                        .flatMap(it -> byThen.getOrDefault(it, List.of()).stream())
                        .map(it -> it.first().resource());
        return Stream.concat(firsts, earlierMembers(resource).stream())
                .anyMatch(it -> startsAfter(it, earlier, seen));
    }

    /// Returns the members that start before the resource in its group, if that group is ordered.
    private static List<Primitive> earlierMembers(Resource resource) {
        return resource.parent().orElse(null) instanceof Group group && group.isOrdered()
                ? group.members().subList(0, group.children().indexOf(resource))
                : List.of();
    }

    private static boolean promotes(Event event) {
        return event.task().equals(Task.PROMOTE);
    }
}
