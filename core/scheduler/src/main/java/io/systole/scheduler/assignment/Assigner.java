package io.systole.scheduler.assignment;

import io.systole.model.Behavior;
import io.systole.model.Role;
import io.systole.scheduler.constraint.Constraints;
import io.systole.scheduler.inventory.ClusterOptions.PlacementStrategy;
import io.systole.scheduler.inventory.Group;
import io.systole.scheduler.inventory.Inventory;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.migrationhistory.MigrationState;
import io.systole.scheduler.placement.Assignment;
import io.systole.scheduler.placement.ForgoneMove;
import io.systole.scheduler.placement.ScoreTables;
import io.systole.scheduler.placement.UtilizationLine;
import io.systole.scheduler.situation.Situation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Assigns all resources to nodes.
///
/// Held resources come first. Connections to remote nodes follow, because they decide what those nodes can do; then all
/// other top-level resources in their order.
public final class Assigner {
    /// So many forgone moves are tried alone, before all are made.
    private static final int MOST_TRIALS = 16;

    private Assigner() {}

    public static Assignment assign(
            Inventory inventory, Situation situation, Constraints constraints, ScoreTables scores) {
        Function<Predicate<Resource>, Assignment> assigning =
                mayForgo ->
                        assign(
                                new AssignmentContext(
                                        inventory, situation, constraints, scores, mayForgo),
                                scores);
        Assignment calm =
                assigning.apply(_ -> inventory.policy().has(Behavior.IGNORE_MERE_PREFERENCES));
        if (calm.forgone().isEmpty()) return calm;
        Set<Primitive> down = withoutNode(inventory, calm);
        if (down.isEmpty()) return calm;
        // A move that lets another resource run is more than a preference.
        Predicate<Assignment> isBetter =
                other -> {
                    var left = withoutNode(inventory, other);
                    return left.size() < down.size() && down.containsAll(left);
                };
        Assignment all = assigning.apply(_ -> false);
        if (!isBetter.test(all)) return calm;
        for (ForgoneMove move :
                calm.forgone().values().stream().distinct().limit(MOST_TRIALS).toList()) {
            Assignment one =
                    assigning.apply(it ->
                            it.primitives().stream()
                                    .map(calm.forgone()::get)
                                    .noneMatch(move::equals));
            if (isBetter.test(one)) return one;
        }
        return all;
    }

    private static Set<Primitive> withoutNode(Inventory inventory, Assignment assignment) {
        return inventory.topLevel().stream()
                .filter(it -> it instanceof Primitive || it instanceof Group)
                .flatMap(it -> it.primitives().stream())
                .filter(it ->
                        assignment.node(it).isEmpty()
                                && it.targetRole() != Role.STOPPED
                                && !it.isRemoved())
                .collect(Collectors.toSet());
    }

    private static Assignment assign(AssignmentContext context, ScoreTables scores) {
        var inventory = context.inventory;
        var builder = context.builder;
        List<Resource> topLevel =
                inventory.options().placement() == PlacementStrategy.DEFAULT
                        ? inventory.topLevel()
                        : ResourceOrder.sorted(inventory.topLevel(), context);

        var loads = builder.loads();
        for (var node : loads.withReportedCapacity())
            builder.note(new UtilizationLine.Original(node, loads.free(node)));
        scores.holds().all().forEach(builder::hold);
        if (inventory.options().placement() != PlacementStrategy.DEFAULT)
            for (Resource resource : topLevel)
                resource.forEachPrimitive(primitive -> reserve(primitive, context));
        if (inventory.hasRemoteNodes()) assignConnections(topLevel, context);
        for (Resource resource : topLevel)
            if (!isConnection(resource))
                context.assign(resource, Optional.empty(), AssignmentMode.FINAL);
        for (var node : loads.withReportedCapacity())
            builder.note(new UtilizationLine.Remaining(node, loads.free(node)));
        return builder.freeze(topLevel, context.preferences.isComplete());
    }

    /// A resource that is migrating to a node, or has to stay on one, takes its capacity there before anything else is
    /// placed.
    private static void reserve(Primitive resource, AssignmentContext context) {
        context.situation
                .of(resource)
                .requiredNode()
                .filter(_ -> context.builder.nextRole(resource) != Role.STOPPED)
                .ifPresent(node -> context.builder.reserve(resource, node));
    }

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
