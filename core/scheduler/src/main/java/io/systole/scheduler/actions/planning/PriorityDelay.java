package io.systole.scheduler.actions.planning;

import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.situation.NodeCondition;
import io.systole.scheduler.facts.situation.Situation;

/// Implements `priority-fencing-delay`: delays the fencing of the more important node, so that in a split cluster that node can
/// fence its peer first.
final class PriorityDelay {
    private PriorityDelay() {}

    /// Sets `priority-fencing-delay` on the fencing action. The value is the configured seconds if the lost node has the highest
    /// priority and the online nodes are no majority, and otherwise 0. Does nothing if the option is not set.
    static void apply(Action fence, Node node, Situation situation) {
        long delay = situation.options().priorityFencingDelay().roundedSeconds();
        if (delay <= 0) return;
        fence.setMeta(
                "priority-fencing-delay", Long.toString(isDelayed(node, situation) ? delay : 0));
    }

    private static boolean isDelayed(Node node, Situation situation) {
        NodeCondition lost = situation.of(node);
        if (!node.isClusterNode() || lost.online()) return false;
        var members =
                situation.nodes().stream().filter(Node::isClusterNode).map(situation::of).toList();
        long online = members.stream().filter(NodeCondition::online).count();
        var priorities = members.stream().mapToInt(NodeCondition::priority).summaryStatistics();
        return online * 2 <= members.size()
                && priorities.getMax() != priorities.getMin()
                && lost.priority() == priorities.getMax();
    }
}
