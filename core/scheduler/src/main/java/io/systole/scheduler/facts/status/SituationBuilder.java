package io.systole.scheduler.facts.status;

import io.systole.cib.status.ClusterShutdown;
import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.OperationHistories;
import io.systole.model.Behavior;
import io.systole.model.Interval;
import io.systole.model.Score;
import io.systole.scheduler.facts.alarm.UnconfirmedFailure;
import io.systole.scheduler.facts.inventory.InventoryBuilder;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.migrationhistory.DomainReports;
import io.systole.scheduler.facts.migrationhistory.MigrationAttempt;
import io.systole.scheduler.facts.situation.DeferredFailure;
import io.systole.scheduler.facts.situation.FailedOperation;
import io.systole.scheduler.facts.situation.FencingReason;
import io.systole.scheduler.facts.situation.RecoveryNeed;
import io.systole.scheduler.facts.situation.ScoreChange;
import io.systole.scheduler.facts.storage.StorageOutage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The shared state of all classes that read the status: the histories, a builder for each node and resource, and lists
/// of what was found.
final class SituationBuilder {
    private static final Interval STORAGE_RETRY = new Interval(30_000);

    final InventoryBuilder inventoryBuilder;
    final OperationHistories histories;
    final DomainReports domains;
    final StorageHistories storage;
    final ActivityRecorder recorder = new ActivityRecorder(this);
    final FencingDemands fencing = new FencingDemands(this);
    final FailureCounts counts = new FailureCounts(this);
    final HostFacts facts = new HostFacts(this);
    final List<RecoveryNeed> recoveryNeeds = new ArrayList<>();
    final List<UnconfirmedFailure> unconfirmedFailures = new ArrayList<>();
    final List<ScoreChange> scoreChanges = new ArrayList<>();
    final List<FailedOperation> failedOperations = new ArrayList<>();
    final List<DeferredFailure> deferredFailures = new ArrayList<>();
    private final Set<FailureName> listedFailures = new HashSet<>();
    private final List<@Nullable NodeConditionBuilder> nodes = new ArrayList<>();
    private final List<@Nullable ActivityBuilder> resources = new ArrayList<>();

    private record FailureName(String key, Node node) {}

    SituationBuilder(InventoryBuilder inventoryBuilder, List<StorageOutage> outages) {
        this.storage = new StorageHistories(inventoryBuilder.policy(), outages);
        this.inventoryBuilder = inventoryBuilder;
        this.histories = new OperationHistories(inventoryBuilder.cib().status());
        this.domains = new DomainReports(inventoryBuilder, histories);
    }

    boolean follows(Behavior behavior) {
        return inventoryBuilder.policy().has(behavior);
    }

    /// Returns the node's history of the resource with this name, in document order.
    List<HistoryEntry> entries(Node node, String name) {
        return histories.entries(node.name().value(), name);
    }

    NodeConditionBuilder of(Node node) {
        while (nodes.size() <= node.index()) nodes.add(null);
        var builder = nodes.get(node.index());
        if (builder == null) {
            builder = new NodeConditionBuilder(node);
            nodes.set(node.index(), builder);
        }
        return builder;
    }

    ActivityBuilder of(Resource resource) {
        while (resources.size() <= resource.index()) resources.add(null);
        var builder = resources.get(resource.index());
        if (builder == null) {
            builder = new ActivityBuilder(resource);
            if (follows(Behavior.FOLLOW_UNMANAGED_PARENT)) builder.followUnmanagedParent();
            if (mayBootLate(resource)) builder.failureTimeout = STORAGE_RETRY;
            resources.set(resource.index(), builder);
        }
        return builder;
    }

    /// Whether the resource is storage whose server may boot more slowly than the hosts after `systole shutdown`. One failed start
    /// would keep it off a host for good.
    private boolean mayBootLate(Resource resource) {
        return inventoryBuilder
                        .options()
                        .shutdown()
                        .filter(it ->
                                it.phase() instanceof ClusterShutdown.Phase.Rebooted
                                        && it.isReturning(inventoryBuilder.now()))
                        .isPresent()
                && resource instanceof Primitive it
                && it.agent().isStorage()
                && !resource.options().failureTimeout().isRecurring();
    }

    /// Requests a stop of the resource. If it is managed and the node can no longer run the stop, its fencing is requested
    /// too, unless the node is unclean, and so due for fencing already. An offline guest node counts as unreachable only if
    /// its VM must be restarted (`needsReset`).
    void requestStop(Primitive resource, NodeConditionBuilder node) {
        recoveryNeeds.add(new RecoveryNeed.StopWanted(resource, node.node));
        boolean unreachable = !node.online && (!node.node.isGuest() || node.needsReset);
        if (unreachable && of(resource).managed && !node.unclean) {
            fencing.request(node.node, FencingReason.OfNode.STOP_IMPOSSIBLE);
        }
    }

    /// Bans this resource and all its descendants.
    void ban(Resource resource, Node node, String reason) {
        scoreChanges.add(new ScoreChange.Add(resource, node, Score.MINUS_INFINITY, reason));
    }

    /// Bans the resource, or the whole clone if its instances are anonymous.
    void banOwner(Resource resource, Node node, String reason) {
        ban(resource.uniqueOwner(), node, reason);
    }

    /// Lists a failure once per operation and node. Failures on offline nodes are ignored.
    ///
    /// @param masked whether the entry is a probe whose failure only means that the resource isn't installed there
    void recordFailure(
            Primitive resource, NodeConditionBuilder node, HistoryEntry entry, boolean masked) {
        if (!node.online || !listedFailures.add(new FailureName(entry.key(), node.node))) return;
        failedOperations.add(new FailedOperation(resource, node.node, entry, masked));
    }

    /// Returns the node on which the resource counts as running. During a half-finished migration that is the source.
    Optional<Node> currentNode(Resource resource) {
        var builder = of(resource);
        var source = builder.halfDone.map(MigrationAttempt::source);
        if (source.isPresent() && builder.active.contains(source.get())) return source;
        return currentNodeIgnoringMigration(resource);
    }

    /// Returns the first node on which the resource is active. If the resource doesn't require fencing, a node that is
    /// online and clean is preferred.
    Optional<Node> currentNodeIgnoringMigration(Resource resource) {
        var builder = of(resource);
        if (!resource.options().requires().needsFencing()) {
            for (Node node : builder.active) if (of(node).isClean()) return Optional.of(node);
        }
        return builder.active.isEmpty() ? Optional.empty() : Optional.of(builder.active.getFirst());
    }
}
