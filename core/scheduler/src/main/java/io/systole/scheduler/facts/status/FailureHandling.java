package io.systole.scheduler.facts.status;

import io.systole.model.Role;
import io.systole.scheduler.facts.inventory.Collective;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OnFail;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.FencingReason;
import io.systole.scheduler.facts.situation.RecoveryNeed;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/// Applies the outcome of a resource's history on one node after it has been replayed: records where the resource is active, and
/// carries out `on-fail` by requesting stops, demotions, bans or fencing.
final class FailureHandling {
    private final SituationBuilder builder;
    private final HistoryResolver resolver;
    private final Evacuations evacuations;
    private final DisconnectedGuests guests;

    /// The containers of bundles that must be stopped.
    private final Deque<Primitive> containersToStop = new ArrayDeque<>();

    FailureHandling(SituationBuilder builder, HistoryResolver resolver, DisconnectedGuests guests) {
        this.builder = builder;
        this.resolver = resolver;
        this.evacuations = new Evacuations(builder);
        this.guests = guests;
    }

    /// @param found the most severe consequence of the failures that still count
    /// @param failedAt when the last of them happened, in epoch seconds, or −1
    void handle(Primitive resource, NodeConditionBuilder node, OnFail found, long failedAt) {
        var activity = builder.of(resource);
        boolean active = activity.role.above(Role.STOPPED);
        if (activity.role != Role.UNKNOWN) recordStateKnown(resource, node.node);
        if (active && !node.online && !node.maintenance && activity.managed)
            fenceLost(resource, node);

        // The fencing of an unclean node recovers its resources, so `on-fail` does not apply there.
        OnFail strategy = node.unclean ? OnFail.IGNORE : found;
        applyOnFail(strategy, resource, node, failedAt);
        if (activity.failed && resource.isConnection()) keepFencingOfRemoteNode(resource);
        if (active) {
            // A failure is recorded as such even on an unclean node, where `on-fail` is ignored.
            builder.recorder.add(resource, node, /* failed= */ found != OnFail.IGNORE);
            switch (strategy) {
                case IGNORE -> {}
                case DEMOTE, BLOCK -> activity.failed = true;
                case RESTART, RESET_REMOTE, RESTART_CONTAINER, BAN, STOP, STANDBY, FENCE ->
                        activity.failToStop();
            }
        } else if (activity.historyId.filter(id -> id.contains(":")).isPresent()) {
            // A history id with a colon names a clone instance. The instance does not run here, so
            // it is free to take another node's history, and must forget this id.
            resolver.forget(resource);
        } else {
            // The resource does not run here, so the stops that were requested so far to recover it
            // on this node become optional.
            builder.recoveryNeeds.add(new RecoveryNeed.StopsNotNeeded(resource, node.node));
        }
        // A stop on the source of a half-finished migration does not stop the resource on the
        // target.
        boolean leftForTarget =
                activity.halfDone.filter(it -> it.source() == node.node).isPresent();
        if (activity.role == Role.STOPPED && !activity.active.isEmpty() && leftForTarget)
            activity.role = Role.STARTED;
    }

    /// Requests the stops of bundles' containers. Call this after all histories have been read, when it is known where they run.
    void stopContainers() {
        for (Primitive container : containersToStop)
            builder.currentNode(container)
                    .ifPresent(node -> builder.requestStop(container, builder.of(node)));
    }

    /// Makes sure that the unclean remote node of a failed connection is fenced. A remote node that is not marked as `seen`
    /// would be spared its fencing if the connection can be reopened.
    private void keepFencingOfRemoteNode(Primitive connection) {
        connection
                .remoteNode()
                .map(builder::of)
                .filter(it -> it.unclean)
                .ifPresent(it -> it.seen = true);
    }

    /// Records that the resource's state on the node is known, so that it needs no probe there. For an anonymous clone
    /// instance this also holds for its group and its clone.
    private void recordStateKnown(Primitive resource, Node node) {
        builder.of(resource).knownOn.add(node);
        Resource at = resource;
        for (Optional<Collective> parent = at.parent();
                !at.isUnique() && parent.isPresent();
                parent = at.parent()) {
            at = parent.get();
            builder.of(at).knownOn.add(node);
        }
    }

    /// Requests fencing for a node that is offline while a resource is still recorded as active on it. A remote node whose
    /// connection has not failed is marked as not seen: its fencing is then revoked if the connection can be opened on
    /// another host.
    private void fenceLost(Primitive resource, NodeConditionBuilder node) {
        // A guest node that is only disconnected, and counts as alive, is not fenced.
        if (guests.isAlive(node.node)) return;
        if (node.node.isGuest()) builder.of(resource).failToStop();
        else if (!builder.inventoryBuilder.options().fencingEnabled()) return;
        boolean mayReconnect =
                node.node.kind() == Node.Kind.REMOTE
                        && node.node.connection().filter(it -> !builder.of(it).failed).isPresent();
        if (mayReconnect) node.seen = false;
        builder.fencing.request(node.node, new FencingReason.Active(resource, mayReconnect));
    }

    private void applyOnFail(
            OnFail strategy, Primitive resource, NodeConditionBuilder node, long failedAt) {
        var activity = builder.of(resource);
        boolean active = activity.role.above(Role.STOPPED);
        switch (strategy) {
            case IGNORE -> {}
            case DEMOTE -> {
                activity.failed = true;
                builder.recoveryNeeds.add(new RecoveryNeed.DemoteWanted(resource, node.node));
            }
            case FENCE ->
                    builder.fencing.request(
                            node.node,
                            evacuations.demand(node, new FencingReason.Failed(resource), failedAt));
            case STANDBY -> node.standbyOnFail = true;
            case BLOCK -> activity.block();
            case BAN -> builder.ban(resource, node.node, "on-fail=migrate");
            case STOP -> activity.requestedRole = Role.STOPPED;
            case RESTART -> {
                if (active) {
                    activity.failToStop();
                    builder.requestStop(resource, node);
                }
            }
            case RESTART_CONTAINER -> restartContainer(resource, node, active);
            case RESET_REMOTE -> resetRemote(resource, node, active);
        }
    }

    /// Recovers a resource by stopping its launcher, the VM or container in which it runs. A resource without a launcher is
    /// stopped itself.
    private void restartContainer(Primitive resource, NodeConditionBuilder node, boolean active) {
        builder.of(resource).failToStop();
        if (resource.launcher().isEmpty()) {
            if (active) builder.requestStop(resource, node);
        } else if (resource.isBundled()) {
            containersToStop.addFirst(resource.launcher().get());
        } else {
            builder.requestStop(resource.launcher().get(), node);
        }
    }

    /// Recovers a failed connection: fences its remote node, and stops the connection. With `reconnect_interval` the
    /// connection stays stopped until the failure expires.
    private void resetRemote(Primitive connection, NodeConditionBuilder node, boolean active) {
        var activity = builder.of(connection);
        activity.failToStop();
        if (builder.inventoryBuilder.options().fencingEnabled()) {
            connection
                    .remoteNode()
                    .filter(it -> it.isPacemakerRemote() && !it.isGuest() && !builder.of(it).fenced)
                    .ifPresent(it ->
                            builder.fencing.request(it, FencingReason.OfNode.CONNECTION_FAILED));
        }
        if (active) builder.requestStop(connection, node);
        if (connection.options().reconnectInterval().isPresent())
            activity.requestedRole = Role.STOPPED;
    }
}
