package io.systole.scheduler.facts.status;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.Behavior;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.OnFail;
import io.systole.scheduler.facts.inventory.OperationOptions;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.ArrivalMonitor;
import io.systole.scheduler.facts.migrationhistory.ChangeMonitor;
import io.systole.scheduler.facts.situation.FailedOperation;
import io.systole.scheduler.facts.situation.ResourceActivity.Pending;
import io.systole.scheduler.facts.situation.ScoreChange;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Replays the operations of one resource on one node, oldest first, to find its current role and the failures that still
/// count. [HistoryReader] feeds it the entries, and [FailureHandling] acts on the result.
///
/// The basic rules are Pacemaker's. The special entries that [#read] handles first belong to features of `continuity`.
final class HistoryReplay {
    private final SituationBuilder builder;
    private final FailureExpiry expiry;
    private final Primitive resource;
    private final ActivityBuilder activity;
    private final NodeConditionBuilder node;

    /// Knows the migrations whose outcome probes decide. Its `cancelsFailures` is true of a successful probe or
    /// `migrate_to` under `continuity`: either shows that the resource has recovered, even if its start's entry is gone.
    private final ProbedMigrations migrations;

    /// Collects the entries of recurring operations that must be scheduled again, although they are recorded as started.
    private final Set<HistoryEntry> rescheduled;

    /// The most severe `on-fail` of the failures that still count.
    private OnFail strategy = OnFail.IGNORE;

    private @Nullable HistoryEntry lastFailure;

    HistoryReplay(
            SituationBuilder builder,
            FailureExpiry expiry,
            ProbedMigrations migrations,
            Primitive resource,
            NodeConditionBuilder node,
            Set<HistoryEntry> rescheduled) {
        this.builder = builder;
        this.expiry = expiry;
        this.resource = resource;
        this.activity = builder.of(resource);
        this.node = node;
        this.migrations = migrations;
        this.rescheduled = rescheduled;
    }

    /// Returns the most severe consequence of the failures that still count.
    OnFail strategy() {
        return strategy;
    }

    /// Returns when the last failure happened, in epoch seconds, or −1.
    long lastFailureAt() {
        return lastFailure == null ? -1 : lastFailure.lastChange();
    }

    /// Applies the next entry to the state of the resource.
    void read(HistoryEntry entry) {
        if (!isUsable(entry)) return;
        boolean expired = expiry.hasExpired(resource, node, entry);
        // The entry belongs to an uncertain migration, whose outcome the probes decide.
        if (migrations.evaluates(resource, node.node, entry)) {
            noteWithoutEvaluation(entry);
            return;
        }
        if (ChangeMonitor.isResult(entry)) {
            noteChangeMonitor(entry);
            return;
        }
        if (isUnanswered(entry)) {
            rescheduled.add(entry);
            return;
        }
        // The monitor after a migration shows that the resource is here, even if its check fails.
        if (ArrivalMonitor.isResult(entry) && isOnlyReported(entry)) {
            if (!expired) noteWithoutEvaluation(entry);
            // The monitor may have replaced the only entry that showed the resource here.
            raiseToActive();
            if (migrations.cancelsFailures(entry)) forgetFailure();
            return;
        }
        // A masked probe failed only because the agent or its configuration is missing on the node.
        // It counts as "not running", and bans the resource from the node.
        boolean masked = FailedOperation.isMaskedProbe(entry) && !resource.isBundled();
        var result = OperationResult.of(entry, expired, activity.managed, masked);
        applyObservation(entry, result, expired);
        if (expired && discardExpired(entry, result, masked)) return;
        if (masked) {
            applyExitCode(entry, entry.expectedExitCode(), /* masked= */ true);
            builder.recordFailure(resource, node, entry, /* masked= */ true);
            builder.banOwner(resource, node.node, "not installed there");
            return;
        }
        applyStatus(entry, result);
    }

    /// Applies the result of a [ChangeMonitor], which tests changed parameters on a healthy resource. Its entry has
    /// replaced that of the start. The result concerns only the new parameters, so the resource counts as running even if
    /// the monitor has failed.
    private void noteChangeMonitor(HistoryEntry entry) {
        activity.role =
                entry.expectedExitCode() == ExitCode.PROMOTED
                        ? Role.PROMOTED
                        : activity.activeRole();
        forgetFailure();
    }

