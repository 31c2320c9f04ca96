package io.systole.scheduler.facts.status;

import io.systole.cib.status.NodeState;
import io.systole.cib.status.ResourceHistory;
import io.systole.model.Behavior;
import io.systole.model.LenientParser;
import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.ClusterOptions.NoQuorum;
import io.systole.scheduler.facts.inventory.InventoryBuilder;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.service.ServiceHealth;
import io.systole.scheduler.facts.service.ServiceWait;
import io.systole.scheduler.facts.situation.FencingReason;
import io.systole.scheduler.facts.situation.OperationDigests;
import java.time.Instant;
import java.util.Optional;

/// Runs the steps that read a CIB's status section, in this order. First come the states of cluster nodes. Then come the
/// histories of all nodes; a remote or guest node is read as soon as the history of its host shows that it is up. Last come the
/// steps that need all histories.
final class StatusInterpreter {
    private final InventoryBuilder inventoryBuilder;
    private final SituationBuilder builder;
    private final RemoteNodeConditions remoteNodes;
    private final HistoryResolver resolver;
    private final HistoryReader histories;
    private final ProbedMigrations migrations;
    private final MigrationStates states;
    private final DisconnectedGuests guests;
    private final FailureHandling failureHandling;

    StatusInterpreter(
            SituationBuilder builder, OperationDigests digests, HistoryResolver resolver) {
        this.builder = builder;
        this.inventoryBuilder = builder.inventoryBuilder;
        this.remoteNodes = new RemoteNodeConditions(builder);
        this.resolver = resolver;
        var expiry = new FailureExpiry(builder, digests);
        this.migrations = new ProbedMigrations(builder);
        this.states = new MigrationStates(builder, migrations);
        this.guests = new DisconnectedGuests(builder, states);
        this.failureHandling = new FailureHandling(builder, resolver, guests);
        this.histories = new HistoryReader(builder, expiry, migrations, resolver, failureHandling);
    }

    void read() {
        for (Node node : inventoryBuilder.nodes()) assumeUnclean(node);
        for (NodeState state : inventoryBuilder.cib().status().nodes()) readState(state);
        // Request fencing for each source or target of an uncertain migration that has left the
        // cluster. This comes first, because the histories of a lost node are read differently.
        inventoryBuilder.forEachPrimitive(migrations::fenceVanishedEnds);
        // A history may show that a connection is up, which makes the history of its node readable
        // in the next pass.
        while (readHistories(/* isLastPass= */ false)) {}
        readHistories(/* isLastPass= */ true);
        failureHandling.stopContainers();
        concludeFromAllHistories();
    }

    /// Runs the steps that need all histories. Each may use the results of the steps before it.
    private void concludeFromAllHistories() {
        // Complete the state of remote and guest nodes, including those whose history was not read.
        for (Node node : inventoryBuilder.nodes()) remoteNodes.settle(node);
        // The host facts depend on which nodes are lost.
        builder.facts.read();
        inventoryBuilder.forEachPrimitive(it -> builder.of(it).migrations = states.of(it));
        // Recover the resources that were not found with their changed parameters.
        histories.recoverMissed();
        // A lost node can't repeat its failed monitors, so they count now.
        histories.confirmFailuresOnUncleanNodes();
        // Leave alone the guest nodes whose VM is in doubt.
        guests.settle();
        // Note for each VM the hosts that can't run it, and the disk job that delays its migration.
        inventoryBuilder.forEachPrimitive(it -> {
            builder.of(it).unfit = builder.facts.unfit(it);
            builder.facts.readJob(it);
        });
        if (inventoryBuilder.policy().has(Behavior.AWAIT_SERVICE_IN_BACKGROUND))
            inventoryBuilder.forEachPrimitive(this::readServiceWait);
    }

    /// Notes whether the VM's first service check after its start is still running, so that its dependants wait.
    private void readServiceWait(Primitive vm) {
        var activity = builder.of(vm);
        boolean isRecovered = activity.failed && !vm.options().unmanaged();
        if (vm.meta(ServiceHealth.CHECK).isEmpty() || isRecovered) return;
        for (Node host : activity.active)
            if (builder.of(host).online)
                ServiceWait.of(vm, host, inventoryBuilder.now())
                        .ifPresent(wait -> {
                            activity.health(vm).await(wait);
                            inventoryBuilder.changes().at(wait.until());
                        });
    }

    /// Marks the node as unclean until its state has been read, because a node without a state may run anything
    /// (`startup-fencing`). Guest nodes are exempt: the history of their VM or container shows whether they are up.
    private void assumeUnclean(Node node) {
        boolean isClusterOrRemoteNode =
                node.isClusterNode()
                        || node.connection().filter(it -> it.launcher().isEmpty()).isPresent();
        var options = inventoryBuilder.options();
        builder.of(node).unclean =
                isClusterOrRemoteNode && options.fencingEnabled() && options.startupFencing();
    }

