package io.systole.scheduler.actions.operation;

import static io.systole.scheduler.actions.plan.ActionOrder.side;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.Action;
import io.systole.scheduler.actions.plan.OrderFlag;
import io.systole.scheduler.actions.planning.Planning;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.Optional;

/// Clears the fail counts of resources that were removed from the configuration.
public final class RemovedFailCounts {
    private RemovedFailCounts() {}

    /// Plans the clearing on each online node, before the stop of the resource. As in Pacemaker, nothing is cleared if the
    /// cluster is set not to stop removed resources.
    public static void clear(Planning planning) {
        var situation = planning.situation();
        var assignment = planning.assignment();
        if (!situation.options().stopRemoved()) return;
        for (Resource resource : assignment.topLevel()) {
            if (!(resource instanceof Primitive primitive) || !primitive.isRemoved()) continue;
            for (Node node : situation.nodes()) {
                if (!assignment.of(node).online() || situation.ownFailCount(primitive, node) == 0)
                    continue;
                Action clear =
                        RecoveryActions.clearFailures(
                                planning, primitive, node, /* afterFencingOf= */ Optional.empty());
                planning.draft().order(clear, side(primitive, Task.STOP), OrderFlag.PLAIN);
            }
        }
    }
}
