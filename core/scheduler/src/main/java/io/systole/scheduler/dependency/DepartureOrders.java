package io.systole.scheduler.dependency;

import io.systole.model.Task;
import io.systole.scheduler.constraint.Ordering;
import io.systole.scheduler.constraint.Ordering.Event;
import io.systole.scheduler.constraint.Ordering.Force;
import io.systole.scheduler.inventory.Clone;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.need.ServingInstances;
import io.systole.scheduler.need.ServingInstances.ServedBy;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.placement.InstanceHandover;
import io.systole.scheduler.plan.OrderFlag;
import io.systole.scheduler.plan.OrderFlags;
import io.systole.scheduler.situation.Situation;
import java.util.Set;

/// Makes only the instances that a dependant uses wait with their stop until the dependant has stopped or migrated away. This is
/// one of the rules of [DependencyOrders]. Example: `web` runs on xen1, and depends on the clone `disk`. In the code, `disk` is
/// the `supplier`, each of its instances a `server`, and `web` the `user`.
///
/// ```
/// web leaves ─┬─> disk stop on xen1            web leaves ─> disk stop on xen1
///             └─> disk stop on xen3      =>                  disk stop on xen3
/// ```
record DepartureOrders(
        EventOrders orders,
        Situation situation,
        Assignment assignment,
        ServingInstances serving,
        InstanceHandover handover,
        MinimumOrders minima) {
    /// Adds the orders for one dependant. The dependant can't migrate live if it needs the same instance on its source and its
    /// target, and that instance can't run on both nodes at once.
    void add(Ordering.Pair pair, Event dependant, Event supplier) {
        OrderFlags flags = ConstraintOrders.flags(pair.force(), dependant.task());
        if (!(dependant.resource() instanceof Primitive user) || !situation.of(user).isActive()) {
            orders.add(dependant, supplier, flags);
            return;
        }
        var minimum = minima.mirroredBy(pair);
        if (minimum.filter(it -> minima.isKept(it, user)).isPresent()) return;
        if (supplier.task().equals(Task.DEMOTE)) precedeRecoveries(dependant, supplier.resource());
        ServedBy servedBy =
                minimum.map(it -> minima.servedBy(it, user))
                        .orElseGet(() -> serving.servedBy(supplier, user));
        var leaving =
                serving.now(supplier.resource(), supplier.task(), situation.of(user).active());
        if (servedBy == ServedBy.ALL || (servedBy == ServedBy.NOTHING && leaving.isEmpty())) {
            orders.add(dependant, supplier, flags);
            return;
        }
        var arriving =
                servedBy == ServedBy.NOTHING
                        ? Set.<Primitive>of()
                        : serving.afterTransition(
                                supplier.resource(),
                                supplier.task(),
                                assignment.node(user).orElseThrow());
        var bothEnds =
                flags.has(OrderFlag.PULLS_FIRST) ? flags.with(OrderFlag.LEAVES_FIRST) : flags;
        boolean startsAfterOthers = startsAfterOthers(supplier, arriving);
        for (Primitive server : leaving) {
            // A failed instance can't be kept running. So a dependant that stays on its node
            // restarts, and then uses another instance.
            boolean restarts =
                    servedBy == ServedBy.OTHER_NODES
                            && minimum.isEmpty()
                            && pair.force() == Force.MANDATORY_INVERSE
                            && situation.of(server).failed()
                            && situation
                                    .of(user)
                                    .active()
                                    .contains(assignment.node(user).orElseThrow());
            if (restarts)
                orders.add(
                        new Event(server, supplier.task()),
                        new Event(user, dependant.task().inverse().orElseThrow()),
                        OrderFlag.PLAIN,
                        OrderFlag.PULLS_THEN);
            boolean servesOnTarget =
                    startsAfterOthers
                            || (arriving.contains(server) && !handover.startsBeforeStop(server));
            if (servesOnTarget && servedBy == ServedBy.OTHER_NODES) continue;
            if (!servesOnTarget && supplier.resource() instanceof Clone)
                orders.add(
                        new Event(user, Task.MIGRATE_FROM),
                        new Event(server, Task.MIGRATE_TO),
                        OrderFlag.PLAIN);
            orders.add(
                    dependant,
                    new Event(server, supplier.task()),
                    servesOnTarget
                            ? bothEnds
                            : EventOrders.withYield(
                                    OrderFlags.of(OrderFlag.PLAIN, OrderFlag.LEAVES_FIRST), pair));
        }
    }

    /// Orders the dependant's departure before the stops of failed instances. An instance whose probe has failed may really be
    /// promoted, although no demotion is planned for it.
    private void precedeRecoveries(Event dependant, Resource supplier) {
        for (Primitive server :
                serving.now(supplier, Task.STOP, situation.of(dependant.resource()).active()))
            if (situation.of(server).failed() && !serving.isUp(server, Task.DEMOTE))
                orders.add(
                        dependant, new Event(server, Task.STOP), OrderFlag.PLAIN, OrderFlag.YIELDS);
    }

    /// Whether an instance on the target can start only after others have stopped.
    private boolean startsAfterOthers(Event supplier, Set<Primitive> arriving) {
        if (!(supplier.resource() instanceof Clone clone) || handover.needsNoSequence(clone))
            return false;
        for (Primitive server : arriving) if (!serving.isUp(server, supplier.task())) return true;
        return false;
    }
}