    /// Whether a monitor has no result because the executor on its node ended. The resource need not have failed, so under
    /// `continuity` it is monitored again instead of being restarted.
    private boolean isUnanswered(HistoryEntry entry) {
        return builder.follows(Behavior.RETRY_FAILED_MONITOR)
                && entry.status() == ExecutionStatus.NOT_CONNECTED.code()
                && entry.is(Task.MONITOR)
                && entry.isRecurring()
                && node.isClean()
                && !node.node.isPacemakerRemote();
    }

    /// Notes an entry without deriving a role from it: after an uncertain migration only probes show where the resource runs. If
    /// the resource has left this node or migrated to it, earlier failures on the node no longer count.
    private void noteWithoutEvaluation(HistoryEntry entry) {
        boolean left = entry.is(Task.MIGRATE_TO) && entry.exitCode() == ExitCode.OK;
        if (left || entry.is(Task.MIGRATE_FROM)) forgetFailure();
        boolean failed = !entry.isPending() && entry.exitCode() != ExitCode.OK;
        if (failed) builder.recordFailure(resource, node, entry, /* masked= */ false);
    }

    /// Whether the entry of an [ArrivalMonitor] must not cause a recovery: it is pending, or `on-migration-check-fail` is
    /// `alert` and the monitor has not found the resource stopped.
    private boolean isOnlyReported(HistoryEntry entry) {
        if (entry.isPending()) return true;
        return entry.exitCode() != ExitCode.NOT_RUNNING
                && ArrivalMonitor.answerOf(resource) == ArrivalMonitor.Answer.ALERT;
    }

    /// Whether the entry is valid, was not cancelled, and is of an operation that shows or changes the resource's state.
    private static boolean isUsable(HistoryEntry entry) {
        if (entry.id().isEmpty()) return false;
        boolean relevant =
                switch (entry.task()) {
                    case Task.MONITOR, Task.ASYNC_MONITOR -> true;
                    default -> entry.task().changesState();
                };
        if (!relevant || entry.status() == ExecutionStatus.CANCELLED.code()) return false;
        return ExecutionStatus.of(entry.status()).isPresent()
                && entry.exitCode() >= 0
                && entry.exitCode() <= 255;
    }

    /// Applies what the exit code shows, whatever the operation was: the resource is degraded, promoted or stopped, or the
    /// agent can't run the operation on this node (`denied`).
    private void applyObservation(HistoryEntry entry, OperationResult result, boolean expired) {
        boolean hasShutDown = node.shuttingDown && !node.online;
        if (result.degraded() && !expired && !hasShutDown)
            builder.recordFailure(resource, node, entry, /* masked= */ false);
        switch (result.observed()) {
            case NOTHING -> {}
            case PROMOTED -> activity.role = Role.PROMOTED;
            case STOPPED -> {
                activity.role = Role.STOPPED;
                strategy = OnFail.IGNORE;
                activity.requestedRole = Role.UNKNOWN;
            }
        }
        if (result.denied() && !expired) blockIfUnrecoverable(entry);
    }

    /// Blocks the resource if the agent has refused a stop and the node can't be fenced, because nothing else can end the
    /// resource.
    private void blockIfUnrecoverable(HistoryEntry entry) {
        if (entry.is(Task.STOP) && !builder.fencing.isPossible(node.node)) activity.block();
    }

    /// Handles an entry whose failure has expired. An expired masked probe makes the state unknown, so that the node is
    /// probed again. The failure of a one-time operation is dropped. A recurring operation is scheduled again if its node
    /// is clean; on any other node its failure is evaluated as usual.
    ///
    /// @return whether the entry needs no further evaluation
    private boolean discardExpired(HistoryEntry entry, OperationResult result, boolean masked) {
        if (masked && entry.exitCode() != entry.expectedExitCode()) {
            if (!activity.role.above(Role.STOPPED)) activity.role = Role.UNKNOWN;
            return true;
        }
        if (result.exitCode() == entry.expectedExitCode()) return false;
        if (!entry.isRecurring()) return true;
        if (!node.isClean()) return false;
        rescheduled.add(entry);
        return true;
    }

    private void applyStatus(HistoryEntry entry, OperationResult result) {
        switch (result.status()) {
            case PENDING -> notePending(entry);
            case DONE -> applyExitCode(entry, result.exitCode(), /* masked= */ false);
            case NOT_INSTALLED -> {
                var options = options(entry);
                OnFail onFail = options.onFail(activity.managed);
                Role roleLimit = options.roleAfter(onFail);
                // As in Pacemaker, a missing agent can't be ignored.
                if (onFail == OnFail.IGNORE) strategy = OnFail.BAN;
                builder.banOwner(resource, node.node, "not installed there");
                fail(entry, result, onFail, roleLimit);
            }
            case NOT_CONNECTED -> {
                failConnection();
                handleFailure(entry, result);
            }
            case CANCELLED,
                    TIMED_OUT,
                    UNSUPPORTED,
                    ERROR,
                    HARD_ERROR,
                    FATAL_ERROR,
                    INVALID,
                    NO_FENCE_DEVICE,
                    NO_SECRETS ->
                    handleFailure(entry, result);
        }
    }

