package io.systole.scheduler.order.dependency;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.OrderFlags;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.facts.constraint.Ordering;
import io.systole.scheduler.facts.constraint.Ordering.Event;
import io.systole.scheduler.facts.constraint.Ordering.Force;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import java.util.List;

/// Adds orders between [Event]s to the draft. An event is one side of an ordering constraint: a resource and a task. The rules of
/// [DependencyOrders] share this helper.
record EventOrders(PlanDraft draft, Situation situation) {
    void add(Event first, Event then, OrderFlag flag, OrderFlag... more) {
        add(first, then, OrderFlags.of(flag, more));
    }

    void add(Event first, Event then, OrderFlags flags) {
        draft.order(ConstraintOrders.end(first), ConstraintOrders.end(then), flags);
    }

    /// Makes `then` wait for the completion of `first`. An order after a cloned group, or after a bundle with notifications,
    /// would otherwise wait only for its beginning.
    /// This applies only between starts and promotions. The order is dropped if it would close a cycle (`YIELDS`).
    void awaitEnd(Event first, Event then) {
        if (first.resource() instanceof Primitive || !first.comesUp() || !then.comesUp()) return;
        var end = first.task().equals(Task.START) ? Task.RUNNING : Task.PROMOTED;
        add(new Event(first.resource(), end), then, OrderFlag.PLAIN, OrderFlag.YIELDS);
    }

    /// Splits the event of a group or clone into one event per primitive, if any of the primitives runs.
    List<Event> dependants(Event event) {
        return situation.of(event.resource()).isActive() ? event.parts() : List.of(event);
    }

    /// Adds [OrderFlag#YIELDS] for an optional ordering, so that the order is dropped if it would close a cycle.
    static OrderFlags withYield(OrderFlags flags, Ordering.Pair pair) {
        return pair.force() == Force.OPTIONAL ? flags.with(OrderFlag.YIELDS) : flags;
    }
}
