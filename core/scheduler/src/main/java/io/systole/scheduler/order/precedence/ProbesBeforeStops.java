package io.systole.scheduler.order.precedence;

import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.MigrationMeta;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.need.Needs;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/// Makes the stop or demotion of a resource wait for probes: those of its dependencies, and those of its dependants on the same
/// node. After a clean-up the probed resources may only seem to be stopped. A probe that finds one of them running aborts the
/// transition before the stop. Only the `continuity` policy adds these orders.
public final class ProbesBeforeStops {
    private ProbesBeforeStops() {}

    /// Adds the orders. Each has [OrderFlag#YIELDS], so it is dropped if it would close a cycle.
    public static void add(PlanDraft draft, Situation situation, Needs needs) {
        // Only stops and demotions that interrupt something count, so not those of a live
        // migration or its leftover.
        var stopsByNode = new LinkedHashMap<Node, List<Action>>();
        for (Action action : draft.actions())
            if (action.takesDown()
                    && action.isRequired()
                    && !action.isPseudo()
                    && !action.isMigratable()
                    && !action.cleansUp())
                action.node()
                        .ifPresent(node ->
                                stopsByNode
                                        .computeIfAbsent(node, _ -> new ArrayList<>())
                                        .add(action));
        for (Action probe : draft.actions()) {
            if (!probe.isProbe() || !(probe.resource().orElse(null) instanceof Primitive probed))
                continue;
            // The probe of `migration-check` is left out: it follows an arrival, which may itself
            // wait for such a stop.
            if (probe.meta().containsKey(MigrationMeta.CHECK)) continue;
            // The probed resource may run on this node, and need what is stopped there.
            for (Action stop : probe.node().map(stopsByNode::get).orElse(List.of()))
                if (stop.resource().filter(it -> isNeeded(it, probed, needs)).isPresent())
                    draft.relate(probe, stop, OrderFlag.PLAIN, OrderFlag.YIELDS);
            // The probed resource may only seem to be down, so its dependants don't stop yet.
            if (situation.of(probed).isActive()) continue;
            for (List<Action> onNode : stopsByNode.values())
                for (Action stop : onNode)
                    if (stop.isOf(dependant -> isNeeded(probed, dependant, needs)))
                        draft.relate(probe, stop, OrderFlag.PLAIN, OrderFlag.YIELDS);
        }
    }

    private static boolean isNeeded(Resource resource, Primitive dependant, Needs needs) {
        return needs.of(dependant).stream().anyMatch(need -> need.includes(resource));
    }
}
