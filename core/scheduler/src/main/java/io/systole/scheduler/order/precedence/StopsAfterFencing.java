package io.systole.scheduler.order.precedence;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.PlanPaths;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.Situation;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/// Keeps a dependant running until the node of its dependency is fenced, if that node may still be serving. Two hosts that lose each
/// other both keep their quorum. If the fencing fails and they meet again, nothing had to stop.
///
/// ```
/// fence xen2 ─┬─> db start        =>        fence xen2 ─> app stop ─> db start
///   app stop ─┘
/// ```
///
/// A node that has lost its quorum stops the dependency anyway. Then the dependant stops during the fencing, which saves time.
///
/// @param lostWith returns the resources that are interrupted only because a dependency is lost with the node
/// @param isUrgent whether a failure or a request stops a resource
public record StopsAfterFencing(
        Situation situation,
        Function<Node, Set<Primitive>> lostWith,
        Predicate<Primitive> isUrgent) {

    public ActionPlan addedTo(ActionPlan plan) {
        ActionPlan ordered = plan;
        for (PlannedAction fencing :
                plan.chosen(it -> it.isFencing() && it.isOn(this::mayStillServe))) {
            Set<Primitive> dependants = lostWith.apply(fencing.node().orElseThrow());
            var awaited = new PlanPaths(ordered).withPredecessors(plan.chosen(this::mustNotWait));
            var stops =
                    plan.chosen(
                            it -> interrupts(it, dependants::contains) && !awaited.contains(it));
            ordered = ordered.withOrders(List.of(fencing), stops);
        }
        return ordered;
    }

    private boolean mayStillServe(Node node) {
        return situation.of(node).online()
                || !node.isClusterNode()
                || !situation.options().stopsWithoutQuorum()
                || situation.nodes().stream().filter(Node::isClusterNode).count() == 2;
    }

    private boolean mustNotWait(PlannedAction action) {
        return action.isFencing() || action.is(Task.SHUTDOWN) || interrupts(action, isUrgent);
    }

    private static boolean interrupts(PlannedAction action, Predicate<Primitive> which) {
        return action.takesDown() && !action.isPseudo() && action.isOf(which);
    }
}
