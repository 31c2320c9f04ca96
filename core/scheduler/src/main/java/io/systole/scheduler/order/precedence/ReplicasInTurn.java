package io.systole.scheduler.order.precedence;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.PlanPaths;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Lets VMs that are kept apart migrate one after the other. They are often replicas, which must not pause or fail together.
public final class ReplicasInTurn {
    private ReplicasInTurn() {}

    public static ActionPlan order(ActionPlan plan, Situation situation, Constraints constraints) {
        // A host that shuts down or will be fenced has no time for that.
        List<PlannedAction> departures =
                plan.chosen(it ->
                        it.is(Task.MIGRATE_TO)
                                && it.node()
                                        .map(situation::of)
                                        .filter(node -> node.isClean() && !node.shuttingDown())
                                        .isPresent());
        ActionPlan ordered = plan;
        // From the last one on, so that the first waits for none.
        for (PlannedAction departure : departures.reversed()) {
            Set<Primitive> rivals = keptApart(departure.primitive().orElseThrow(), constraints);
            if (rivals.isEmpty()) continue;
            var arrivals = new ArrayList<>(plan.chosen());
            arrivals.removeIf(it -> !it.is(Task.MIGRATE_FROM) || !it.isOf(rivals::contains));
            if (arrivals.isEmpty()) continue;
            var paths = new PlanPaths(ordered);
            Set<PlannedAction> waiting = paths.withSuccessors(List.of(departure));
            arrivals.removeAll(waiting);
            if (Collections.disjoint(waiting, Recoveries.find(paths, situation))
                    && waiting.stream().noneMatch(PlannedAction::isFencing))
                ordered = ordered.withOrders(arrivals, List.of(departure));
        }
        return ordered;
    }

    private static Set<Primitive> keptApart(Primitive vm, Constraints constraints) {
        return vm.lineage().stream()
                .flatMap(it ->
                        Stream.concat(
                                constraints.thisWith(it).stream(),
                                constraints.withThis(it).stream()))
                .filter(it -> it.score().isNegative())
                .flatMap(it -> Stream.of(it.primary(), it.dependent()))
                .filter(it -> !it.includes(vm))
                .flatMap(it -> it.primitives().stream())
                .collect(Collectors.toSet());
    }
}
