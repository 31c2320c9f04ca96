package io.systole.scheduler.facts.status;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.model.Behavior;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.ArrivalMonitor;
import io.systole.scheduler.facts.situation.BundleAddress;
import io.systole.scheduler.facts.situation.DeferredFailure;
import io.systole.scheduler.facts.situation.OperationDigests;
import io.systole.scheduler.facts.situation.RecoveryNeed;
import java.time.Instant;
import java.util.Optional;

/// Decides which recorded failures no longer count, because they are old or because the parameters have changed since.
///
/// The rules are those of Pacemaker. A failure is old when `failure-timeout` has passed. For the connection to a remote
/// node, `reconnect_interval` takes the place of that timeout.
///
/// Beside the last result, a history keeps a resource's last failure in an entry of its own (`isLastFailure`).
record FailureExpiry(SituationBuilder builder, OperationDigests digests) {

    /// Whether the entry's failure no longer counts. Also requests that the fail count is cleared if necessary.
    boolean hasExpired(Primitive resource, NodeConditionBuilder node, HistoryEntry entry) {
        // Neither a missing agent nor a migration with `on-fail=block` ever expires.
        if (entry.status() == ExecutionStatus.NOT_INSTALLED.code()) return false;
        if (builder.counts.isBlockingMigration(resource, node.node, entry)) return false;
        boolean expired = false;
        int unexpiredFailures = 0;
        var thisEntry = Optional.of(entry);
        long timeout = builder.counts.timeout(resource);
        boolean reconnects = resource.options().reconnectInterval().isPresent();

        if (timeout > 0 && entry.attribute("last-rc-change").isPresent()) {
            long now = builder.inventoryBuilder.now().getEpochSecond();
            boolean old = now >= entry.lastChange() + timeout;
            if (old && !(reconnects && awaitsFencing(resource, entry))) expired = true;
            var count = builder.counts.effective(resource, node.node, thisEntry);
            unexpiredFailures = count.failures();
            // Have the scheduler run again just after the fail count expires.
            long endOfCount = count.lastFailure() + timeout + 1;
            if (unexpiredFailures > 0 && now < endOfCount)
                builder.inventoryBuilder.changes().at(Instant.ofEpochSecond(endOfCount));
        }

        Optional<String> reasonToClear = Optional.empty();
        // The raw count includes expired failures. It expires as a whole, after its latest failure,
        // and until then an old entry still counts.
        if (expired && builder.counts.raw(resource, node.node, thisEntry).failures() > 0) {
            if (unexpiredFailures == 0) reasonToClear = Optional.of("it expired");
            else expired = false;
        } else if (expired && entry.isLastFailure() && reconnects) {
            // As in Pacemaker, such a connection is cleared even though it has no fail count.
            reasonToClear = Optional.of("reconnect interval is set");
        }
        if (reasonToClear.isEmpty() && !expired && isCauseChanged(resource, node.node, entry)) {
            reasonToClear = Optional.of("resource parameters have changed");
        }
        reasonToClear.ifPresent(reason -> clear(resource, node.node, reason));
        return expired && !isStateProbe(entry);
    }

    /// Whether the entry is a recurring monitor of a connection whose remote node has not been fenced yet. Its failure must
    /// not expire, because the node may be reconnected only after the fencing.
    private boolean awaitsFencing(Primitive connection, HistoryEntry entry) {
        if (!builder.inventoryBuilder.options().fencingEnabled()) return false;
        if (!entry.is(Task.MONITOR) || !entry.isRecurring()) return false;
        return connection.remoteNode().filter(node -> !builder.of(node).fenced).isPresent();
    }

    /// Whether the entry is a failed start or monitor, and the resource's parameters have changed since.
    private boolean isCauseChanged(Primitive resource, Node node, HistoryEntry entry) {
        // An arrival monitor is the check after a migration. Its digest includes its check level,
        // so it never matches, and a failure that is to stay as an alert
        // (`on-migration-check-fail=alert`) would be cleared at once.
        if (!entry.isLastFailure() || isAlertOnlyArrivalMonitor(resource, entry)) return false;
        if (!entry.is(Task.START) && !entry.is(Task.MONITOR)) return false;
        if (isOnlySignOfAbsence(resource, node, entry)) return false;
        // The parameters of a bundle's connection may include the address of its container's host,
        // so they can be compared only after placement.
        if (BundleAddress.dependsOnHost(
                resource, () -> builder.inventoryBuilder.parameters(resource, Optional.of(node)))) {
            builder.deferredFailures.add(new DeferredFailure(resource, node, entry));
            return false;
        }
        return digests.haveChanged(resource, node, entry, /* address= */ Optional.empty());
    }

    private boolean isOnlySignOfAbsence(Primitive resource, Node node, HistoryEntry entry) {
        return entry.isUnexpectedAbsence()
                && builder.follows(Behavior.PROBE_AFTER_FAILED_MIGRATION)
                && builder.entries(node, builder.of(resource).name()).stream()
                        .noneMatch(it -> it.isCompleted() && HistoryOrder.isNewer(it, entry));
    }

    private static boolean isAlertOnlyArrivalMonitor(Primitive resource, HistoryEntry entry) {
        return ArrivalMonitor.isResult(entry)
                && ArrivalMonitor.answerOf(resource) == ArrivalMonitor.Answer.ALERT;
    }

    /// Requests that the fail count is cleared. For a connection with `reconnect_interval` this waits for the fencing of
    /// its remote node.
    private void clear(Primitive resource, Node node, String reason) {
        boolean afterFencing =
                resource.options().reconnectInterval().isPresent()
                        && builder.inventoryBuilder.options().fencingEnabled();
        var remote = afterFencing ? resource.remoteNode() : Optional.<Node>empty();
        builder.recoveryNeeds.add(new RecoveryNeed.FailuresExpired(resource, node, reason, remote));
    }

    /// Whether the entry is a probe that has determined the resource's state. Such a result is no failure, so it never
    /// expires.
    private static boolean isStateProbe(HistoryEntry entry) {
        return entry.isProbe()
                && switch (entry.exitCode()) {
                    case ExitCode.OK,
                            ExitCode.NOT_RUNNING,
                            ExitCode.PROMOTED,
                            ExitCode.DEGRADED,
                            ExitCode.DEGRADED_PROMOTED ->
                            true;
                    default -> false;
                };
    }
}
