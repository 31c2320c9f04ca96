package io.systole.scheduler.placement.assignment;

import io.systole.model.Behavior;
import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.ScoreTables;
import io.systole.scheduler.placement.decision.UtilizationLine;
import java.util.List;
import java.util.Optional;

/// Assigns all resources to nodes, given their initial scores. This is the entry point of the placement stage.
///
/// Held resources come first. Connections to remote nodes follow, because they decide what those nodes can do; then all
/// other top-level resources in their order.
public final class Assigner {
    private Assigner() {}

    public static Assignment assign(
            Inventory inventory, Situation situation, Constraints constraints, ScoreTables scores) {
        var context = new AssignmentContext(inventory, situation, constraints, scores);
        var builder = context.builder;
        // With the default `placement-strategy`, utilization is ignored: nothing is sorted or
        // reserved.
        List<Resource> topLevel =
                !inventory.options().countsCapacity()
                        ? inventory.topLevel()
                        : ResourceOrder.sorted(inventory.topLevel(), context);

        // The free capacity before and after placement is recorded only for display.
        var loads = builder.loads();
        for (var node : loads.withReportedCapacity())
            builder.note(new UtilizationLine.Original(node, loads.free(node)));
        scores.holds().all().forEach(builder::hold);
        if (inventory.options().countsCapacity())
            for (Resource resource : topLevel)
                resource.forEachPrimitive(primitive -> reserve(primitive, context));
        if (inventory.hasRemoteNodes()) assignConnections(topLevel, context);
        for (Resource resource : topLevel)
            if (!isConnection(resource))
                context.assign(resource, /* wanted= */ Optional.empty(), AssignmentMode.FINAL);
        for (var node : loads.withReportedCapacity())
            builder.note(new UtilizationLine.Remaining(node, loads.free(node)));
        return builder.freeze(topLevel, context.preferences.isComplete());
    }

    /// A resource that is migrating to a node, or has to stay on one, takes its capacity there before anything else is
    /// placed. Under `continuity` that includes a resource that the cluster may not stop, wherever it is active.
    private static void reserve(Primitive resource, AssignmentContext context) {
        var activity = context.situation.of(resource);
        Optional<Node> required = context.builder.requiredNode(resource);
        if (required.isPresent()) context.builder.reserve(resource, required.get());
        else if (!activity.managed() && context.inventory.policy().has(Behavior.BALANCE_CALMLY))
            for (Node node : activity.active())
                if (context.situation.currentNode(resource).orElseThrow() == node)
                    context.builder.reserve(resource, node);
                else context.builder.loads().reserve(node, resource.need());
    }

    /// Places the connections to remote nodes. A connection whose migration is half done prefers the target of that
    /// migration.
    private static void assignConnections(List<Resource> topLevel, AssignmentContext context) {
        for (Resource resource : topLevel) {
            if (!isConnection(resource)) continue;
            var target =
                    context.situation
                            .of(resource)
                            .halfDone()
                            .map(MigrationState.AwaitingArrival::target);
            context.assign(resource, target, AssignmentMode.FINAL);
        }
    }

    private static boolean isConnection(Resource resource) {
        return resource instanceof Primitive primitive && primitive.isConnection();
    }
}
