package io.systole.scheduler.result.replanning;

import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.inventory.Utilization;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.capacity.CapacityLedger;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/// Finds nodes with enough capacity for a resource. Both the resources that run on a node and those that the plan moves to it
/// count as using its capacity.
public final class AvailableNodes {
    private final Situation situation;
    private final Assignment assignment;
    private final RunningResources running;
    private final CapacityLedger ledger;
    private final Map<Primitive, Node> reserved = new LinkedHashMap<>();
    private final Map<Node, Utilization> roomCache = new HashMap<>();

    public AvailableNodes(PlanReview review) {
        this.situation = review.situation();
        this.assignment = review.assignment();
        this.running = review.running();
        this.ledger = review.analysis().ledger();
    }

    /// Whether the node can run the resource, leaving aside scores, room and other resources.
    public boolean isSuitable(Primitive resource, Node node) {
        return assignment.isAllowed(resource, node)
                && assignment.of(node).isUsable()
                && !situation.of(resource).unfit().exclude(node);
    }

    /// Whether the resource could go to the node: nothing bans it, the node has room, and no resource there excludes it.
    public boolean isOpen(Primitive resource, Node node) {
        return isSuitable(resource, node)
                && !assignment.scores(resource).of(node).isNegative()
                && hasRoom(resource, node)
                && !hasExcludedResource(resource, node);
    }

    /// Whether the resource could run on the node if there were room.
    public boolean lacksOnlyRoom(Primitive resource, Node node) {
        if (!isSuitable(resource, node)) return false;
        // The members of a cloned group keep no scores from their failed attempt to stay.
        boolean lacksRoom =
                resource.top() instanceof Clone
                        && resource.parent().orElseThrow() instanceof Group
                        && assignment.node(resource).isEmpty()
                        && !hasRoom(resource, node);
        for (var contribution : assignment.scores(resource).contributions(node)) {
            if (contribution.cause() == Cause.CAPACITY) lacksRoom = true;
            else if (contribution.amount().isNegative()) return false;
        }
        return lacksRoom && !hasExcludedResource(resource, node);
    }

    /// Counts the resource's utilization on this node in addition to its other nodes.
    public void reserve(Primitive resource, Node node) {
        reserved.put(resource, node);
        roomCache.clear();
    }

    public boolean hasRoom(Primitive resource, Node node) {
        return !situation.countsCapacity() || room(node).suffices(resource.need());
    }

    /// Returns the node's free capacity.
    public Utilization room(Node node) {
        return roomCache.computeIfAbsent(node, _ -> CapacityLedger.free(node, claims(node)));
    }

    private Set<Primitive> claims(Node node) {
        Set<Primitive> claims = ledger.duringPlan(node);
        for (var it : reserved.entrySet()) if (it.getValue() == node) claims.add(it.getKey());
        return claims;
    }

    /// Whether the node has, or gets, a resource with which this one must not run (a colocation of −INFINITY).
    public boolean hasExcludedResource(Primitive resource, Node node) {
        for (Colocation colocation : running.colocations(resource)) {
            if (!colocation.score().isMinusInfinity()) continue;
            Resource other = colocation.partnerOf(resource);
            if (other.primitives().stream().anyMatch(claims(node)::contains)) return true;
        }
        return false;
    }
}
