package io.systole.scheduler.facts.situation;

import io.systole.cib.rule.RuleContext.Changes;
import io.systole.cib.status.ClusterShutdown;
import io.systole.cib.status.DiskJob;
import io.systole.cib.status.TicketState;
import io.systole.model.Behavior;
import io.systole.model.Policy;
import io.systole.scheduler.facts.alarm.SuspectedCrash;
import io.systole.scheduler.facts.alarm.UnconfirmedFailure;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.ClusterOptions;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OnDrain;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.migrationhistory.RunningReport;
import io.systole.scheduler.facts.storage.StorageOutage;
import io.systole.scheduler.facts.transfer.ShutdownDeadline;
import io.systole.scheduler.facts.transfer.TransferTimeout;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The state of nodes, resources and tickets that the scheduler derives from the status section of a CIB. `InterpretedStatus`
/// implements it, and all later stages read it.
public interface Situation {
    /// Returns the inventory, including what is known only from histories: removed resources, and instances beyond the maximum.
    Inventory inventory();

    default List<Node> nodes() {
        return inventory().nodes();
    }

    default List<Primitive> primitives() {
        return inventory().primitives();
    }

    default ClusterOptions options() {
        return inventory().options();
    }

    default boolean countsCapacity() {
        return options().countsCapacity();
    }

    /// Whether the policy has the behavior.
    default boolean follows(Behavior behavior) {
        return inventory().policy().has(behavior);
    }

    default boolean isActiveOn(Resource resource, Node node) {
        return of(resource).active().contains(node);
    }

    /// Whether both are active on some node.
    default boolean shareNode(Resource one, Resource other) {
        return !Collections.disjoint(of(one).active(), of(other).active());
    }

    /// Whether the partition has quorum.
    boolean quorate();

    /// Returns the DC, if the CIB names one.
    Optional<Node> dc();

    /// Returns the state of the node.
    NodeCondition of(Node node);

    /// Whether a shutdown of the node itself was requested, not only of its connection.
    boolean isShutdownRequested(Node node);

    /// Returns the state of the resource.
    ResourceActivity of(Resource resource);

    /// Returns the active node that counts as the resource's location. During a half-finished migration that is the source. For a
    /// resource that needn't wait for fencing, it is the first clean node. Otherwise it is the first active node.
    Optional<Node> currentNode(Resource resource);

    /// Like [#currentNode], but ignores a half-finished migration.
    Optional<Node> currentNodeIgnoringMigration(Resource resource);

    /// Returns the hypervisors' reports that the VM runs, under either policy.
    List<RunningReport> runningReports(Primitive vm);

    /// Returns the backup or block job that a migration of the VM should wait for.
    Optional<DiskJob> diskJob(Primitive vm);

    MeasuredMemory memory();

    /// Returns the primitives recorded as running on the node, in the order of reading.
    List<Primitive> runningOn(Node node);

    /// Returns instance attributes as they apply on the node, or without regard to any node.
    default Map<String, String> parameters(Resource resource, Optional<Node> node) {
        return inventory().parameters(resource, node);
    }

    /// Whether the node has any fail counts. Most nodes have none.
    boolean hasFailCounts(Node node);

    /// Returns the fail count for the migration threshold: unexpired failures, including those of the resources that run inside
    /// this one.
    int failCount(Primitive resource, Node node);

    /// Returns the number of unexpired failures of the resource itself.
    int ownFailCount(Primitive resource, Node node);

    /// Whether fencing the node could succeed.
    boolean canFence(Node node);

    /// Returns the actions that the status calls for, such as a fencing or the stop of a failed resource, in the order in
    /// which the status was read. They are not *needs* in the sense of required resources.
    List<RecoveryNeed> recoveryNeeds();

    /// Returns the failed monitors of running resources that don't count as failures, or not yet.
    List<UnconfirmedFailure> unconfirmedFailures();

    /// Returns the outages of storage that are open.
    List<StorageOutage> storageOutages();

    /// Returns an open outage of the resource, or of storage that it needs.
    default Optional<StorageOutage> storageOutage(Primitive resource) {
        return storageOutages().stream().filter(it -> it.affects(resource)).findFirst();
    }

    /// Returns the VMs that count as healthy, although their hypervisor reports them as absent.
    List<SuspectedCrash> suspectedCrashes();

