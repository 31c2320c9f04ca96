package io.systole.scheduler.order.dependency;

import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.facts.constraint.Ordering;
import io.systole.scheduler.facts.constraint.Ordering.Event;
import io.systole.scheduler.facts.constraint.Ordering.Force;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.need.ServingInstances;
import io.systole.scheduler.placement.need.ServingInstances.ServedBy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Adds the orders for a dependant that needs only a minimum of instances (`clone-min`, `require-all=false`). This is one of the
/// rules of [DependencyOrders]. An [Event] is a task of a resource, such as its start. The `firsts` of an ordering are the
/// events of the instances (`server`), and its `thens` are those of the dependants (`user`).
///
/// Example: a running `web` needs one instance of `disk`, and the instance on xen3 stays up. By the constraint (left),
/// web would wait for any one new instance. With these orders (right), it waits only for the instance on its target.
///
/// ```
/// disk start on xen2 ─┬─> any one ─> web arrives on xen2            disk start on xen2 ─> web arrives on xen2
/// disk start on xen4 ─┘                                       =>    disk start on xen4
/// ```
final class MinimumOrders {
    private final EventOrders orders;
    private final Situation situation;
    private final Assignment assignment;
    private final ServingInstances serving;
    private final KeptDuringMove keptDuringMove;
    private final RollingRestart rollingRestart;
    private final Map<String, List<Ordering.AtLeast>> byConstraint = new HashMap<>();

    MinimumOrders(
            EventOrders orders,
            Situation situation,
            Assignment assignment,
            ServingInstances serving,
            KeptDuringMove keptDuringMove,
            RollingRestart rollingRestart,
            List<Ordering> orderings) {
        this.orders = orders;
        this.situation = situation;
        this.assignment = assignment;
        this.serving = serving;
        this.keptDuringMove = keptDuringMove;
        this.rollingRestart = rollingRestart;
        for (Ordering ordering : orderings)
            if (ordering instanceof Ordering.AtLeast atLeast)
                byConstraint
                        .computeIfAbsent(atLeast.constraintId(), _ -> new ArrayList<>())
                        .add(atLeast);
    }

    /// Adds the orders of one constraint. If enough instances stay up, a running dependant waits only for an instance that starts
    /// on its target. If the ordering is optional, a running dependant keeps running even without the minimum.
    void add(Ordering.AtLeast ordering) {
        // These dependants wait for the gate: a pseudo-action that needs the minimum of instances.
        var behindGate = new ArrayList<Event>();
        // These dependants have `on-move=keep`, and get only optional orders.
        var kept = new ArrayList<Event>();
        boolean needsRollingRestart = false;
        for (Event then : ordering.thens()) {
            for (Event dependant : orders.dependants(then)) {
                // A running dependant needs no new instance if the ordering is optional, if the
                // minimum is up all the time, or if the dependant gets no node.
                boolean reliesOnRunningInstances =
                        dependant.resource() instanceof Primitive user
                                && situation.of(user).isActive()
                                && (ordering.force() != Force.MANDATORY
                                        || servedBy(ordering, user) != ServedBy.ALL);
                if (reliesOnRunningInstances) awaitInstanceOnTarget(ordering, dependant);
                else if (keptDuringMove.isKept(ordering, dependant.resource())) kept.add(dependant);
                else behindGate.add(dependant);
                if (!reliesOnRunningInstances || rollingRestart.isNeedless(ordering)) continue;
                // Too few instances stay up, so those that move are restarted in turn, if that
                // keeps the minimum up.
                needsRollingRestart = true;
                // A dependant that is restarted anyway then needs the gate for its start, too.
                if (ordering.force() == Force.MANDATORY
                        && restartsAnyway((Primitive) dependant.resource()))
                    behindGate.add(dependant);
            }
        }
        if (needsRollingRestart) rollingRestart.add(ordering);
        if (!behindGate.isEmpty())
            ConstraintOrders.addGate(
                    orders.draft(),
                    ordering,
                    ordering.firsts().stream().map(this::unplacedMemberOrSelf).toList(),
                    behindGate);
        // The dependants wait until each `first` is complete, not only until it has begun.
        for (Event dependant : behindGate)
            for (Event first : ordering.firsts()) orders.awaitEnd(first, dependant);
        if (ordering.force() == Force.MANDATORY && isOutageUnavoidable(ordering))
            behindGate.forEach(dependant -> restartWithFirsts(ordering, dependant));
        for (Event dependant : kept)
            for (Event first : ordering.firsts()) orders.add(first, dependant, OrderFlag.PLAIN);
    }

