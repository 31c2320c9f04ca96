package io.systole.scheduler.hold;

import io.systole.model.Task;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.outage.ImpactAnalysis;
import io.systole.scheduler.outage.Interruption;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.placement.HoldReason;
import io.systole.scheduler.placement.Holds;
import io.systole.scheduler.plan.ActionPlan;
import io.systole.scheduler.plan.PlannedAction;
import io.systole.scheduler.situation.Situation;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Nodes that shut down: nothing may keep them from it for ever.
///
/// Whatever ends by itself is waited for: unfinished migrations and starts, the pause after a failed migration, and
/// answers about where a resource runs.
final class NodeShutdowns {
    private final Situation situation;

    NodeShutdowns(Situation situation) {
        this.situation = situation;
    }

    boolean isShuttingDown(Node node) {
        return situation.of(node).shuttingDown();
    }

    /// Why a resource can't leave such a node in this transition: an earlier migration must be completed first, or all
    /// other nodes are avoided for a while after a failed one.
    Optional<HoldReason> reasonToWait(Interruption interruption, Assignment assignment) {
        Primitive resource = interruption.resource();
        boolean isKept =
                isShuttingDown(interruption.from())
                        && assignment.holds().of(resource).isEmpty()
                        && assignment
                                .node(resource)
                                .filter(interruption.from()::equals)
                                .isPresent();
        if (!isKept) return Optional.empty();
        var activity = situation.of(resource);
        if (activity.requiredNode().isPresent())
            return activity.requiredNode().map(stay -> new HoldReason.Migration(stay.because()));
        return activity.avoided().isEmpty()
                ? Optional.empty()
                : Optional.of(HoldReason.Plain.RETRY);
    }

    /// The holds, without those of resources that would stay on such a node although there is nothing to wait for; for
    /// example two VMs that would have to swap places. They are stopped there, and the next plan starts them where it
    /// can.
    Holds releaseStuck(Holds holds, ImpactAnalysis analysis) {
        var stuck = new ArrayList<Primitive>();
        Set<PlannedAction> possible = null;
        for (Node node : situation.inventory().nodes()) {
            boolean leaves =
                    node.isClusterNode() && isShuttingDown(node) && situation.of(node).isClean();
            if (!leaves) continue;
            if (possible == null) possible = possible(analysis);
            for (Primitive resource : situation.runningOn(node))
                if (isManaged(resource) && !leaves(resource, node, analysis.plan(), possible))
                    stuck.add(resource);
        }
        if (stuck.isEmpty() || isAnythingUnsettled()) return holds;
        return holds.without(stuck).with(List.of(), bans(stuck));
    }

    private boolean isManaged(Primitive resource) {
        var activity = situation.of(resource);
        return activity.managed() && !activity.blocked() && !activity.maintenance();
    }

    private static Set<PlannedAction> possible(ImpactAnalysis analysis) {
        var possible = new HashSet<>(analysis.plan().chosen());
        possible.removeAll(analysis.stuckActions());
        return possible;
    }

    private static boolean leaves(
            Primitive resource, Node node, ActionPlan plan, Set<PlannedAction> possible) {
        for (PlannedAction action : plan.of(resource)) {
            boolean ends = action.is(Task.STOP) || action.is(Task.MIGRATE_TO);
            if (ends && action.isOn(node) && possible.contains(action)) return true;
        }
        return false;
    }

    private boolean isAnythingUnsettled() {
        for (Resource resource : situation.inventory().all()) {
            if (!(resource instanceof Primitive)) continue;
            var activity = situation.of(resource);
            boolean ends =
                    activity.requiredNode().isPresent()
                            || activity.startPending()
                            || activity.pending().isPresent()
                            || !activity.avoided().isEmpty();
            if (ends) return true;
        }
        return false;
    }

    private List<Holds.Ban> bans(List<Primitive> resources) {
        var bans = new ArrayList<Holds.Ban>();
        for (Primitive resource : resources)
            for (Node node : situation.inventory().nodes())
                bans.add(new Holds.Ban(resource, node, resource));
        return bans;
    }
}