    /// Returns the score changes that result from the histories, in the order of reading.
    List<ScoreChange> scoreChanges();

    /// Returns all histories: by node in natural name order, and for each node in CIB order.
    List<OperationHistory> histories();

    /// Returns the histories of one resource, by node in natural name order.
    List<OperationHistory> histories(Primitive resource);

    /// Returns every primitive that has this id in the configuration or in a node's history, in tree order.
    List<Primitive> knownAs(String historyId);

    /// Returns the failed operations on online nodes, for display.
    List<FailedOperation> failedOperations();

    /// Returns the recorded failures that can be evaluated only after containers have been placed.
    List<DeferredFailure> deferredFailures();

    /// Returns the calculator of parameter digests, by which changed parameters are detected.
    OperationDigests digests();

    /// Returns the states of tickets by id.
    Map<String, TicketState> tickets();

    /// Returns the callback by which a stage reports when the situation may change without a new CIB, for example because
    /// a failure expires. A new plan is due at that time; see [#recheckBy].
    Changes changes();

    /// Like [#changes], for the times at which the results of rules may change.
    Changes ruleChanges();

    /// Returns the earliest future instant in [#changes] and [#ruleChanges].
    Optional<Instant> recheckBy();

    /// Returns the earliest future instant in [#changes] alone.
    Optional<Instant> nextRetry();

    /// Returns the time by which a repetition of the resource's failed monitor must have reported, if one is due.
    default Optional<Instant> repeatedMonitorDue(Primitive resource) {
        return unconfirmedFailures().stream()
                .filter(it -> it.resource() == resource)
                .flatMap(it -> it.resultDue(inventory()).stream())
                .max(Instant::compareTo);
    }

    /// Returns the timeout of a `migrate_to` or `migrate_from` that starts at `begin`: [TransferTimeout], cut short by a
    /// [ShutdownDeadline].
    default Duration migrationTimeout(
            Primitive vm, Node source, Node target, Duration configured, Instant begin) {
        Policy policy = inventory().policy();
        int failures = of(vm).migrations().failuresInARow(target);
        Duration timeout = TransferTimeout.of(policy, vm, configured, failures);
        return policy.has(Behavior.GROW_MIGRATION_TIMEOUT) && of(source).shuttingDown()
                ? ShutdownDeadline.of(source, inventory().options())
                        .limit(timeout, begin, /* isRetry= */ failures > 0)
                : timeout;
    }

    /// Whether the resource is active, has not failed, and is not lost with its node.
    default boolean isServing(Primitive resource) {
        ResourceActivity activity = of(resource);
        return activity.isActive()
                && !activity.failed()
                && activity.active().stream().allMatch(node -> of(node).isReachable());
    }

    /// Whether the resource comes after a failed member of a cloned group. Such an instance is recovered as a whole.
    default boolean followsFailedMember(Primitive resource) {
        return resource.top() instanceof Clone
                && resource.parent().orElse(null) instanceof Group group
                && group.isOrdered()
                && group.members().stream()
                        .takeWhile(it -> it != resource)
                        .anyMatch(it -> of(it).failed() && !of(it).blocked());
    }

    /// Whether the resource is down, or will be unless it leaves a node that shuts down.
    default boolean isDownOrLosesNode(Primitive resource) {
        return !isServing(resource) || isOnLeavingNode(resource);
    }

    /// Whether the resource may be down on purpose: it has `on-drain=stop`, and some node is in standby.
    default boolean mayBeDownForDrain(Primitive resource) {
        return resource.onDrain() == OnDrain.STOP
                && nodes().stream().anyMatch(it -> of(it).standby());
    }

    /// Whether the resource is active on a node that shuts down, where a hold does not last.
    default boolean isOnLeavingNode(Resource resource) {
        return of(resource).active().stream().anyMatch(node -> of(node).shuttingDown());
    }

    /// Returns the hosts for which the first starts after `systole shutdown` wait. Without probes nothing shows since when.
    default Optional<ClusterShutdown.HostWait> hostWait() {
        return inventory()
                .options()
                .shutdown()
                .filter(_ -> inventory().options().startupProbes())
                .flatMap(it -> it.hostWait(now()));
    }

    default Instant now() {
        return inventory().now();
    }
}
