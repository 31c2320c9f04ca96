package io.systole.scheduler.order.ordering;

import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.ActionInputs;
import io.systole.scheduler.actions.plan.ActionReason;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.plan.PlanDraft;
import io.systole.scheduler.actions.plan.Relation;
import io.systole.scheduler.facts.inventory.Node;
import java.util.HashSet;
import java.util.List;

/// Breaks ordering cycles in which an action would wait for itself, under the `continuity` policy:
///
/// - A probe on a remote node may wait for the node's connection. Actions that must precede the connection's start don't wait for
///   that probe.
/// - An order with [OrderFlag#YIELDS], which marks it as dispensable, is dropped.
/// - A resource can't migrate live if it must leave before its dependency stops, but needs that same dependency started again on
///   its target.
record SelfWaitingActions(
        PlanDraft draft, ActionInputs inputs, RequirementPropagation propagation) {
    void resolve() {
        // Searching for cycles is costly, because some actions wait for thousands of others. So
        // only the few actions that have one of these orders are examined.
        var suspects = new HashSet<Action>();
        for (Action then : draft.actions())
            for (Relation relation : then.before())
                if (relation.has(OrderFlag.YIELDS) || leavesLiveFirst(relation))
                    suspects.add(relation.other());
        for (Action first : List.copyOf(draft.actions()))
            if (suspects.contains(first) || isBehindConnection(first))
                for (Relation after : List.copyOf(first.after())) resolve(first, after.other());
    }

    /// Breaks the cycle if `then` waits for `first`, and `first` also waits for `then`.
    private void resolve(Action first, Action then) {
        boolean isProbe = first.isProbe() && isBehindConnection(first);
        for (Relation relation : List.copyOf(then.before())) {
            if (relation.other() != first) continue;
            boolean leavesLive = leavesLiveFirst(relation);
            boolean mayBeDropped = isProbe || relation.has(OrderFlag.YIELDS);
            if (!mayBeDropped && !leavesLive) continue;
            // An order for which `then` does not have to wait can't be part of a cycle.
            if (!inputs.accepts(relation, then)) continue;
            if (mayBeDropped && inputs.waitsFor(first, then, _ -> true)) relation.disable();
            else if (leavesLive && inputs.waitsFor(first, then, SelfWaitingActions::isCertain))
                forbidLiveMove(first, then);
        }
    }

    /// Whether the later action waits for a resource to leave its node, and that resource is to leave by live migration.
    private static boolean leavesLiveFirst(Relation relation) {
        return relation.has(OrderFlag.LEAVES_FIRST) && relation.other().isMigratable();
    }

    /// Turns a live migration into a stop and a start, and updates the actions that are ordered after the stop.
    private void forbidLiveMove(Action stop, Action because) {
        stop.setMigratable(false);
        stop.suggestReason(ActionReason.Effect.NOT_LIVE, because);
        propagation.update(stop);
        propagation.updateAfter(stop);
    }

    /// Whether the action runs on a remote or guest node, and so needs that node's connection.
    private static boolean isBehindConnection(Action action) {
        return action.isOn(Node::isPacemakerRemote);
    }

    /// Whether the relation will certainly stay. A wait for capacity, or for a resource that must not share the node, may still
    /// be dropped.
    private static boolean isCertain(Relation relation) {
        return !relation.has(OrderFlag.SAME_NODE_OR_TARGET)
                && !relation.has(OrderFlag.REQUIRED_SAME_NODE);
    }
}
