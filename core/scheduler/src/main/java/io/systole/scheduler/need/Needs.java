package io.systole.scheduler.need;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.constraint.Colocation;
import io.systole.scheduler.constraint.Constraints;
import io.systole.scheduler.constraint.OnMove;
import io.systole.scheduler.constraint.Ordering;
import io.systole.scheduler.constraint.Ordering.Event;
import io.systole.scheduler.inventory.Clone;
import io.systole.scheduler.inventory.Group;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the resources that a resource needs in order to keep running, from mandatory symmetric orderings, mandatory colocations,
/// and its place in a group. `on-move=keep` removes a need, unless it is a colocation with a clone.
public final class Needs {
    private final Constraints constraints;
    private final Map<Resource, List<Ordering.Pair>> byThen = new HashMap<>();
    private final List<Ordering.AtLeast> minima = new ArrayList<>();
    private final Map<Primitive, List<Need>> known = new HashMap<>();

    public Needs(Constraints constraints) {
        this.constraints = constraints;
        for (Ordering ordering : constraints.orderings())
            if (ordering instanceof Ordering.Pair pair
                    && pair.first().comesUp()
                    && pair.then().comesUp())
                byThen.computeIfAbsent(pair.then().resource(), _ -> new ArrayList<>()).add(pair);
            else if (ordering instanceof Ordering.AtLeast some
                    && some.force() == Ordering.Force.MANDATORY
                    && some.firsts().stream().allMatch(Event::comesUp)) minima.add(some);
    }

    /// Returns the orderings by which the resource needs a minimum number of several others, on any nodes.
    public List<Ordering.AtLeast> minimumOrderingsOf(Primitive user) {
        var parts = user.lineage();
        return minima.stream()
                .filter(order ->
                        order.thens().stream()
                                .anyMatch(then ->
                                        then.task().equals(Task.START)
                                                && parts.contains(then.resource())
                                                && !canDoWithout(
                                                        order.constraintId(), then.resource())))
                .toList();
    }

    public List<Need> of(Primitive user) {
        return known.computeIfAbsent(user, this::find);
    }

    private List<Need> find(Primitive user) {
        var needs = new LinkedHashSet<Need>();
        for (Resource part : user.lineage()) {
            for (var order : byThen.getOrDefault(part, List.of()))
                if (order.force() == Ordering.Force.MANDATORY
                        && !canDoWithout(order.constraintId(), part))
                    needs.add(
                            new Need(
                                    order.first().resource(),
                                    Need.Kind.ORDERING,
                                    order.constraintId(),
                                    promotes(order.first()),
                                    promotes(order.then())));
            for (Colocation rule : constraints.thisWith(part))
                if (isNeed(rule, user))
                    needs.add(
                            new Need(
                                    rule.primary(),
                                    Need.Kind.COLOCATION,
                                    rule.id(),
                                    rule.primaryRole() == Role.PROMOTED,
                                    rule.dependentRole() == Role.PROMOTED));
        }
        for (Primitive member : earlierMembers(user))
            needs.add(
                    new Need(
                            member,
                            Need.Kind.ORDERING,
                            user.parent().orElseThrow().baseId(),
                            false,
                            false));
        return List.copyOf(needs);
    }

    private boolean isNeed(Colocation rule, Primitive user) {
        return rule.explicit()
                && rule.score().isInfinity()
                && rule.attribute().equals("#uname")
                && rule.dependentRole() != Role.UNPROMOTED
                && rule.primaryRole() != Role.UNPROMOTED
                && user.lineage().contains(rule.dependent())
                && (rule.primary() instanceof Clone || !canDoWithout(rule))
                && !startsAfter(rule.primary(), user.lineage(), new HashSet<>());
    }

    private boolean canDoWithout(Colocation rule) {
        return canDoWithout(rule.id(), rule.dependent())
                || byThen.getOrDefault(rule.dependent(), List.of()).stream()
                        .anyMatch(order ->
                                order.first().resource() == rule.primary()
                                        && canDoWithout(order.constraintId(), rule.dependent()));
    }

    private boolean canDoWithout(String constraint, Resource user) {
        return constraints.onMove(constraint, user) == OnMove.KEEP;
    }

    /// Whether the resource is one of `earlier`, or is ordered after one, even indirectly. If so, `earlier` can't need it.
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

    private static List<Primitive> earlierMembers(Resource resource) {
        return resource.parent().orElse(null) instanceof Group group && group.isOrdered()
                ? group.members().subList(0, group.children().indexOf(resource))
                : List.of();
    }

    private static boolean promotes(Event event) {
        return event.task().equals(Task.PROMOTE);
    }
}
