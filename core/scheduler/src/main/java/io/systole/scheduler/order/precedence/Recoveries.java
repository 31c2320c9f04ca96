package io.systole.scheduler.order.precedence;

import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.actions.plan.PlanPaths;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.need.ServingInstances;
import java.util.List;
import java.util.Set;

/// Finds the starts and promotions in a plan that bring a service back up, so that they are not delayed.
public final class Recoveries {
    private Recoveries() {}

    /// Returns the starts and promotions of resources that have failed, are lost or are stopped, and of the resources that
    /// restart with these. Fence devices don't count, nor does an anonymous clone instance while another instance is up.
    public static Set<PlannedAction> find(PlanPaths paths, Situation situation) {
        var found = paths.withSuccessors(paths.chosen(it -> bringsUp(it) && isDown(it, situation)));
        // The successors include all kinds of actions. Only their starts and promotions are kept.
        found.removeIf(it -> !bringsUp(it) || (isAnonymous(it) && !isDown(it, situation)));
        return found;
    }

    /// Whether the action really starts or promotes a primitive other than a fence device.
    public static boolean bringsUp(PlannedAction action) {
        return (action.is(Task.START) || action.is(Task.PROMOTE))
                && !action.isPseudo()
                && action.isOf(it -> !it.isFenceDevice());
    }

    private static boolean isAnonymous(PlannedAction action) {
        return action.isOf(it -> !it.isUnique());
    }

    /// Whether neither the action's resource nor an interchangeable instance runs healthy on a clean node. For a
    /// promotion, only promoted instances count. One that its host has not found after a change may have crashed.
    private static boolean isDown(PlannedAction action, Situation situation) {
        Primitive resource = action.primitive().orElseThrow();
        var instances =
                resource.isUnique()
                        ? List.of(resource)
                        : ServingInstances.interchangeableWith(resource);
        return instances.stream()
                .map(situation::of)
                .noneMatch(it ->
                        !it.failed()
                                && !it.change().isMissed()
                                && it.active().stream()
                                        .anyMatch(node -> situation.of(node).isClean())
                                && (action.is(Task.START) || it.role() == Role.PROMOTED));
    }
}
