package io.systole.scheduler.order.dependency;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.OrderFlags;
import io.systole.scheduler.facts.constraint.Ordering;
import io.systole.scheduler.facts.constraint.Ordering.Event;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.NodeCondition;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.need.ServingInstances;
import java.util.List;

/// Makes the start or incoming migration of a dependant wait only for the instances that it will use, instead of its whole
/// dependency. This is one of the rules of [DependencyOrders]. Example: `web` depends on the clone `disk`, and migrates to xen2.
/// In the code, `disk` is the `supplier`, each of its instances a `server`, and `web` the `user`.
///
/// ```
/// disk start on xen2 ─┬─> web arrives            disk start on xen2 ─> web arrives
/// disk start on xen3 ─┘                    =>    disk start on xen3
/// ```
///
/// An order with `PLAIN` and `YIELDS` only puts two actions in sequence, and is dropped if it would close a cycle. `GATE`
/// is among the flags of a mandatory ordering: if the supplier can't start, the dependant can't either.
record ArrivalOrders(
        EventOrders orders, Situation situation, Assignment assignment, ServingInstances serving) {
    /// Adds the orders for one dependant. A dependant that does not run yet waits for the whole supplier, because that
    /// interrupts nothing. A running dependant waits only for the instances on its target.
    void add(Ordering.Pair pair, Event supplier, Event dependant) {
        awaitUsedInstances(pair, supplier, dependant);
        // This comes last, because its weak orders would hide stronger ones between the same
        // actions.
        awaitIncompleteInstance(supplier, dependant);
    }

    private void awaitUsedInstances(Ordering.Pair pair, Event supplier, Event dependant) {
        OrderFlags flags =
                EventOrders.withYield(ConstraintOrders.flags(pair.force(), supplier.task()), pair);
        if (!(dependant.resource() instanceof Primitive user) || !situation.of(user).isActive()) {
            orders.add(supplier, dependant, flags);
            if (supplier.resource() instanceof Clone
                    && !(dependant.resource().top() instanceof Clone))
                for (Primitive part : dependant.resource().primitives())
                    if (assignment.node(part).isPresent()) awaitLeavingInstances(supplier, part);
            // A group can count as started although a member has no node. So the dependant also
            // waits for each such member.
            if (supplier.resource() instanceof Group group && flags.has(OrderFlag.GATE))
                for (Primitive member : group.members())
                    if (assignment.node(member).isEmpty())
                        orders.add(new Event(member, supplier.task()), dependant, flags);
            return;
        }
        switch (serving.servedBy(supplier, user)) {
            // The dependant gets no node, so it has no arrival to order.
            case NOTHING -> {}
            // The dependant uses instances on other nodes, which stay up.
            case OTHER_NODES -> awaitLeavingInstances(supplier, user);
            // Too few instances stay up, so the dependant waits for the whole supplier.
            case ALL -> orders.add(supplier, dependant, flags);
            case SAME_NODE -> awaitInstancesOnTarget(supplier, dependant, user, flags);
        }
    }

    private void awaitInstancesOnTarget(
            Event supplier, Event dependant, Primitive user, OrderFlags flags) {
        Node to = assignment.node(user).orElseThrow();
        for (Primitive server : serving.afterTransition(supplier.resource(), supplier.task(), to)) {
            var comesUp = new Event(server, supplier.task());
            // A migration is no start, so it needs nothing of a start-only ordering.
            boolean outlivesServer =
                    flags.has(OrderFlag.ONE_WAY)
                            && canKeepRunning(user)
                            && migrates(user, to)
                            && assignment.node(server).isEmpty();
            boolean dispensable = outlivesServer || isDispensable(supplier, server, user, to);
            orders.add(
                    comesUp,
                    dependant,
                    dispensable ? OrderFlags.of(OrderFlag.PLAIN, OrderFlag.YIELDS) : flags);
            // The optional order above lets the dependant keep running without the server, but
            // would also let it start without. ONE_WAY forbids that start if the ordering is
            // mandatory, the supplier is no clone, and the dependant does not migrate.
            if (dispensable
                    && flags.has(OrderFlag.GATE)
                    && !(supplier.resource() instanceof Clone)
                    && (!migrates(user, to) || hasFailedPart(supplier.resource())))
                orders.add(comesUp, dependant, OrderFlag.ONE_WAY);
            // If the instance migrates to the target, too, it must have arrived before the
            // dependant's migration begins.
            if (arrivesFromElsewhere(supplier, server, user))
                orders.add(
                        new Event(server, Task.MIGRATE_FROM),
                        new Event(user, Task.MIGRATE_TO),
                        OrderFlag.PLAIN);
        }
    }

    /// Whether a member has failed or is lost, so that the dependant is restarted instead of being migrated.
    private boolean hasFailedPart(Resource supplier) {
        return supplier.primitives().stream()
                .anyMatch(it -> situation.of(it).isActive() && !situation.isServing(it));
    }

    private boolean migrates(Primitive user, Node to) {
        var activity = situation.of(user);
        return activity.canMigrateTo(to) && !activity.active().equals(List.of(to));
    }

    /// Makes the dependant wait for the members of a cloned group on its node, if only some members can start. The clone's own
    /// start does not wait for such an instance.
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

    /// Delays the dependant's arrival until the instances that leave its target have gone. Otherwise the dependant would begin to
    /// use these instances.
    private void awaitLeavingInstances(Event supplier, Primitive user) {
        Node to = assignment.node(user).orElseThrow();
        if (situation.isActiveOn(user, to)) return;
        for (Primitive server : serving.now(supplier.resource(), supplier.task(), List.of(to)))
            for (Task arrival : List.of(Task.MIGRATE_TO, Task.START))
                orders.add(
                        new Event(server, supplier.task().inverse().orElseThrow()),
                        new Event(user, arrival),
                        OrderFlag.PLAIN,
                        OrderFlag.YIELDS);
    }

    /// Whether the dependant may keep running regardless of this instance, so that the order between the two is only
    /// optional. The dependant must be healthy and, if the supplier is a clone, stay on its node. There are three cases:
    ///
    /// - The dependant is a VM that already runs without the instance. If the instance boots, [RestartsAfterBoot] restarts
    ///   the VM.
    /// - The instance is up and unmanaged, so it keeps running even if its own dependencies stop.
    /// - The instance starts, or is blocked or unmanaged, on the dependant's node, while another instance of the clone stays up.
    private boolean isDispensable(Event supplier, Primitive server, Primitive user, Node to) {
        if (!canKeepRunning(user)) return false;
        boolean ofClone = supplier.resource() instanceof Clone;
        if (ofClone && !situation.isActiveOn(user, to)) return false;
        boolean isVmWithoutServer = user.isMigratable() && !serving.isUp(server, supplier.task());
        if (isVmWithoutServer) return true;
        if (!situation.of(server).managed()
                && serving.isUp(server, supplier.task())
                && canKeepRunning(server)) return true;
        return ofClone
                && (!situation.isActiveOn(server, to)
                        || situation.of(server).blocked()
                        || !situation.of(server).managed())
                && serving.staysUp(supplier.resource(), supplier.task());
    }

    /// Whether the resource has not failed, and runs on a node that is healthy or is being evacuated.
    private boolean canKeepRunning(Primitive user) {
        var activity = situation.of(user);
        return !activity.failed()
                && activity.active().stream()
                        .map(assignment::of)
                        .anyMatch(NodeCondition::isReachable);
    }

    /// Whether a clone instance moves to the dependant's target from a node other than the dependant's.
    private boolean arrivesFromElsewhere(Event supplier, Primitive server, Primitive user) {
        return supplier.resource() instanceof Clone
                && isUpElsewhere(server, user)
                && !situation.isActiveOn(user, assignment.node(server).orElseThrow());
    }

    private boolean isUpElsewhere(Primitive server, Primitive user) {
        return situation.of(server).isActive() && !situation.shareNode(server, user);
    }
}
