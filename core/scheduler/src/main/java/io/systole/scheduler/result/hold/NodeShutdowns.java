package io.systole.scheduler.result.hold;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.ActionPlan;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.migrationhistory.InconclusiveChange;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.BanReason;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.HoldReason;
import io.systole.scheduler.placement.decision.Holds;
import io.systole.scheduler.placement.need.ServingInstances;
import io.systole.scheduler.result.outage.ImpactAnalysis;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Releases the holds that would keep a node from shutting down forever.
///
/// A shutdown still waits for whatever ends by itself: unfinished migrations and starts, the backoff after a failed migration,
/// and probes that show where a resource runs.
record NodeShutdowns(Situation situation) {
    /// Returns the holds without those of the stuck resources; empty if none is stuck. A resource is stuck if it would stay on a node that
    /// shuts down, although there is nothing to wait for. Two VMs that would have to swap places are an example.
    Optional<Holds> releaseStuck(Holds holds, ImpactAnalysis analysis) {
        var stuck = new ArrayList<Primitive>();
        // Computed only when it is needed, because usually no node shuts down.
        Set<PlannedAction> possible = null;
        for (Node node : situation.nodes()) {
            boolean isShuttingDown =
                    node.isClusterNode()
                            && situation.of(node).shuttingDown()
                            && situation.of(node).isClean();
            if (!isShuttingDown
                    || isWorthWaitingFor(node)
                    || awaitsFitHost(node, holds)
                    || awaitsOtherInstance(node, holds, analysis)) continue;
            if (possible == null) possible = runnableActions(analysis);
            for (Primitive resource : situation.runningOn(node))
                if (isManaged(resource) && !canLeave(resource, node, analysis.plan(), possible))
                    stuck.add(resource);
        }
        if (stuck.isEmpty()) return Optional.empty();
        // What was held for their sake is held again only if that is still needed.
        var released = new ArrayList<>(stuck);
        for (Hold hold : holds.inPlace())
            if (hold.reason() instanceof HoldReason.NeededBy need && stuck.contains(need.user()))
                released.add(hold.resource());
        var bans = new ArrayList<Holds.Ban>();
        for (Primitive resource : stuck)
            for (Node node : situation.nodes())
                if (situation.of(node).shuttingDown() || isOutlived(resource, holds, stuck))
                    bans.add(new Holds.Ban(resource, node, new BanReason.Shutdown()));
        return Optional.of(holds.without(released).withBans(bans));
    }

    /// Whether a dependant is held so that the resource's move would not restart it. A boot in a later transition does.
    private static boolean isOutlived(Primitive resource, Holds holds, List<Primitive> released) {
        return resource.isUnique()
                && holds.holdOf(resource)
                        .filter(it ->
                                it.reason() instanceof HoldReason.NeededBy need
                                        && holds.keepsRunning(need.user())
                                        && !released.contains(need.user()))
                        .isPresent();
    }

    /// Removes the holds of resources that were released for a shutdown, so that they are not held again.
    static Holds withoutReleased(Holds holds) {
        return holds.without(
                holds.bans().stream()
                        .filter(it -> it.reason() instanceof BanReason.Shutdown)
                        .map(Holds.Ban::resource)
                        .toList());
    }

    static boolean isReleased(Primitive resource, Holds holds) {
        return holds.bans().stream()
                .anyMatch(it ->
                        it.resource() == resource && it.reason() instanceof BanReason.Shutdown);
    }

    /// Whether a VM is held on the node because no fit host can take the VM. Such a hold ends at the deadline of the shutdown.
    private static boolean awaitsFitHost(Node node, Holds holds) {
        return holds.inPlace().stream()
                .anyMatch(it -> it.node() == node && it.reason() instanceof HoldReason.NoFitHost);
    }

    /// Whether a clone's last instance is held on the node for a dependant, while the plan starts another instance.
    private static boolean awaitsOtherInstance(Node node, Holds holds, ImpactAnalysis analysis) {
        return holds.inPlace().stream()
                .filter(it -> it.node() == node && !it.resource().isUnique())
                .filter(it ->
                        it.reason() instanceof HoldReason.NeededBy need && need.node() != node)
                .flatMap(it -> ServingInstances.interchangeableWith(it.resource()).stream())
                .flatMap(it -> analysis.chosen(it).stream())
                .anyMatch(it ->
                        it.is(Task.START)
                                && !it.isOn(node)
                                && !analysis.stuckActions().contains(it));
    }

    private boolean isManaged(Primitive resource) {
        var activity = situation.of(resource);
        return activity.managed() && !activity.blocked() && !activity.maintenance();
    }

    private static Set<PlannedAction> runnableActions(ImpactAnalysis analysis) {
        var possible = new HashSet<>(analysis.plan().chosen());
        possible.removeAll(analysis.stuckActions());
        return possible;
    }

    /// Whether the plan has a stop or a migration of the resource on the node, and that action can begin.
    private static boolean canLeave(
            Primitive resource, Node node, ActionPlan plan, Set<PlannedAction> possible) {
        for (PlannedAction action : plan.of(resource)) {
            boolean ends = action.is(Task.STOP) || action.is(Task.MIGRATE_TO);
            if (ends && action.isOn(node) && possible.contains(action)) return true;
        }
        return false;
    }

    /// Whether unfinished work may yet let the node's resources migrate live. The work of resources on this node always
    /// counts. Work elsewhere counts because its end may change where they can go, except in two lasting states: the
    /// resource has used up its migration attempts (`GivenUp`), or its agent can't see its guest (*out of sight*), which
    /// only an operator can resolve.
    private boolean isWorthWaitingFor(Node node) {
        for (Resource resource : situation.inventory().all()) {
            if (!(resource instanceof Primitive) || !hasUnfinishedWork(resource)) continue;
            var activity = situation.of(resource);
            MigrationState state = activity.migration();
            boolean isOnNode = activity.active().contains(node) || state.isStrayOn(node);
            if (isOnNode || !state.isLongLasting()) return true;
        }
        return false;
    }

    private boolean hasUnfinishedWork(Resource resource) {
        var activity = situation.of(resource);
        // An unfinished migration requires its resource to be on a certain node.
        boolean isMigrationUnfinished = activity.requiredNode().isPresent();
        boolean awaitsCheckOfChange =
                activity.change().doubt().filter(InconclusiveChange::endsByItself).isPresent();
        boolean isInBackoff = !activity.migrations().avoided().isEmpty();
        return isMigrationUnfinished
                || activity.startPending()
                || activity.pending().isPresent()
                || awaitsCheckOfChange
                || isInBackoff;
    }
}
