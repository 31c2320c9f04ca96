package io.systole.scheduler.operation;

import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.plan.Action;
import io.systole.scheduler.plan.ActionReason;
import io.systole.scheduler.plan.FencingRequests;
import io.systole.scheduler.situation.RecoveryNeed;
import java.util.List;

/// Finds nodes that turn out to be lost while operations are planned: a resource has to be stopped there, and the node
/// is offline.
///
/// Such a node has to be fenced, and counts as unclean in all later planning.
final class LostNodes {
    private static final String REASON = "stop is unrunnable";

    private final FencingRequests fencingRequests;
    private Assignment assignment;

    LostNodes(FencingRequests fencingRequests, Assignment assignment) {
        this.fencingRequests = fencingRequests;
        this.assignment = assignment;
    }

    /// The assignment, in which the nodes lost so far are unclean.
    Assignment assignment() {
        return assignment;
    }

    void addIfUnreachable(Action stop) {
        Node node = stop.node().orElseThrow();
        var condition = assignment.of(node);
        if (condition.online() || condition.unclean() || node.isGuest()) return;
        if (!assignment.isManaged(stop.resource().orElseThrow())) return;
        fencingRequests.fencing(node).suggestReason(new ActionReason.Remark(REASON));
        assignment =
                assignment.withLostNodes(
                        List.of(new RecoveryNeed.FencingWanted(node, REASON, false)));
    }
}
