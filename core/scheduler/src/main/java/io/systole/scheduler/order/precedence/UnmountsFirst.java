package io.systole.scheduler.order.precedence;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.PlanPaths;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Keeps a storage server running until its next host has unmounted the storage.
///
/// An NFS server must not share a host with a mount of its export. So before it moves, the VMs of its next host migrate away, and
/// that host unmounts. Both would hang without the server.
///
/// ```
/// web migrates ─> mount stop ─> nfs start           web migrates ─> mount stop ─> nfs stop ─> nfs start
///                   nfs stop ─┘              =>
/// ```
public final class UnmountsFirst {
    private UnmountsFirst() {}

    /// @param isUrgent whether a resource would be stopped even without a drain
    public static ActionPlan order(
            ActionPlan plan, Situation situation, Predicate<Primitive> isUrgent) {
        ActionPlan ordered = plan;
        for (PlannedAction unmount : plan.chosen())
            if (isUnmountInService(unmount, situation)
                    && !isUrgent.test(unmount.primitive().orElseThrow()))
                ordered =
                        ordered.withOrders(
                                List.of(unmount),
                                stopsToDelay(unmount, ordered, situation, isUrgent));
        return ordered;
    }

    private static boolean isUnmountInService(PlannedAction action, Situation situation) {
        return action.performs(Task.STOP)
                && action.isOf(it -> it.top() instanceof Clone && it.agent().isStorage())
                && action.node()
                        .map(situation::of)
                        .filter(it -> it.isClean() && !it.isDrained())
                        .isPresent();
    }

    /// Returns the stops of what starts on the host after the unmount. Returns none if the unmount or a recovery waits for one.
    private static List<PlannedAction> stopsToDelay(
            PlannedAction unmount,
            ActionPlan plan,
            Situation situation,
            Predicate<Primitive> isUrgent) {
        var paths = new PlanPaths(plan);
        Node host = unmount.node().orElseThrow();
        Set<Primitive> arriving =
                paths.withSuccessors(List.of(unmount)).stream()
                        .filter(it -> it.performs(Task.START) && it.isOn(host))
                        .flatMap(it -> it.primitive().stream())
                        .collect(Collectors.toSet());
        List<PlannedAction> stops =
                paths.chosen(it -> it.performs(Task.STOP) && it.isOf(arriving::contains));
        if (stops.isEmpty()) return stops;
        Set<PlannedAction> recoveries = Recoveries.find(paths, situation);
        boolean canWait =
                paths.withSuccessors(stops).stream()
                        .noneMatch(it ->
                                it.equals(unmount)
                                        || it.isFencing()
                                        || recoveries.contains(it)
                                        || it.isOf(isUrgent));
        return canWait ? stops : List.of();
    }
}
