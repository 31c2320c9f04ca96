package io.systole.scheduler.order.graph;

import io.systole.model.Task;
import io.systole.scheduler.actions.plan.MigrationMeta;
import io.systole.scheduler.actions.plan.PlannedAction;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.ResourceActivity;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.transition.Step;
import io.systole.transition.Step.Kind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;

/// Converts a [PlannedAction] to a [Step] of the transition graph, with its node, its parameters and the names by which
/// Pacemaker's executors know it.
final class StepWriter {
    private final Situation situation;
    private final Assignment assignment;
    private final StepAttributes attributes;
    private final RemoteRoutes routes;

    StepWriter(Situation situation, Assignment assignment) {
        this.situation = situation;
        this.assignment = assignment;
        this.routes = new RemoteRoutes(situation, assignment);
        this.attributes = new StepAttributes(situation, assignment, routes);
    }

    /// @param followsArrival whether one of the action's inputs completes a migration of the same resource
    Step write(PlannedAction action, boolean followsArrival) {
        Kind kind = kindOf(action);
        // Pseudo-steps have no node, except the fencing of a guest node.
        boolean showsNode = kind != Kind.PSEUDO || action.is(Task.FENCE);
        Optional<Node> node = showsNode ? action.node() : Optional.empty();
        return new Step(
                action.id(),
                kind,
                action.task(),
                executorKey(action),
                /* internalKey= */ historyId(action).map(_ -> action.key()),
                node.map(target -> new Step.Target(target.name().value(), target.id())),
                node.flatMap(_ -> routes.router(action)).map(router -> router.name().value()),
                shutdownLock(action),
                kind == Kind.PSEUDO ? Optional.empty() : action.primitive().map(this::resourceName),
                attributes.of(action, showsNode),
                showsNode ? downedNodes(action, followsArrival) : List.of(),
                action.is(Task.MAINTENANCE_NODES) ? maintenanceChanges() : new LinkedHashMap<>());
    }

    /// Returns the new maintenance mode of each remote or guest node whose recorded mode differs, by node id.
    private SequencedMap<String, Boolean> maintenanceChanges() {
        var changes = new LinkedHashMap<String, Boolean>();
        for (Node node : situation.nodes()) {
            var condition = assignment.of(node);
            if (node.isPacemakerRemote()
                    && condition.maintenance() != condition.contact().recordedMaintenance()) {
                changes.put(node.id(), condition.maintenance());
            }
        }
        return changes;
    }

    private static Kind kindOf(PlannedAction action) {
        if (action.isPseudo()) return Kind.PSEUDO;
        return switch (action.task()) {
            case Task.FENCE, Task.SHUTDOWN, Task.CLEAR_FAILCOUNT, Task.FORGET_HISTORY ->
                    Kind.CLUSTER;
            default -> Kind.RESOURCE;
        };
    }

    /// Returns the resource's name in the histories, if that differs from its id, as it does for anonymous clone instances.
    private Optional<String> historyId(PlannedAction action) {
        return action.resource().flatMap(resource -> situation.of(resource).historyId());
    }

    /// Returns the operation key as the executor knows it: `NAME_TASK_INTERVAL`, with the resource's name in the histories.
    /// That is the action's own key unless the name differs from the resource's id. Notifications and the monitor after a
    /// migration have keys of a special form, and a cancellation has the key of the operation that it cancels.
    private String executorKey(PlannedAction action) {
        var history = historyId(action);
        if (history.isEmpty()) return action.key();
        if (action.is(Task.NOTIFY)) {
            return history.get()
                    + "_"
                    + action.meta().get("notify_type")
                    + "_notify_"
                    + action.meta().get("notify_operation")
                    + "_0";
        }
        if (action.meta().containsKey(MigrationMeta.CHECK))
            return history.get() + "_" + MigrationMeta.CHECK + "_0";
        return history.get()
                + "_"
                + action.cancelledTask().orElse(action.task())
                + "_"
                + action.intervalMillis();
    }

    /// Returns the time since which `shutdown-lock` binds the resource to the step's node. As in Pacemaker, only the stop
    /// carries that time while the node shuts down.
    private OptionalLong shutdownLock(PlannedAction action) {
        if (action.resource().isEmpty() || action.node().isEmpty()) return OptionalLong.empty();
        ResourceActivity.Lock lock = assignment.locks().get(action.resource().get());
        if (lock == null || lock.node() != action.node().get()) return OptionalLong.empty();
        if (assignment.of(lock.node()).shuttingDown() && !action.is(Task.STOP))
            return OptionalLong.empty();
        return OptionalLong.of(lock.since());
    }

    /// Returns the resource's `id` and `long-id` as Pacemaker writes them. An anonymous instance has an `id` without the
    /// instance number, and a removed resource has the name from its history. Only these two kinds have a `long-id`.
    private Step.ResourceName resourceName(Primitive resource) {
        var agent = resource.agent();
        Optional<String> history = situation.of(resource).historyId();
        String id = resource.id();
        Optional<String> longId = Optional.empty();
        if (resource.isRemoved() && history.isPresent()) {
            id = history.get();
            longId = Optional.of(resource.id());
        } else if (!resource.isUnique()) {
            id = resource.baseId();
            longId =
                    Optional.of(
                            history.filter(name -> !name.equals(resource.baseId()))
                                    .orElse(resource.id()));
        }
        return new Step.ResourceName(
                "primitive", id, longId, agent.standard(), agent.provider(), agent.type());
    }

    /// Returns the ids of the nodes that the step is expected to bring down. A fenced host takes its guest nodes with it.
    /// The stop of a connection takes its remote node down, unless that stop only cleans up after a migration.
    private List<String> downedNodes(PlannedAction action, boolean followsArrival) {
        if (action.node().isEmpty()) return List.of();
        Node node = action.node().get();
        if (action.is(Task.SHUTDOWN)) return List.of(node.id());
        if (action.is(Task.FENCE)) {
            String operation = action.meta().getOrDefault("stonith_action", "");
            if (!operation.equals("off") && !operation.equals("reboot")) return List.of();
            var ids = new ArrayList<String>();
            ids.add(node.id());
            for (Primitive running : situation.runningOn(node)) {
                running.remoteNode().filter(Node::isGuest).ifPresent(guest -> ids.add(guest.id()));
            }
            return List.copyOf(ids);
        }
        boolean disconnects =
                action.is(Task.STOP) && !followsArrival && action.isOf(Primitive::isConnection);
        return disconnects ? List.of(action.resource().map(Resource::id).orElseThrow()) : List.of();
    }
}
