package io.systole.scheduler.ordering;

import io.systole.model.Task;
import io.systole.scheduler.constraint.Ordering;
import io.systole.scheduler.constraint.Ordering.Event;
import io.systole.scheduler.inventory.Clone;
import io.systole.scheduler.inventory.Group;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.need.ServingInstances;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.plan.OrderFlag;
import io.systole.scheduler.plan.OrderFlags;
import io.systole.scheduler.situation.Situation;
import java.util.Collections;
import java.util.List;

/// Orders the start or incoming migration of a dependant after only those instances of its dependency that it will use. This is
/// one of the rules of [DependencyOrders]. For `web`, which migrates to xen2:
///
/// ```
/// disk start on xen2 ─┬─> web arrives            disk start on xen2 ─> web arrives
/// disk start on xen3 ─┘                    =>    disk start on xen3
/// ```
record ArrivalOrders(
        EventOrders orders, Situation situation, Assignment assignment, ServingInstances serving) {
    void add(Ordering.Pair pair, Event supplier, Event dependant) {
        OrderFlags flags =
                EventOrders.withYield(ConstraintOrders.flags(pair.force(), supplier.task()), pair);
        if (!(dependant.resource() instanceof Primitive user) || !situation.of(user).isActive()) {
            orders.add(supplier, dependant, flags);
            awaitIncompleteInstance(supplier, dependant);
            // A group that is being stopped can count as started.
            if (supplier.resource() instanceof Group group && flags.has(OrderFlag.GATE))
                for (Primitive member : group.members())
                    if (assignment.node(member).isEmpty())
                        orders.add(new Event(member, supplier.task()), dependant, flags);
            return;
        }
        switch (serving.servedBy(supplier, user)) {
            case NOTHING -> {}
            case OTHER_NODES -> awaitLeavingInstances(supplier, user);
            case ALL -> orders.add(supplier, dependant, flags);
            case SAME_NODE -> {
                Node to = assignment.node(user).orElseThrow();
                for (Primitive server :
                        serving.afterTransition(supplier.resource(), supplier.task(), to)) {
                    boolean dispensable = isDispensable(supplier, server, user, to);
                    orders.add(
                            new Event(server, supplier.task()),
                            dependant,
                            dispensable ? OrderFlags.of(OrderFlag.PLAIN, OrderFlag.YIELDS) : flags);
                    // It may keep running without the dependency, but not start without it.
                    if (dispensable
                            && flags.has(OrderFlag.GATE)
                            && !(supplier.resource() instanceof Clone)
                            && !migrates(user, to))
                        orders.add(
                                new Event(server, supplier.task()), dependant, OrderFlag.ONE_WAY);
                    if (arrivesFromElsewhere(supplier, server, user))
                        orders.add(
                                new Event(server, Task.MIGRATE_FROM),
                                new Event(user, Task.MIGRATE_TO),
                                OrderFlag.PLAIN);
                }
            }
        }
    }

    private boolean migrates(Primitive user, Node to) {
        var activity = situation.of(user);
        return activity.migratable() && !activity.active().equals(List.of(to));
    }

    /// The start of a clone does not wait for an instance of which only some members can start.
    private void awaitIncompleteInstance(Event supplier, Event dependant) {
        if (!(supplier.resource() instanceof Clone clone)) return;
        var node = assignment.location(dependant.resource());
        for (Resource instance : clone.children()) {
            if (node.isEmpty()
                    || !(instance instanceof Group group)
                    || group.members().stream().allMatch(it -> assignment.node(it).isPresent()))
                continue;
            for (Primitive member : group.members())
                if (assignment.node(member).equals(node))
                    orders.add(
                            new Event(member, supplier.task()),
                            dependant,
                            OrderFlag.PLAIN,
                            OrderFlag.YIELDS);
        }
    }

    /// Makes the dependant wait until instances that are leaving its target have gone, so that it does not begin to use them.
    private void awaitLeavingInstances(Event supplier, Primitive user) {
        Node to = assignment.node(user).orElseThrow();
        if (situation.of(user).active().contains(to)) return;
        for (Primitive server : serving.now(supplier.resource(), supplier.task(), List.of(to)))
            for (Task arrival : List.of(Task.MIGRATE_TO, Task.START))
                orders.add(
                        new Event(server, supplier.task().inverse().orElseThrow()),
                        new Event(user, arrival),
                        OrderFlag.PLAIN,
                        OrderFlag.YIELDS);
    }

    /// Whether the dependant may keep running regardless of this instance. A VM that runs without its dependency keeps running
    /// while that stays down; [RestartsAfterBoot] restarts it when the dependency comes up. No resource is restarted because an
    /// instance starts on its node, or is blocked there, while other instances stay up.
    private boolean isDispensable(Event supplier, Primitive server, Primitive user, Node to) {
        if (!canKeepRunning(user)) return false;
        boolean ofClone = supplier.resource() instanceof Clone;
        if (ofClone && !situation.of(user).active().contains(to)) return false;
        if (user.isMigratable() && !serving.isUp(server, supplier.task())) return true;
        // An unmanaged resource keeps running, even if its own dependencies stop.
        if (!situation.of(server).managed()
                && serving.isUp(server, supplier.task())
                && canKeepRunning(server)) return true;
        return ofClone
                && (!situation.of(server).active().contains(to) || situation.of(server).blocked())
                && serving.staysUp(supplier.resource(), supplier.task());
    }

    private boolean canKeepRunning(Primitive user) {
        var activity = situation.of(user);
        return !activity.failed()
                && activity.active().stream()
                        .map(assignment::of)
                        .anyMatch(it -> it.isClean() || it.isBeingEvacuated());
    }

    /// Whether a clone instance moves to the dependant's target from a node other than the dependant's.
    private boolean arrivesFromElsewhere(Event supplier, Primitive server, Primitive user) {
        return supplier.resource() instanceof Clone
                && isUpElsewhere(server, user)
                && !situation.of(user).active().contains(assignment.node(server).orElseThrow());
    }

    private boolean isUpElsewhere(Primitive server, Primitive user) {
        return situation.of(server).isActive()
                && Collections.disjoint(situation.of(server).active(), situation.of(user).active());
    }
}