    /// Marks the connection to this remote or guest node as failed, because an operation could not reach the node.
    private void failConnection() {
        if (!node.node.isPacemakerRemote()) return;
        node.node
                .connection()
                .map(builder::of)
                .filter(it -> it.managed)
                .ifPresent(ActivityBuilder::failToStop);
    }

    private OperationOptions options(HistoryEntry entry) {
        return builder.inventoryBuilder.operation(
                resource, entry.task(), entry.interval(), Optional.of(node.node));
    }

    /// Applies the failed operation's `on-fail`. An ignored failure counts as a success, but is still listed. As in
    /// Pacemaker, so does a failed stop with `restart-container`, because the restart of the container ends the resource. A
    /// hard error bans the resource from the node, and a fatal one from all nodes.
    private void handleFailure(HistoryEntry entry, OperationResult result) {
        var options = options(entry);
        OnFail onFail = options.onFail(activity.managed);
        // During `systole shutdown`, one failure must not leave other VMs running until the power
        // ends.
        boolean isGivenUp =
                builder.inventoryBuilder.options().isShutDown()
                        && (entry.is(Task.STOP) || entry.is(Task.DEMOTE));
        boolean ignored =
                isGivenUp
                        || onFail == OnFail.IGNORE
                        || (onFail == OnFail.RESTART_CONTAINER && entry.is(Task.STOP));
        if (ignored) {
            applyExitCode(entry, entry.expectedExitCode(), /* masked= */ false);
            activity.failureIgnored = true;
            builder.recordFailure(resource, node, entry, /* masked= */ false);
            if (onFail == OnFail.RESTART_CONTAINER && !strategy.isMoreSevereThan(OnFail.RESTART))
                strategy = onFail;
            return;
        }
        fail(entry, result, onFail, options.roleAfter(onFail));
        if (result.status() == ExecutionStatus.HARD_ERROR) {
            builder.banOwner(resource, node.node, "hard error");
        } else if (result.status() == ExecutionStatus.FATAL_ERROR) {
            builder.scoreChanges.add(
                    new ScoreChange.AddEverywhere(
                            resource.uniqueOwner(), Score.MINUS_INFINITY, "fatal error"));
        }
    }

    /// Records an operation in progress. A recurring monitor whose first run failed stays recorded as pending, so a pending
    /// entry is ignored if the same operation has failed since.
    private void notePending(HistoryEntry entry) {
        if (lastFailure != null
                && isSameOperation(lastFailure, entry)
                && isNoOlder(lastFailure, entry)) return;
        switch (entry.task()) {
            case Task.START -> {
                activity.startPending = true;
                activity.role = activity.activeRole();
            }
            case Task.PROMOTE -> activity.role = Role.PROMOTED;
            case Task.MIGRATE_TO -> {
                // The source is lost, so the result will never be known. The resource may already
                // run on the target.
                if (node.unclean && !node.isBeingEvacuated()) {
                    entry.attribute("migrate_target")
                            .flatMap(builder.inventoryBuilder::node)
                            .ifPresent(target -> builder.requestStop(resource, builder.of(target)));
                }
            }
            default -> {}
        }
        if (activity.pending.isEmpty() && !entry.isProbe()) {
            activity.pending = Optional.of(new Pending(entry.task(), node.node));
        }
    }

    /// Whether the failure is at least as recent as the pending entry. A missing time counts as the oldest possible one.
    private static boolean isNoOlder(HistoryEntry failure, HistoryEntry pending) {
        return Math.max(failure.lastChange(), 0) >= Math.max(pending.lastChange(), 0);
    }

    private static boolean isSameOperation(HistoryEntry failure, HistoryEntry pending) {
        return pending.attribute("interval").isPresent()
                && failure.is(pending.task())
                && failure.interval().equals(pending.interval());
    }

