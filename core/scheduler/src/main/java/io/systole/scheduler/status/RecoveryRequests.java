package io.systole.scheduler.status;

import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.situation.FencingReason;
import io.systole.scheduler.situation.RecoveryNeed;

/// Records the stops and demotions that failed resources need as [RecoveryNeed]s, while the status is being read.
final class RecoveryRequests {
    private final SituationBuilder builder;
    private final FencingDemands fencing;

    RecoveryRequests(SituationBuilder builder, FencingDemands fencing) {
        this.builder = builder;
        this.fencing = fencing;
    }

    FencingDemands fencing() {
        return fencing;
    }

    /// Requests a stop of the resource. If it is managed and the node can no longer run the stop, its fencing is requested
    /// too, unless the node is unclean, and so due for fencing already. An offline guest node counts as unreachable only if
    /// its VM must be restarted (`needsReset`).
    void stop(Primitive resource, NodeConditionBuilder node) {
        builder.recoveryNeeds.add(new RecoveryNeed.StopWanted(resource, node.node));
        boolean unreachable = !node.online && (!node.node.isGuest() || node.needsReset);
        if (unreachable && builder.of(resource).managed && !node.unclean) {
            fencing.request(node.node, FencingReason.OfNode.STOP_IMPOSSIBLE);
        }
    }

    void demote(Primitive resource, Node node) {
        builder.recoveryNeeds.add(new RecoveryNeed.DemoteWanted(resource, node));
    }
}