    private Optional<Node> nodeOf(NodeState state) {
        return state.id()
                .flatMap(inventoryBuilder::nodeWithId)
                .or(() -> state.name().flatMap(inventoryBuilder::node));
    }

    /// Reads a cluster node's attributes and membership. The state of a remote or guest node follows from its connection,
    /// so here only its fencing is read.
    private void readState(NodeState state) {
        if (state.id().isEmpty()) return;
        var found = nodeOf(state);
        if (found.isEmpty()) return;
        var node = builder.of(found.get());
        if (node.node.isPacemakerRemote()) {
            node.fenced = LenientParser.atLeast(state.attribute("node_fenced").orElse("0"), 0) != 0;
            return;
        }
        inventoryBuilder.addTransient(
                node.node, state.transientAttributes(), state.transientUtilization());
        if (isTrue(node.node, "standby")) node.standby = true;
        if (isTrue(node.node, "maintenance")) node.maintenance = true;
        node.unclean = false;
        node.seen = true;
        judgeMembership(node, state);
        if (!inventoryBuilder.cib().hasQuorum()
                && node.online
                && inventoryBuilder.options().noQuorum() == NoQuorum.FENCE) {
            builder.fencing.request(node.node, FencingReason.OfNode.NO_QUORUM);
        }
    }

    static boolean isTrue(Node node, String attribute) {
        return node.attribute(attribute).filter(LenientParser::isTrue).isPresent();
    }

    private void judgeMembership(NodeConditionBuilder node, NodeState state) {
        var membership =
                Membership.of(
                        state,
                        node.node.attribute("shutdown"),
                        node.node.attribute("terminate"),
                        inventoryBuilder.now().getEpochSecond());
        var assessment = membership.assess(inventoryBuilder.options());
        node.shuttingDown = membership.shuttingDown();
        node.online = assessment.online();
        if (assessment.pending()) node.pending = true;
        assessment
                .recheckAt()
                .ifPresent(at -> inventoryBuilder.changes().at(Instant.ofEpochSecond(at)));
        assessment.fencing().ifPresent(demand -> builder.fencing.request(node.node, demand));
        var options = inventoryBuilder.options();
        if (!node.online
                && !node.pending
                && !node.shuttingDown
                && options.fencingEnabled()
                && options.startupFencing()
                && builder.follows(Behavior.FENCE_FORGOTTEN_PEER)
                && ForgottenPeers.includes(inventoryBuilder.cib(), state))
            builder.fencing.request(node.node, FencingReason.OfNode.FORGOTTEN);
        if (!node.online || node.shuttingDown) node.recordScore = Score.MINUS_INFINITY;
    }

    /// Reads the histories of the nodes that have not been read yet, and need not wait.
    ///
    /// @param isLastPass whether to read the nodes that still wait, too. Without fencing their histories are ignored, as in
    ///     Pacemaker, except for a guest node that is only disconnected
    /// @return whether anything was read
    private boolean readHistories(boolean isLastPass) {
        boolean any = false;
        for (NodeState state : inventoryBuilder.cib().status().nodes()) {
            if (state.id().isEmpty() || state.name().isEmpty()) continue;
            var found = nodeOf(state);
            if (found.isEmpty()) continue;
            var node = builder.of(found.get());
            if (node.historyRead) continue;
            boolean readsWithoutWaiting =
                    isLastPass
                            && (inventoryBuilder.options().fencingEnabled()
                                    || guests.isAlive(node.node));
            if (!readsWithoutWaiting && mustWait(node)) continue;
            readHistory(node, state);
            any = true;
        }
        return any;
    }

    /// Whether the node's history can't be read yet, because the node is not known to be up. An offline node is still read
    /// if its history matters: with fencing it shows what may run on a cluster node, and with `shutdown-lock` what is
    /// locked.
    private boolean mustWait(NodeConditionBuilder node) {
        var options = inventoryBuilder.options();
        return switch (node.node.kind()) {
            case CLUSTER -> !options.fencingEnabled() && !options.shutdownLock() && !node.online;
            case REMOTE ->
                    node.node.connection().isEmpty()
                            || (!options.shutdownLock()
                                    && !isStarted(node.node.connection().get()));
            case GUEST, BUNDLE ->
                    node.node.connection().filter(this::isStarted).isEmpty()
                            || node.node.launcher().filter(this::isStarted).isEmpty();
        };
    }

    private boolean isStarted(Primitive resource) {
        return builder.of(resource).role == Role.STARTED;
    }

    private void readHistory(NodeConditionBuilder node, NodeState state) {
        if (node.node.isPacemakerRemote()) {
            remoteNodes.judge(node);
            remoteNodes.readAttributes(node, state);
        }
        node.historyRead = true;
        // A resource that is no longer configured may have run inside a VM or container. Only its
        // history names that launcher.
        boolean hasRemovedWithLauncher = false;
        for (ResourceHistory history : state.resources()) {
            hasRemovedWithLauncher |= histories.read(node, history);
        }
        if (hasRemovedWithLauncher) resolver.findLaunchers(state);
    }
}
