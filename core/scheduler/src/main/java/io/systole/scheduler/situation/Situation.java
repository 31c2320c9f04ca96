package io.systole.scheduler.situation;

import io.systole.cib.rule.RuleContext.Changes;
import io.systole.cib.status.TicketState;
import io.systole.model.Behavior;
import io.systole.model.Policy;
import io.systole.scheduler.alarm.UnconfirmedFailure;
import io.systole.scheduler.inventory.Inventory;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.migrationhistory.RunningReport;
import io.systole.scheduler.migrationhistory.ShutdownDeadline;
import io.systole.scheduler.migrationhistory.TransferTimeout;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The current state of nodes, resources and tickets.
public interface Situation {
    /// The inventory including what only history knows: removed resources, and instances beyond the maximum.
    Inventory inventory();

    boolean quorate();

    /// The DC (designated controller), if the document names one.
    Optional<Node> coordinator();

    NodeCondition of(Node node);

    /// Whether a shutdown of the node itself was requested, not only of its connection.
    boolean isShutdownRequested(Node node);

    ResourceActivity of(Resource resource);

    /// The active node that counts as the resource's location: during a half-finished migration the source; for a
    /// resource that needn't wait for fencing the first clean node; otherwise the first.
    Optional<Node> currentNode(Resource resource);

    /// The same, but ignores a half-finished migration.
    Optional<Node> currentNodeIgnoringMigration(Resource resource);

    /// What the hypervisors report of the VM, whatever the policy makes of it.
    List<RunningReport> runningReports(Primitive vm);

    /// Primitives recorded as running on the node, in the order of reading.
    List<Primitive> runningOn(Node node);

    /// Instance attributes as they apply on the node, or without regard to any node.
    default Map<String, String> parameters(Resource resource, Optional<Node> node) {
        return inventory().parameters(resource, node);
    }

    /// Whether the node has any fail counts. Most nodes have none.
    boolean hasFailCounts(Node node);

    /// Fail count for the migration threshold: unexpired failures, including those of resources it contains.
    int failCount(Primitive resource, Node node);

    /// Unexpired failures of the resource itself.
    int ownFailCount(Primitive resource, Node node);

    /// Whether fencing the node could succeed.
    boolean canFence(Node node);

    List<RecoveryNeed> findings();

    /// Failed monitors of running resources that don't count as failures, or not yet.
    List<UnconfirmedFailure> alarms();

    List<ScoreChange> scoreChanges();

    /// Histories by node in natural name order, for each node in document order.
    List<OperationHistory> histories();

    /// Those of one resource, in the same order.
    List<OperationHistory> histories(Primitive resource);

    /// Every primitive that has this id or is known to a node by it, in tree order.
    List<Primitive> knownAs(String historyId);

    List<FailedOperation> failedOperations();

    /// Recorded failures that can be checked only after containers have been placed.
    List<DeferredFailure> deferredChecks();

    OperationDigests digests();

    /// The states of tickets by id.
    Map<String, TicketState> tickets();

    /// Receives instants at which the situation may change without a new document.
    Changes changes();

    /// Receives such instants that rules name.
    Changes ruleChanges();

    /// The earliest of all these instants that is in the future.
    Optional<Instant> recheckBy();

    /// The same, without those that rules name.
    Optional<Instant> nextRetry();

    /// The timeout of a `migrate_to` or `migrate_from` that begins then: [TransferTimeout], cut short by a [ShutdownDeadline].
    default Duration migrationTimeout(
            Primitive vm, Node source, Node target, Duration configured, Instant begin) {
        Policy policy = inventory().policy();
        int failures = of(vm).migrations().failuresInARow(target);
        Duration timeout = TransferTimeout.of(policy, vm, configured, failures);
        return policy.has(Behavior.GROW_MIGRATION_TIMEOUT) && of(source).shuttingDown()
                ? ShutdownDeadline.of(source, inventory().options())
                        .limit(timeout, begin, failures > 0)
                : timeout;
    }

    default Instant now() {
        return inventory().now();
    }
}
