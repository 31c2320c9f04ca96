package io.systole.scheduler.order.dependency;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.OrderFlags;
import io.systole.scheduler.facts.constraint.Ordering;
import io.systole.scheduler.facts.constraint.Ordering.Event;
import io.systole.scheduler.facts.constraint.Ordering.Force;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.InstanceHandover;
import io.systole.scheduler.placement.need.ServingInstances;
import io.systole.scheduler.placement.need.ServingInstances.ServedBy;
import java.util.Set;

/// Makes only the instances that a dependant uses wait with their stop until the dependant has stopped or migrated away. This is
/// one of the rules of [DependencyOrders]. Example: `web` runs on xen1, and depends on the clone `disk`. In the code, `disk` is
/// the `supplier`, each of its instances a `server`, and `web` the `user`.
///
/// ```
/// web leaves ─┬─> disk stop on xen1            web leaves ─> disk stop on xen1
///             └─> disk stop on xen3      =>                  disk stop on xen3
/// ```
///
/// @param serving finds the instances that a dependant uses
/// @param handover knows whether an instance can start on its new node before it stops on its old one
/// @param minima the orderings that need only a minimum number of instances, as with `clone-min`
record DepartureOrders(
        EventOrders orders,
        Situation situation,
        Assignment assignment,
        ServingInstances serving,
        InstanceHandover handover,
        MinimumOrders minima) {
    /// Adds the orders for one dependant. `pair` is the stop direction of an ordering, so the dependant's event comes
    /// first.
    void add(Ordering.Pair pair, Event dependant, Event supplier) {
        OrderFlags flags = ConstraintOrders.flags(pair.force(), dependant.task());
        // Only a running primitive uses particular instances. Any other dependant is ordered before
        // the whole supplier.
        if (!(dependant.resource() instanceof Primitive user) || !situation.of(user).isActive()) {
            orders.add(dependant, supplier, flags);
            return;
        }
        // Present if the pair is the stop direction of an ordering with a minimum.
        var minimum = minima.mirroredBy(pair);
        // With `on-move=keep` the dependant keeps running, so no instance has to wait for it.
        if (minimum.filter(it -> minima.isKept(it, user)).isPresent()) return;
        if (supplier.task().equals(Task.DEMOTE))
            precedeRecoveries(dependant, supplier.resource(), flags);
        // What the dependant will use after the transition: the instances on its own node, those on
        // other nodes, the whole supplier (`ALL`), or `NOTHING` because it will not run.
        ServedBy servedBy =
                minimum.map(it -> minima.servedBy(it, user))
                        .orElseGet(() -> serving.servedBy(supplier, user));
        var usedNow =
                serving.now(supplier.resource(), supplier.task(), situation.of(user).active());
        // A dependant that stays on a node which loses its instance, or a member of it, does not
        // survive that failure, even if another instance takes the place. The ordering must be
        // mandatory and have no minimum.
        if (servedBy != ServedBy.NOTHING
                && minimum.isEmpty()
                && pair.force() == Force.MANDATORY_INVERSE
                && supplier.resource() instanceof Clone
                && staysOnItsNode(user))
            for (Primitive server : usedNow)
                if (situation.of(server).failed()
                        && (servedBy != ServedBy.SAME_NODE
                                || !assignment.node(server).equals(assignment.node(user))))
                    restartAfter(new Event(server, supplier.task()), dependant);
        // No single instances can be picked out, so the whole supplier waits.
        if (servedBy == ServedBy.ALL || (servedBy == ServedBy.NOTHING && usedNow.isEmpty())) {
            orders.add(dependant, supplier, flags);
            // The stop of a clone that is blocked elsewhere would not pass that order on.
            for (Primitive server : usedNow)
                if (supplier.resource() instanceof Clone && situation.of(server).failed())
                    orders.add(
                            dependant,
                            new Event(server, supplier.task()),
                            OrderFlag.PLAIN,
                            OrderFlag.YIELDS);
            return;
        }
        var usedOnTarget =
                servedBy == ServedBy.NOTHING
                        ? Set.<Primitive>of()
                        : serving.afterTransition(
                                supplier.resource(),
                                supplier.task(),
                                assignment.node(user).orElseThrow());
        // A live migration needs an overlap: the supplier is up on source and target at once. With
        // an overlap, the instance only waits until the dependant has left (`LEAVES_FIRST`).
        // Without one the constraint's own flags apply too, and `PULLS_FIRST` then turns the
        // dependant's migration into a stop and a start.
        var flagsWithoutOverlap =
                flags.has(OrderFlag.PULLS_FIRST) ? flags.with(OrderFlag.LEAVES_FIRST) : flags;
        boolean targetStartsAfterStops = targetStartsAfterStops(supplier, usedOnTarget);
        for (Primitive server : usedNow) {
            // There is no overlap if the target's instance comes up only after this one has
            // stopped, for example because it is the same instance.
            boolean lacksOverlap =
                    targetStartsAfterStops
                            || usedOnTarget.stream()
                                    .anyMatch(it ->
                                            isSameInstance(it, server)
                                                    && !handover.startsBeforeStop(it));
            // Instances on other nodes stay up and serve the dependant, so this one need not wait.
            if (lacksOverlap && servedBy == ServedBy.OTHER_NODES) continue;
            // If the instance migrates away, too, it leaves only after the dependant has arrived.
            if (!lacksOverlap && supplier.resource() instanceof Clone)
                orders.add(
                        new Event(user, Task.MIGRATE_FROM),
                        new Event(server, Task.MIGRATE_TO),
                        OrderFlag.PLAIN);
            orders.add(
                    dependant,
                    new Event(server, supplier.task()),
                    lacksOverlap
                            ? flagsWithoutOverlap
                            : EventOrders.withYield(
                                    OrderFlags.of(OrderFlag.PLAIN, OrderFlag.LEAVES_FIRST), pair));
        }
    }

    /// Makes the stop of a failed instance require the dependant's start. The dependant therefore restarts, and then uses
    /// another instance.
    private void restartAfter(Event instanceStop, Event dependantStop) {
        orders.add(
                instanceStop,
                new Event(dependantStop.resource(), dependantStop.task().inverse().orElseThrow()),
                OrderFlag.PLAIN,
                OrderFlag.PULLS_THEN);
    }

    /// Whether the one primitive is the other, or is a member of the same instance of a cloned group.
    private static boolean isSameInstance(Primitive one, Primitive other) {
        return one == other
                || (one.top() instanceof Clone
                        && one.parent().orElseThrow() instanceof Group group
                        && group.includes(other));
    }

    private boolean staysOnItsNode(Primitive user) {
        return situation.isActiveOn(user, assignment.node(user).orElseThrow());
    }

    /// Orders the dependant's departure before the stops of failed instances. An instance whose probe has failed may really be
    /// promoted, although no demotion is planned for it. `YIELDS` drops the order if it would close a cycle, unless no other instance is
    /// promoted: the next promotion then follows the stop, so the dependant can't leave live.
    private void precedeRecoveries(Event dependant, Resource supplier, OrderFlags own) {
        var flags =
                own.has(OrderFlag.PULLS_FIRST)
                                && supplier.primitives().stream()
                                        .noneMatch(it -> serving.isUp(it, Task.DEMOTE))
                        ? own.with(OrderFlag.LEAVES_FIRST)
                        : OrderFlags.of(OrderFlag.PLAIN, OrderFlag.YIELDS);
        for (Primitive server :
                serving.now(supplier, Task.STOP, situation.of(dependant.resource()).active()))
            if (situation.of(server).failed() && !serving.isUp(server, Task.DEMOTE))
                orders.add(dependant, new Event(server, Task.STOP), flags);
    }

    /// Whether the clone's instances stop before others start, and an instance that the target needs has yet to start.
    private boolean targetStartsAfterStops(Event supplier, Set<Primitive> usedOnTarget) {
        if (!(supplier.resource() instanceof Clone clone) || handover.needsNoSequence(clone))
            return false;
        for (Primitive server : usedOnTarget)
            if (!serving.isUp(server, supplier.task())) return true;
        return false;
    }
}
