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
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Adds the implicit orders of a clone: its instances start, stop and change roles between the clone's milestones (pseudo-actions
/// such as "start" and "running"). In an `ordered` clone they do so one after the other.
///
/// `PLAIN` only sets a sequence, and `GATE` also blocks the later action if the earlier one can't run. The `SHOWS_` flags
/// put a milestone into the graph when an action of an instance is required. [OrderFlag] defines all flags.
record CloneOrders(LifecycleOrders lifecycle) {
    /// Adds the orders of the clone and of its instances. Each call of `order` names the earlier action first:
    /// `order(clone, START, instance, START, …)` starts the instance after the clone's milestone "start".
    void add(Clone clone) {
        lifecycle.stopsBeforeStarting(clone);
        lifecycle.stopBeforeOthersStart(clone);
        lifecycle.order(clone, START, clone, RUNNING, OrderFlag.GATE);
        lifecycle.order(clone, STOP, clone, STOPPED, OrderFlag.GATE);
        if (clone.isPromotable()) {
            lifecycle.order(clone, DEMOTED, clone, STOP, OrderFlag.PLAIN);
            lifecycle.order(clone, RUNNING, clone, PROMOTE, OrderFlag.GATE);
        }
        var instances = instancesInSequence(clone);
        for (int i = 0; i < instances.size(); i++) {
            Resource instance = instances.get(i);
            // Adds the instance's own orders, such as its stop before its start.
            lifecycle.of(instance);
            lifecycle.order(clone, START, instance, START, OrderFlag.GATE, OrderFlag.SHOWS_FIRST);
            lifecycle.order(instance, START, clone, RUNNING, OrderFlag.SHOWS_THEN);
            lifecycle.order(clone, STOP, instance, STOP, OrderFlag.SHOWS_FIRST);
            lifecycle.order(instance, STOP, clone, STOPPED, OrderFlag.SHOWS_THEN);
            if (!clone.copies().ordered()) continue;
            for (Resource later : instances.subList(i + 1, instances.size())) {
                lifecycle.order(instance, START, later, START, OrderFlag.PLAIN);
                lifecycle.order(later, STOP, instance, STOP, OrderFlag.PLAIN);
            }
        }
        if (clone.isPromotable()) {
            restartOrders(clone);
            roleOrders(clone, instances);
        }
    }

    /// Returns the instances; those of an `ordered` clone sorted by their number, which is the sequence of their starts.
    private static List<Resource> instancesInSequence(Clone clone) {
        var instances = new ArrayList<>(clone.children());
        if (clone.copies().ordered()) {
            instances.sort(
                    Comparator.comparingInt(instance -> instance.instanceNumber().orElse(0)));
        }
        return instances;
    }

    /// Adds the sequence in which a promotable clone or bundle restarts.
    void restartOrders(Resource collective) {
        lifecycle.order(collective, STOPPED, collective, START, OrderFlag.PLAIN);
        lifecycle.order(collective, STOPPED, collective, PROMOTE, OrderFlag.PLAIN);
        lifecycle.order(collective, DEMOTED, collective, STOP, OrderFlag.PLAIN);
        lifecycle.order(collective, DEMOTED, collective, START, OrderFlag.PLAIN);
        lifecycle.order(collective, DEMOTED, collective, PROMOTE, OrderFlag.PLAIN);
        lifecycle.order(collective, RUNNING, collective, PROMOTE, OrderFlag.PLAIN);
        lifecycle.order(collective, DEMOTE, collective, DEMOTED, OrderFlag.PLAIN);
    }

    /// Orders promotions and demotions between their milestones. An `ordered` clone promotes in turn, and demotes in
    /// reverse.
    private void roleOrders(Clone clone, List<Resource> instances) {
        @Nullable Resource previous = null;
        for (Resource instance : instances) {
            lifecycle.order(instance, DEMOTE, instance, PROMOTE, OrderFlag.PLAIN);
            lifecycle.order(clone, PROMOTE, instance, PROMOTE, OrderFlag.PLAIN);
            lifecycle.order(instance, PROMOTE, clone, PROMOTED, OrderFlag.PLAIN);
            @Nullable Resource before = clone.copies().ordered() ? previous : null;
            if (before != null)
                lifecycle.order(before, PROMOTE, instance, PROMOTE, OrderFlag.PLAIN);
            lifecycle.order(clone, DEMOTE, instance, DEMOTE, OrderFlag.SHOWS_FIRST);
            lifecycle.order(instance, DEMOTE, clone, DEMOTED, OrderFlag.SHOWS_THEN);
            if (before != null) lifecycle.order(instance, DEMOTE, before, DEMOTE, OrderFlag.PLAIN);
            previous = instance;
        }
    }
}
