package io.systole.scheduler.actions.operation;

import static io.systole.model.Task.DEMOTE;
import static io.systole.model.Task.DEMOTED;
import static io.systole.model.Task.PROMOTE;
import static io.systole.model.Task.PROMOTED;
import static io.systole.model.Task.RUNNING;
import static io.systole.model.Task.START;
import static io.systole.model.Task.STOP;
import static io.systole.model.Task.STOPPED;

import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Primitive;

/// Adds the implicit orders of a bundle: the IP address starts before the container, and the container before the resource
/// inside, all between the bundle's milestones (pseudo-actions such as "start" and "running").
///
/// The orders and their flags are Pacemaker's. `GATE` blocks the later action if the earlier one can't run. The `SHOWS_`
/// flags put a milestone into the graph when an action next to it is required. `CLUSTER_MADE` marks an order as the
/// scheduler's own, which is not dropped as contradicting a guest node. [OrderFlag] defines all flags.
///
/// `lifecycle.order(a, x, b, y, …)` puts task `x` of `a` before task `y` of `b`, and `lifecycle.of(a)` adds the orders
/// within `a`, such as its stop before its start.
record BundleOrders(LifecycleOrders lifecycle) {
    void add(Bundle bundle) {
        for (Bundle.Replica replica : bundle.replicas()) orderReplica(bundle, replica);
        bundle.inner().ifPresent(inner -> orderInner(bundle, inner));
    }

    private void orderReplica(Bundle bundle, Bundle.Replica replica) {
        Primitive container = replica.container();
        lifecycle.of(container);
        lifecycle.order(bundle, START, container, START, OrderFlag.GATE, OrderFlag.SHOWS_FIRST);
        replica.instance()
                .ifPresent(inside ->
                        lifecycle.order(bundle, STOP, inside, STOP, OrderFlag.SHOWS_FIRST));
        lifecycle.order(bundle, STOP, container, STOP, OrderFlag.SHOWS_FIRST);
        lifecycle.order(container, START, bundle, RUNNING, OrderFlag.SHOWS_THEN);
        lifecycle.order(container, STOP, bundle, STOPPED, OrderFlag.SHOWS_THEN);
        Primitive address = replica.address().orElse(null);
        if (address != null) {
            lifecycle.of(address);
            lifecycle.order(
                    address, START, container, START, OrderFlag.GATE, OrderFlag.CLUSTER_MADE);
            lifecycle.order(
                    container, STOP, address, STOP, OrderFlag.PULLS_FIRST, OrderFlag.CLUSTER_MADE);
        }
        replica.connection().ifPresent(lifecycle::of);
    }

    /// Orders the milestones of `inner`, the clone of the resource inside the containers, between those of the bundle.
    private void orderInner(Bundle bundle, Clone inner) {
        lifecycle.order(bundle, START, inner, START, OrderFlag.SHOWS_FIRST);
        lifecycle.order(inner, RUNNING, bundle, RUNNING, OrderFlag.SHOWS_THEN);
        lifecycle.order(bundle, STOP, inner, STOP, OrderFlag.SHOWS_FIRST);
        lifecycle.order(inner, STOPPED, bundle, STOPPED, OrderFlag.SHOWS_THEN);
        lifecycle.of(inner);
        if (!bundle.isPromotable()) return;
        // Like a promotable clone, the bundle restarts in the sequence demote, stop, start,
        // promote.
        new CloneOrders(lifecycle).restartOrders(bundle);
        lifecycle.order(bundle, DEMOTE, inner, DEMOTE, OrderFlag.SHOWS_FIRST);
        lifecycle.order(inner, DEMOTED, bundle, DEMOTED, OrderFlag.SHOWS_THEN);
        lifecycle.order(bundle, PROMOTE, inner, PROMOTE, OrderFlag.SHOWS_FIRST);
        lifecycle.order(inner, PROMOTED, bundle, PROMOTED, OrderFlag.SHOWS_THEN);
    }
}