    /// Whether the minimum is lost, or would be by any restart, because no further `first` gets a node. Otherwise
    /// `NeededResources` holds the healthy ones until the others are up.
    private boolean isOutageUnavoidable(Ordering.AtLeast ordering) {
        int healthy = 0;
        int placed = 0;
        for (Event first : ordering.firsts()) {
            List<Primitive> parts = first.resource().primitives();
            if (parts.stream()
                    .allMatch(it -> serving.isUp(it, first.task()) && situation.isServing(it)))
                healthy++;
            if (parts.stream().allMatch(it -> assignment.node(it).isPresent())) placed++;
        }
        return healthy < ordering.minimum() || placed <= ordering.minimum();
    }

    /// Restarts a running dependant if one of the running `firsts` restarts, as after a single dependency. The gate passes no
    /// restart on. The boot of a `first` that is down is left to `RestartsAfterBoot`. The instances of a clone keep running, as under
    /// Pacemaker: each stop could fail, and cost its host.
    private void restartWithFirsts(Ordering.AtLeast ordering, Event dependant) {
        if (!situation.of(dependant.resource()).isActive()
                || dependant.resource().top() instanceof Clone) return;
        for (Event first : ordering.firsts())
            for (Event part : first.parts())
                if (situation.of(part.resource()).isActive()
                        && assignment.isManaged(part.resource())
                        && assignment.location(part.resource()).isPresent())
                    orders.add(part, dependant, OrderFlag.PLAIN, OrderFlag.PULLS_THEN);
    }

    /// Whether the resource has failed, is lost or redefined, or changes its node and can't migrate live.
    private boolean restartsAnyway(Primitive user) {
        if (!situation.isServing(user) || rollingRestart.isRedefined(user)) return true;
        var activity = situation.of(user);
        return assignment.isOn(
                user, it -> !activity.active().contains(it) && !activity.canMigrateTo(it));
    }

    /// Returns the event to wait for. For a group with a member that has no node, that is this member's event, because the group
    /// can count as started without the member.
    private Event unplacedMemberOrSelf(Event first) {
        if (!(first.resource() instanceof Group) || !first.comesUp()) return first;
        return first.parts().stream()
                .filter(it -> assignment.location(it.resource()).isEmpty())
                .findFirst()
                .orElse(first);
    }

    /// Makes a dependant that changes its node wait for the clone instances that come up on, or move to, its target.
    private void awaitInstanceOnTarget(Ordering.AtLeast ordering, Event dependant) {
        Primitive user = (Primitive) dependant.resource();
        var to = assignment.node(user);
        if (to.isEmpty() || situation.isActiveOn(user, to.get())) return;
        for (Event first : ordering.firsts()) {
            if (!(first.resource().parent().orElse(null) instanceof Clone)) continue;
            for (Primitive server : first.resource().primitives()) {
                if (!assignment.node(server).equals(to)) continue;
                var start = new Event(server, first.task());
                // An instance that is up elsewhere moves here. That order is dropped if it
                // closes a cycle, which `YIELDS` allows.
                if (!serving.isUp(server, first.task()))
                    orders.add(start, dependant, OrderFlag.PLAIN);
                else if (!situation.isActiveOn(server, to.get()))
                    orders.add(start, dependant, OrderFlag.PLAIN, OrderFlag.YIELDS);
            }
        }
    }

    /// Returns what the dependant uses during the transition: instances on any node if the minimum stays up all the time,
    /// otherwise all instances.
    ServedBy servedBy(Ordering.AtLeast ordering, Primitive user) {
        if (assignment.node(user).isEmpty()) return ServedBy.NOTHING;
        return rollingRestart.isNeedless(ordering) || rollingRestart.meetsMinimum(ordering)
                ? ServedBy.OTHER_NODES
                : ServedBy.ALL;
    }

    /// Whether `on-move=keep` lets the dependant keep running.
    boolean isKept(Ordering.AtLeast ordering, Primitive user) {
        return keptDuringMove.isKept(ordering, user);
    }

    /// If `inverse` is the stop direction of a symmetric ordering with a minimum, returns that ordering.
    Optional<Ordering.AtLeast> mirroredBy(Ordering.Pair inverse) {
        return byConstraint.getOrDefault(inverse.constraintId(), List.of()).stream()
                .filter(it ->
                        mentions(it.thens(), inverse.first().resource())
                                && mentions(it.firsts(), inverse.then().resource()))
                .findFirst();
    }

    private static boolean mentions(List<Event> events, Resource resource) {
        return events.stream().map(Event::resource).anyMatch(resource::includes);
    }
}
