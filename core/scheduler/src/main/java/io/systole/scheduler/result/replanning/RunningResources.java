package io.systole.scheduler.result.replanning;

import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.situation.ResourceActivity;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.Hold.Strength;
import io.systole.scheduler.placement.decision.HoldReason;
import java.util.Set;

/// Answers the queries that hold rules have about a running resource: whether and where it can be held, and what it is colocated
/// with.
public record RunningResources(Situation situation, Constraints constraints) {
    /// Whether the resource is healthy, and meant to run.
    public boolean canBeHeld(Primitive resource) {
        return isHealthy(resource)
                && !constraints.isSwitchedOff(resource)
                && !resource.isRemoved()
                && !situation.options().isShutDown();
    }

    /// Whether the resource has not failed, and the cluster may act on it: it is managed, not blocked, and not frozen by a
    /// lost ticket. It must also run on exactly one node, or be between the two halves of a migration. Its [#node] must be
    /// clean, that is, online and not about to be fenced.
    public boolean isHealthy(Primitive resource) {
        ResourceActivity activity = situation.of(resource);
        boolean isSomewhere = activity.active().size() == 1 || activity.halfDone().isPresent();
        if (!isSomewhere || activity.failed() || isInContainer(resource)) return false;
        if (situation.followsFailedMember(resource)) return false;
        if (!activity.managed() || activity.blocked() || constraints.isFrozen(resource))
            return false;

        return situation.of(node(resource)).isClean();
    }

    /// Whether the resource lacks quorum or its ticket. The partition or site that has it may start the resource at any
    /// moment, so the resource must not be held here for the sake of a dependant.
    public boolean mustStop(Primitive resource) {

        return constraints.lacksTicket(resource)
                || (!situation.quorate() && situation.options().stopsWithoutQuorum());
    }

    /// Whether the resource runs in the container of a bundle. It needs no hold, because it stays when the container does.
    private static boolean isInContainer(Primitive resource) {
        return resource.isBundled() && resource.launcher().isPresent() && !resource.isConnection();
    }

    /// Returns the node on which the resource can be held. During a migration that is the target, because the migration is
    /// completed first.
    public Node node(Primitive resource) {
        var activity = situation.of(resource);
        return activity.halfDone()
                .map(MigrationState.AwaitingArrival::target)
                .orElseGet(() -> activity.active().getFirst());
    }

    /// Whether the state of an earlier migration binds the resource to a node for now, whatever its scores are.
    public boolean settlesMigration(Primitive resource) {
        return situation.of(resource).migrations().decidesNode();
    }

    /// Whether the resource is placed on the node on which it runs, and could be fixed there.
    public boolean staysOn(Primitive resource, Node node, Assignment assignment) {
        return canBeHeld(resource)
                && !settlesMigration(resource)
                && assignment.isOn(resource, node);
    }

    public Hold hold(Primitive resource, HoldReason reason) {
        return hold(resource, Strength.KEEP_NODE, reason);
    }

    public Hold hold(Primitive resource, Strength strength, HoldReason reason) {
        return new Hold(resource, node(resource), strength, reason);
    }

    /// The colocations of the resource and its parents, in either role.
    public Set<Colocation> colocations(Primitive resource) {
        return constraints.colocations(resource);
    }
}
