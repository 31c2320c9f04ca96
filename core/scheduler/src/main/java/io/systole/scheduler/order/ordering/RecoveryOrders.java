package io.systole.scheduler.order.ordering;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.ActionInputs;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.Relation;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.constraint.Ordering;
import io.systole.scheduler.facts.constraint.Ordering.Force;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.List;

/// Disables the orders by which a resource that is down would needlessly wait for a migration: an optional ordering after anything
/// but storage, and an ordering after the instances of a clone that are not on its node.
record RecoveryOrders(Planning planning, ActionInputs inputs) {
    void loosen() {
        var draft = planning.draft();
        var migrations = draft.actions().stream().filter(it -> it.is(Task.MIGRATE_TO)).toList();
        if (migrations.isEmpty()) return;
        for (Ordering ordering : planning.constraints().orderings())
            if (ordering instanceof Ordering.Pair(_, var first, var then, var force)
                    && first.comesUp()
                    && then.resource().primitives().stream()
                            .noneMatch(planning.situation()::isServing))
                for (Action start : draft.all(then.resource(), Task.START))
                    for (Relation it : List.copyOf(start.before()))
                        if (it.other().resource().filter(first.resource()::includes).isPresent()
                                && migrations.stream().anyMatch(m -> inputs.leadsTo(m, it, start))
                                && (isLoose(first.resource(), force, it)
                                        || awaitsLocalInstance(first, start, it))) it.disable();
    }

    /// Another constraint between the two may have made the relation: a mandatory ordering, or a negative colocation.
    private static boolean isLoose(Resource first, Force force, Relation relation) {
        return (force == Force.OPTIONAL || force == Force.SERIALIZE)
                && !relation.has(OrderFlag.GATE)
                && !relation.has(OrderFlag.ONE_WAY)
                && !relation.other().takesDown()
                && first.primitives().stream().noneMatch(it -> it.agent().isStorage());
    }

    private boolean awaitsPromotion(Action start, Clone clone) {
        return planning.constraints().orderings().stream()
                .anyMatch(it ->
                        it instanceof Ordering.Pair pair
                                && pair.first().equals(new Ordering.Event(clone, Task.PROMOTE))
                                && start.isOf(pair.then().resource()::includes));
    }

    /// Orders the start after the instance on its node instead, if there is a complete one.
    private boolean awaitsLocalInstance(Ordering.Event first, Action start, Relation relation) {
        if (!(first.resource() instanceof Clone clone)
                || !first.task().equals(Task.START)
                || start.primitive().isEmpty()
                || awaitsPromotion(start, clone)
                || relation.other().node().equals(start.node())) return false;
        for (Resource instance : clone.children())
            if (instance.primitives().stream()
                    .allMatch(it -> planning.assignment().node(it).equals(start.node()))) {
                for (Primitive member : instance.primitives())
                    for (Action local : planning.draft().all(member, Task.START))
                        planning.draft().relate(local, start, OrderFlag.PLAIN);
                return true;
            }
        return false;
    }
}
