package io.systole.scheduler.order.ordering;

import static io.systole.model.Task.DEMOTE;
import static io.systole.model.Task.MIGRATE_FROM;
import static io.systole.model.Task.MIGRATE_TO;
import static io.systole.model.Task.PROMOTE;
import static io.systole.model.Task.START;
import static io.systole.model.Task.STOP;

import io.systole.model.Behavior;
import io.systole.model.TaskName;
import io.systole.scheduler.actions.plan.ActionOrder;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.OrderFlags;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import java.util.ArrayList;
import java.util.List;

/// Derives orders for `migrate_to` and `migrate_from` from the orders between starts and stops, for resources that may
/// migrate live instead. The derived orders only set a sequence: they make no action required or unrunnable.
///
/// `first` and `then` are the resources of an order's earlier and later action. If `web` depends on `db`, there are two
/// orders:
///
/// - Between the starts, `first` is `db`. If both migrate, `db` arrives before `web` leaves (but see [#waitsForArrival]).
/// If only `web` migrates, it leaves after `db` has started.
/// - Between the stops, `first` is `web`. If `web` has to stop and `db` migrates, `db` leaves after `web` has stopped.
record MigrationOrderTranslator(Situation situation) {
    /// Returns the orders, each followed by those derived from it.
    List<ActionOrder> expand(List<ActionOrder> orders) {
        var expanded = new ArrayList<ActionOrder>(orders.size() + orders.size() / 4);
        for (ActionOrder order : orders) {
            expanded.add(order);
            addDerivedOrders(order, expanded);
        }
        return expanded;
    }

    private void addDerivedOrders(ActionOrder order, List<ActionOrder> expanded) {
        var first = order.first().resource();
        var then = order.then().resource();
        if (first.isEmpty() || then.isEmpty()) return;
        int firstDerived = expanded.size();
        addForMigrationOfThen(order, first.get(), then.get(), expanded);
        // If the order may be dropped to break a cycle, so may the orders derived from it.
        if (order.flags().has(OrderFlag.YIELDS))
            expanded.subList(firstDerived, expanded.size())
                    .replaceAll(derived -> derived.with(OrderFlag.YIELDS));
    }

    /// Adds the orders that `order` implies if `then` migrates. `migrate_to` takes the place of both its start and its
    /// stop. If the migration is half done, only `migrate_from` is left, so that waits for a stop or demotion, too.
    private void addForMigrationOfThen(
            ActionOrder order, Resource first, Resource then, List<ActionOrder> expanded) {
        if (!canMigrate(then)
                || first == then
                || first.isAncestorOf(then)
                || then.isAncestorOf(first)) return;
        boolean firstMigrates = canMigrate(first);
        TaskName firstTask = order.first().task();
        TaskName thenTask = order.then().task();
        var plain = OrderFlags.of(OrderFlag.PLAIN);
        // If `first` migrates as well, its start and stop are only pseudo-actions, and
        // `FIRST_NOT_MIGRATING` switches the order off.
        var unlessMigrating = firstMigrates ? plain.with(OrderFlag.FIRST_NOT_MIGRATING) : plain;
        if (firstTask.equals(START) && thenTask.equals(START)) {
            // `first` is the dependency, and the dependant migrates.
            if (firstMigrates && waitsForArrival(order, then))
                expanded.add(order(first, MIGRATE_FROM, then, MIGRATE_TO, plain));
            expanded.add(order(first, START, then, MIGRATE_TO, unlessMigrating));
        } else if (firstTask.equals(STOP) && thenTask.equals(STOP)) {
            // `first` is the dependant, and its dependency migrates.
            var flags = unlessMigrating.with(sameNodeRestriction());
            expanded.add(order(first, STOP, then, MIGRATE_TO, flags));
            if (isHalfDone(then)) {
                expanded.add(order(first, STOP, then, MIGRATE_FROM, flags));
            }
        } else if (firstTask.equals(PROMOTE) && thenTask.equals(START)) {
            expanded.add(order(first, PROMOTE, then, MIGRATE_TO, plain));
        } else if (firstTask.equals(DEMOTE) && thenTask.equals(STOP)) {
            expanded.add(order(first, DEMOTE, then, MIGRATE_TO, plain));
            if (isHalfDone(then)) expanded.add(order(first, DEMOTE, then, MIGRATE_FROM, plain));
        }
    }

    /// Whether a dependant's migration waits until its dependency has arrived. Under `pacemaker` it always waits. Under
    /// `continuity` it doesn't, because the dependency stays up while it migrates. The exceptions are group members,
    /// `kind=Serialize`, and the connection to a guest node, which follows the guest.
    private boolean waitsForArrival(ActionOrder order, Resource then) {
        return !situation.follows(Behavior.MIGRATE_IN_PARALLEL)
                || order.flags().has(OrderFlag.SERIAL)
                || isInGroup(then)
                || isConnection(then);
    }

    /// Returns the flag that limits an order between stops to actions on one node, or no flag. Under `pacemaker` a
    /// dependant that has to stop does so before its dependency migrates, on any node. Under `continuity` only a dependant
    /// on the same node has to, because it may use the dependency there.
    private OrderFlags sameNodeRestriction() {
        return situation.follows(Behavior.MIGRATE_IN_PARALLEL)
                ? OrderFlags.of(OrderFlag.SAME_NODE)
                : OrderFlags.NONE;
    }

    private static boolean isInGroup(Resource resource) {
        return resource.parent().orElse(null) instanceof Group;
    }

    private static boolean isConnection(Resource resource) {
        return resource instanceof Primitive primitive && primitive.isConnection();
    }

    private static ActionOrder order(
            Resource first,
            TaskName firstTask,
            Resource then,
            TaskName thenTask,
            OrderFlags flags) {
        return new ActionOrder(
                ActionOrder.side(first, firstTask), ActionOrder.side(then, thenTask), flags);
    }

    private boolean canMigrate(Resource resource) {
        return resource instanceof Primitive primitive
                ? primitive.isMigratable() && situation.of(primitive).migratable()
                : resource.metaIsTrue("allow-migrate");
    }

    private boolean isHalfDone(Resource resource) {
        return situation.of(resource).halfDone().isPresent();
    }
}
