package io.systole.scheduler.outage;

import io.systole.model.Task;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.plan.ActionPlan;
import io.systole.scheduler.plan.PlannedAction;
import io.systole.scheduler.plan.PlannedInput;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Leads from the actions of one primitive to the primitives whose actions make them necessary, or impossible.
final class Culprits {
    private final ActionPlan plan;
    private final PlanEffects effects;
    private final Set<PlannedAction> seen = new HashSet<>();

    /// Each action is followed once in the life of this object.
    Culprits(ActionPlan plan, PlanEffects effects) {
        this.plan = plan;
        this.effects = effects;
    }

    /// Those that the reasons of its actions name, the likeliest first.
    List<Primitive> named(Primitive resource) {
        return steps(resource)
                .flatMap(step -> plan.culprit(step).stream())
                .flatMap(this::behind)
                .toList();
    }

    /// Those with an impossible action that one of its own impossible ones comes after.
    Stream<Primitive> awaited(Primitive resource) {
        return steps(resource).flatMap(step -> impossible(step, resource));
    }

    private Stream<Primitive> impossible(PlannedAction action, Primitive asking) {
        if (plan.isRunnable(action) || !seen.add(action)) return Stream.empty();
        if (action.primitive().filter(it -> it != asking).isPresent())
            return action.primitive().stream();
        var parts =
                action.resource().filter(it -> !asking.lineage().contains(it)).stream()
                        .flatMap(this::parts);
        return Stream.concat(inputs(action).flatMap(it -> impossible(it, asking)), parts);
    }

    private Stream<PlannedAction> steps(Primitive resource) {
        return plan.of(resource).stream()
                .filter(it ->
                        it.is(Task.STOP)
                                || it.is(Task.START)
                                || it.is(Task.DEMOTE)
                                || it.is(Task.PROMOTE));
    }

    private Stream<Primitive> behind(PlannedAction action) {
        if (!seen.add(action)) return Stream.empty();
        if (action.primitive().isPresent()) return action.primitive().stream();
        return Stream.concat(
                plan.culprit(action).stream().flatMap(this::behind),
                action.resource()
                        .map(this::parts)
                        .orElseGet(() -> inputs(action).flatMap(this::behind)));
    }

    private Stream<Primitive> parts(Resource collective) {
        return collective.primitives().stream()
                .sorted(Comparator.comparing(it -> effects.interruption(it).isEmpty()));
    }

    private Stream<PlannedAction> inputs(PlannedAction action) {
        return plan.inputs(action).stream()
                .filter(it -> !it.isDisabled())
                .map(PlannedInput::action);
    }
}
