package io.systole.scheduler.planning;

import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.plan.Action;
import io.systole.scheduler.situation.NodeCondition;
import io.systole.scheduler.situation.Situation;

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
        int members = 0;
        int online = 0;
        int highest = Integer.MIN_VALUE;
        int lowest = Integer.MAX_VALUE;
        for (Node other : situation.nodes()) {
            if (!other.isClusterNode()) continue;
            members++;
            if (situation.of(other).online()) online++;
            highest = Math.max(highest, situation.of(other).priority());
            lowest = Math.min(lowest, situation.of(other).priority());
        }
        return online * 2 <= members && highest != lowest && lost.priority() == highest;
    }
}
