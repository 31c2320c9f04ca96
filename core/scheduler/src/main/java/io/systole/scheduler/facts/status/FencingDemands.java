package io.systole.scheduler.facts.status;

import io.systole.scheduler.facts.inventory.ClusterOptions.NoQuorum;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.FencingReason;
import io.systole.scheduler.facts.situation.NodeCondition.FencingDemand;
import io.systole.scheduler.facts.situation.RecoveryNeed;
import java.util.BitSet;
import java.util.Optional;

/// Records requests to fence a node while the status is being read, and decides whether fencing it could succeed.
record FencingDemands(SituationBuilder builder) {

    void request(Node node, FencingReason reason) {
        request(node, new FencingDemand(reason, /* considerPriorityDelay= */ false));
    }

    /// Records a request. A guest node is fenced by restarting its launcher. Any other node becomes unclean, and a remote
    /// node with a managed connection also needs that connection restarted (`needsReset`). A node keeps the first reason it
    /// gets, unless a later one ends its evacuation.
    void request(Node node, FencingDemand demand) {
        var condition = builder.of(node);
        if (node.isGuest() && node.launcher().isPresent()) {
            resetGuest(condition, node.launcher().get());
        } else if (node.connection().filter(this::hasLostItsLauncher).isPresent()) {
            // There is no VM or container to restart, so only the connection can be stopped.
            builder.of(node.connection().get()).failToStop();
        } else if (node.isPacemakerRemote()) {
            boolean unmanaged = node.connection().filter(it -> !builder.of(it).managed).isPresent();
            if (!unmanaged) condition.needsReset = true;
            condition.unclean = true;
            record(condition, demand);
        } else if (!condition.unclean) {
            condition.unclean = true;
            record(condition, demand);
        } else if (condition.isBeingEvacuated() && demand.evacuateUntil().isEmpty()) {
            // This demand leaves the VMs no time to migrate away, so it replaces the one that did.
            condition.fencing = Optional.of(demand);
        }
    }

    /// Marks the launcher as failed in a way that only a stop can recover (`failToStop`), which restarts the guest node. A
    /// launcher that has failed already is recovered anyway, and an unmanaged one must not be touched.
    private void resetGuest(NodeConditionBuilder guest, Primitive launcher) {
        var activity = builder.of(launcher);
        if (activity.failed || !activity.managed) return;
        guest.needsReset = true;
        activity.failToStop();
    }

    /// Whether the connection belongs to a removed guest node, and the VM or container of that node is unknown.
    private boolean hasLostItsLauncher(Primitive connection) {
        return connection.isRemoved()
                && builder.of(connection).removedWithLauncher
                && connection.launcher().isEmpty();
    }

    private void record(NodeConditionBuilder node, FencingDemand demand) {
        builder.recoveryNeeds.add(
                new RecoveryNeed.FencingWanted(
                        node.node, demand.reason(), demand.considerPriorityDelay()));
        if (node.fencing.isEmpty()) node.fencing = Optional.of(demand);
    }

    /// Whether fencing the node could succeed, by Pacemaker's rules. Without quorum only an online node can be fenced,
    /// unless `no-quorum-policy` is `ignore`. A guest node can be fenced unless its VM is on an offline host that can't be.
    boolean isPossible(Node node) {
        return isPossible(node, new BitSet());
    }

    /// @param visited the guest nodes visited so far. A guest that is recorded as running inside itself can't be fenced
    private boolean isPossible(Node node, BitSet visited) {
        if (node.isGuest() && node.launcher().isPresent()) {
            if (visited.get(node.index())) return false;
            visited.set(node.index());
            return isPossibleForGuest(node.launcher().get(), visited);
        }
        var inventoryBuilder = builder.inventoryBuilder;
        var options = inventoryBuilder.options();
        if (!options.fencingEnabled() || !inventoryBuilder.hasFenceDevice()) return false;
        if (inventoryBuilder.cib().hasQuorum() || options.noQuorum() == NoQuorum.IGNORE)
            return true;
        if (!builder.of(node).online) return false;
        // Without quorum, a remote node also needs `fence-remote-without-quorum`, or all hosts that
        // could run its connection.
        return !node.isPacemakerRemote()
                || options.fenceRemoteWithoutQuorum()
                || allHostsAreOnline(node);
    }

    private boolean isPossibleForGuest(Primitive launcher, BitSet visited) {
        for (Node host : builder.of(launcher).active) {
            if (!builder.of(host).online && !isPossible(host, visited)) return false;
        }
        return true;
    }

    /// Whether every node that may run the connection is online. As in Pacemaker, these are the nodes that existed when the
    /// connection was created, except bundle nodes. In an asymmetric cluster they are not known yet, so none counts.
    private boolean allHostsAreOnline(Node remote) {
        var connection = remote.connection();
        if (connection.isEmpty() || !builder.inventoryBuilder.options().symmetric()) return true;
        for (Node host : builder.inventoryBuilder.nodes()) {
            boolean mayHost =
                    host.index() < connection.get().nodesAtCreation()
                            && host.kind() != Node.Kind.BUNDLE;
            if (mayHost && !builder.of(host).online) return false;
        }
        return true;
    }
}
