package io.systole.scheduler.order.dependency;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.OrderFlags;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.constraint.Ordering;
import io.systole.scheduler.facts.constraint.Ordering.Event;
import io.systole.scheduler.facts.constraint.Ordering.Force;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.decision.InstanceHandover;
import io.systole.scheduler.placement.need.ServingInstances;
import java.util.ArrayList;
import java.util.Comparator;

/// Translates ordering constraints under the `continuity` policy, where a running resource depends only on the instances that
/// it uses.
///
/// Example: `web` is ordered after the clone `disk`. Until `web` has left its node, it uses the `disk` instance on that node.
/// Before `web` arrives on its target, it needs the instance on the target. Instances on other nodes don't matter.
///
/// If the node of `web` has no instance, or if the constraint needs only a minimum of instances, `web` depends on the instances
/// that stay up. If too few stay up, `web` depends on the whole clone, as under `pacemaker`. If `web` is a group, these
/// rules apply to each of its members.
///
/// A resource that doesn't run yet waits for the whole dependency, because that interrupts nothing. The rules are in
/// [ArrivalOrders], [DepartureOrders], [MinimumOrders] and, for bundles, [UsedReplicas].
final class DependencyOrders {
    private final EventOrders orders;
    private final KeptDuringMove keptDuringMove;
    private final UsedReplicas replicas;
    private final MinimumOrders minima;
    private final ArrivalOrders arrivals;
    private final DepartureOrders departures;

    private DependencyOrders(Planning planning) {
        var situation = planning.situation();
        var assignment = planning.assignment();
        var serving = new ServingInstances(situation, assignment);
        var handover = new InstanceHandover(situation, assignment);
        var rollingRestart =
                new RollingRestart(
                        planning.draft(),
                        situation,
                        assignment,
                        serving,
                        handover,
                        planning.drift());
        orders = new EventOrders(planning.draft(), situation);
        keptDuringMove = new KeptDuringMove(situation, planning.constraints(), assignment);
        replicas = new UsedReplicas(situation, assignment);
        minima =
                new MinimumOrders(
                        orders,
                        situation,
                        assignment,
                        serving,
                        keptDuringMove,
                        rollingRestart,
                        planning.constraints().orderings());
        arrivals = new ArrivalOrders(orders, situation, assignment, serving);
        departures = new DepartureOrders(orders, situation, assignment, serving, handover, minima);
    }

    static void add(Planning planning) {
        var rules = new DependencyOrders(planning);
        var weakLast = new ArrayList<>(planning.constraints().orderings());
        weakLast.sort(Comparator.comparing(it -> it.force().isWeak()));
        for (Ordering ordering : weakLast) {
            switch (ordering) {
                case Ordering.Pair pair -> rules.add(pair);
                case Ordering.AtLeast atLeast -> rules.minima.add(atLeast);
            }
        }
    }

    /// Passes the ordering to the rule that applies. An [Event] is one end of it, such as the start of `web`. If both
    /// events bring resources up, `then` is the dependant. If both take resources down, `first` is the dependant. Any
    /// other ordering keeps its usual meaning.
    private void add(Ordering.Pair pair) {
        Event first = pair.first();
        Event then = pair.then();
        // With `on-move=keep` the ordering only sets a sequence while the dependency moves.
        var weakened = keptDuringMove.flags(pair);
        if (weakened.isPresent()) {
            orders.add(first, then, weakened.get());
        } else if (isBundled(first.resource()) || isBundled(then.resource())) {
            addForBundle(pair);
        } else if (pair.force() == Force.LEAVE_BEFORE_COME) {
            // Two resources that must not share a node: each part of one leaves before a part of
            // the other starts there.
            for (Event leaving : first.parts())
                for (Event coming : then.parts())
                    orders.add(leaving, coming, ConstraintOrders.flags(pair.force(), first.task()));
        } else if (first.comesUp() && then.comesUp()) {
            // `dependants` splits the event of a running group or clone into one per primitive.
            for (Event dependant : orders.dependants(then)) arrivals.add(pair, first, dependant);
        } else if (first.goesDown() && then.goesDown() && pair.force() != Force.MANDATORY) {
            // "Start disk, then web" implies the inverse "stop web, then disk", which arrives here
            // as `MANDATORY_INVERSE`. An ordering of stops that is `MANDATORY` was configured as
            // such, so it goes to the last branch instead.
            for (Event dependant : orders.dependants(first)) departures.add(pair, dependant, then);
        } else {
            orders.add(first, then, ConstraintOrders.flags(pair.force(), first.task()));
        }
    }

    /// Adds an ordering that involves a bundle. A running dependant outside the bundle is ordered only against the replica
    /// that it relies on. Without such a replica, it is ordered against the whole bundle.
    private void addForBundle(Ordering.Pair pair) {
        Event first = pair.first();
        Event then = pair.then();
        OrderFlags flags = ConstraintOrders.flags(pair.force(), first.task());
        // An order after a bundle with notifications would wait only for the beginning of its task.
        if (first.resource() instanceof Bundle && first.resource().options().notifies())
            orders.awaitEnd(first, then);
        if (first.comesUp() && then.comesUp() && !isBundled(then.resource())) {
            for (Event dependant : orders.dependants(then)) {
                var reliedOn = replicas.reliedOn(first, dependant);
                if (reliedOn.isEmpty()) orders.add(first, dependant, flags);
                for (Event event : reliedOn) orders.add(event, dependant, flags);
            }
        } else if (first.goesDown() && then.goesDown() && !isBundled(first.resource())) {
            for (Event dependant : orders.dependants(first)) {
                var reliedOn = replicas.reliedOn(then, dependant);
                if (reliedOn.isEmpty()) {
                    orders.add(dependant, then, flags);
                    continue;
                }
                for (Event event : reliedOn) orders.add(dependant, event, flags);
                // The replicas on the node that a migrating dependant leaves stop after it has
                // left.
                for (Primitive part : replicas.leftBy(then, dependant))
                    orders.add(
                            dependant,
                            new Event(part, Task.STOP),
                            OrderFlag.PLAIN,
                            OrderFlag.LEAVES_FIRST);
            }
        } else {
            orders.add(first, then, flags);
        }
    }

    private static boolean isBundled(Resource resource) {
        return resource.topIncludingBundle() instanceof Bundle;
    }
}
