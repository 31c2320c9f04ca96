package io.systole.scheduler.order.dependency;

import io.systole.model.Behavior;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.ActionOrder;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.OrderFlags;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.constraint.Ordering;
import io.systole.scheduler.facts.constraint.Ordering.Event;
import io.systole.scheduler.facts.constraint.Ordering.Force;
import java.util.List;
import java.util.Optional;

/// Translates the ordering constraints into orders of the draft plan, in the sequence in which they are configured.
public final class ConstraintOrders {
    private ConstraintOrders() {}

    /// Adds the orders. Under `pacemaker` a dependant depends on the whole `first` resource of a constraint. Under `continuity`
    /// it depends only on the instances that it uses.
    public static void add(Planning planning) {
        if (planning.situation().follows(Behavior.DEPEND_ON_USED_INSTANCES))
            DependencyOrders.add(planning);
        else addWhole(planning.draft(), planning.constraints().orderings());
    }

    private static void addWhole(PlanDraft draft, List<Ordering> orderings) {
        for (Ordering ordering : orderings) {
            switch (ordering) {
                case Ordering.Pair(var _, var first, var then, var force) ->
                        draft.order(end(first), end(then), flags(force, first.task()));
                case Ordering.AtLeast atLeast ->
                        addGate(draft, atLeast, atLeast.firsts(), atLeast.thens());
            }
        }
    }

    /// Adds a *gate*: a pseudo-action that can run if at least `ordering.minimum()` of the `firsts` can run.
    ///
    /// @param thens events that wait for the gate
    static void addGate(
            PlanDraft draft, Ordering.AtLeast ordering, List<Event> firsts, List<Event> thens) {
        Action gate = draft.clusterAction(ordering.gate(), Optional.empty());
        gate.setPseudo(true);
        gate.setMinimumRunnable(ordering.minimum());
        // Each first action counts towards the minimum, and makes the gate appear in the graph.
        for (Event first : firsts)
            draft.order(end(first), gate, OrderFlag.GATE_COUNT, OrderFlag.SHOWS_THEN);
        // The gate stands in for the first actions, so their task decides the flags.
        TaskName firstTask =
                ordering.firsts().isEmpty() ? Task.START : ordering.firsts().getFirst().task();
        OrderFlags flags = flags(ordering.force(), firstTask).with(OrderFlag.GATE);
        for (Event then : thens) draft.order(gate, end(then), flags);
    }

    static ActionOrder.End end(Event event) {
        return ActionOrder.side(event.resource(), event.task());
    }

    /// Returns the flags that implement an ordering of this force. `PLAIN` only sets the sequence. With `PULLS_THEN` a
    /// required `first` makes `then` required, and with `PULLS_FIRST` a required `then` keeps `first` from being part of a
    /// live migration. [OrderFlag] describes the others.
    ///
    /// A mandatory ordering blocks `then` (`GATE`) only if `first` brings a resource up: a resource can't run without its
    /// dependency.
    ///
    /// An `_INVERSE` force is the stop direction of a symmetric ordering. `RESTARTING` is an optional ordering with
    /// `restart-type=restart`. `LEAVE_BEFORE_COME` is for two resources that must not share a node.
    static OrderFlags flags(Force force, TaskName firstTask) {
        return switch (force) {
            case MANDATORY -> {
                var flags = OrderFlags.of(OrderFlag.PLAIN, OrderFlag.PULLS_THEN);
                boolean comesUp =
                        firstTask.equals(Task.START)
                                || firstTask.equals(Task.PROMOTE)
                                || firstTask.equals(Task.MIGRATE_FROM);
                yield comesUp ? flags.with(OrderFlag.GATE) : flags;
            }
            case RESTARTING -> OrderFlags.of(OrderFlag.PLAIN, OrderFlag.PULLS_THEN);
            case MANDATORY_INVERSE, RESTARTING_INVERSE ->
                    OrderFlags.of(OrderFlag.PLAIN, OrderFlag.PULLS_FIRST);
            case ONE_WAY -> OrderFlags.of(OrderFlag.PLAIN, OrderFlag.ONE_WAY);
            case OPTIONAL -> OrderFlags.of(OrderFlag.PLAIN);
            case SERIALIZE -> OrderFlags.of(OrderFlag.SERIAL);
            case LEAVE_BEFORE_COME -> OrderFlags.of(OrderFlag.REQUIRED_SAME_NODE);
        };
    }
}