    /// Updates the resource's state after an operation with this exit code.
    private void applyExitCode(HistoryEntry entry, int exitCode, boolean masked) {
        if (exitCode == ExitCode.NOT_INSTALLED || masked) {
            activity.role = Role.STOPPED;
        } else if (exitCode == ExitCode.NOT_RUNNING) {
            forgetFailure();
        } else {
            applySuccess(entry);
        }
    }

    private void applySuccess(HistoryEntry entry) {
        switch (entry.task()) {
            case Task.MONITOR -> {
                raiseToActive();
                // A monitor that succeeds cancels its own earlier failure.
                boolean repeated = lastFailure != null && lastFailure.key().equals(entry.key());
                if (repeated || migrations.cancelsFailures(entry)) forgetFailure();
            }
            case Task.START, Task.MIGRATE_FROM -> {
                activity.role = Role.STARTED;
                forgetFailure();
            }
            case Task.STOP -> {
                activity.role = Role.STOPPED;
                forgetFailure();
            }
            case Task.PROMOTE -> {
                activity.role = Role.PROMOTED;
                forgetFailure();
            }
            case Task.DEMOTE -> {
                activity.role = Role.UNPROMOTED;
                if (strategy == OnFail.DEMOTE) forgetFailure();
            }
            case Task.MIGRATE_TO -> {
                // The start that followed the failure may be missing from a rewritten history. The
                // migration shows that the resource was running again.
                boolean predatesElection = lastFailure != null && lastFailure.isRewritten();
                if (predatesElection && migrations.cancelsFailures(entry)) forgetFailure();
                migrationReader().readSuccessfulDeparture(entry);
            }
            default -> raiseToActive();
        }
    }

    private MigrationReader migrationReader() {
        return new MigrationReader(builder, resource, node);
    }

    /// Makes the resource count as running, unless it already does.
    void raiseToActive() {
        if (activity.role.below(Role.STARTED)) activity.role = activity.activeRole();
    }

    /// Cancels the earlier failures after a success. An `on-fail` that is meant to outlast the recovery, such as `stop` or
    /// `fence`, stays in force. So does the reset of a remote node whose connection must wait for a `reconnect_interval`.
    private void forgetFailure() {
        boolean forgiven =
                switch (strategy) {
                    case STOP, BAN, STANDBY, FENCE -> false;
                    case RESET_REMOTE -> resource.options().reconnectInterval().isEmpty();
                    case IGNORE, DEMOTE, RESTART, RESTART_CONTAINER, BLOCK -> true;
                };
        if (!forgiven) return;
        strategy = OnFail.IGNORE;
        activity.requestedRole = Role.UNKNOWN;
    }

    /// Applies a failure that counts.
    ///
    /// @param roleLimit the role to which `on-fail` limits the resource
    private void fail(HistoryEntry entry, OperationResult result, OnFail onFail, Role roleLimit) {
        lastFailure = entry;
        boolean notInstalled = result.exitCode() == ExitCode.NOT_INSTALLED;
        // An asymmetric cluster is not expected to have each agent on each node.
        if (!notInstalled || builder.inventoryBuilder.options().symmetric())
            builder.recordFailure(resource, node, entry, /* masked= */ false);
        strategy = strategy.orMoreSevere(onFail);
        switch (entry.task()) {
            case Task.STOP -> builder.ban(resource, node.node, "failed stop");
            case Task.MIGRATE_TO -> migrationReader().readFailedDeparture(entry);
            case Task.MIGRATE_FROM -> migrationReader().readFailedArrival(entry);
            case Task.PROMOTE -> activity.role = Role.PROMOTED;
            case Task.DEMOTE -> {
                // As in Pacemaker, the resource counts as still promoted only if it is blocked.
                if (onFail == OnFail.BLOCK) {
                    activity.role = Role.PROMOTED;
                    activity.requestedRole = Role.STOPPED;
                } else {
                    activity.role =
                            result.exitCode() == ExitCode.NOT_RUNNING
                                    ? Role.STOPPED
                                    : Role.UNPROMOTED;
                }
            }
            default -> {}
        }
        if (entry.isProbe() && notInstalled) activity.role = Role.STOPPED;
        else raiseToActive();
        // `STARTED` means that `on-fail` does not limit the role.
        if (roleLimit != Role.STARTED && activity.requestedRole.below(roleLimit))
            activity.requestedRole = roleLimit;
        if (roleLimit == Role.STOPPED) {
            builder.scoreChanges.add(
                    new ScoreChange.BanFromAll(
                            resource.uniqueOwner(),
                            onFail == OnFail.STOP ? "on-fail=stop" : "reconnect_interval"));
        }
    }
}
