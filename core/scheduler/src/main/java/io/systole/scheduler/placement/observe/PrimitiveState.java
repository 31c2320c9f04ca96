package io.systole.scheduler.placement.observe;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.ExitCode;
import io.systole.model.Interval;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.model.TaskName;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OperationOptions;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.BlockedMigration;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.migrationhistory.UncertainVm;
import io.systole.scheduler.facts.service.ServiceWait;
import io.systole.scheduler.facts.situation.FailedOperation;
import io.systole.scheduler.facts.situation.ResourceActivity;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.situation.UncertainVmFinder;
import io.systole.scheduler.facts.transfer.AvoidedTarget;
import io.systole.scheduler.facts.transfer.MigrationOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The scheduler's view of a primitive or of one clone instance, for other modules: its nodes, failures and migrations.
///
/// @param id          as configured, without the number of an instance
/// @param nodes       where it is or may be active
/// @param leftovers   where it does not run, but must still be stopped
/// @param pending     the operation in progress
/// @param failed      a failure must be recovered
/// @param disabled    its `target-role` is `Stopped`, or rules by the clock ban it from all nodes
/// @param managed     the cluster may act on it
/// @param migratable  its configuration allows live migration
/// @param migration   how far its latest live migration has come
/// @param migrationLimit the timeout of its pending `migrate_to`
/// @param serviceWait present if the VM has been started and its service does not answer yet
/// @param doubt       the description for an operator if it is unclear where or whether it runs
/// @param blockedMigration present if a failed migration has blocked it, because of `on-fail=block`
/// @param probed      each host that is online has reported whether it runs there
/// @param keptAfterChange it kept running when its parameters changed, and has not been started since
/// @param missedAfterChange its host can't find it with its changed parameters
/// @param failures    its failed operations
/// @param failedMigrations the targets to which its live migration has failed
/// @param migrationAttempts the value of its option `migration-attempts`
public record PrimitiveState(
        String id,
        List<NodeName> nodes,
        Optional<Pending> pending,
        boolean failed,
        boolean disabled,
        boolean managed,
        boolean migratable,
        MigrationState migration,
        List<NodeName> leftovers,
        Optional<Duration> migrationLimit,
        Optional<ServiceWait> serviceWait,
        Optional<UncertainVm> doubt,
        Optional<BlockedMigration> blockedMigration,
        boolean probed,
        boolean keptAfterChange,
        boolean missedAfterChange,
        List<Failure> failures,
        List<FailedMigration> failedMigrations,
        int migrationAttempts) {

    public record Pending(TaskName task, NodeName node) {}

    /// @param words the agent's message, or else the text of its exit code
    public record Failure(TaskName task, NodeName node, String words) {
        static Failure of(FailedOperation failed) {
            var entry = failed.entry();
            return new Failure(entry.task(), failed.node().name(), wordsOf(entry));
        }

        static String wordsOf(HistoryEntry entry) {
            return entry.exitReason().orElseGet(() -> ExitCode.text(entry.exitCode()));
        }
    }

    /// The failed migrations to one target.
    ///
    /// @param times   the number of consecutive failures
    /// @param nextTry from when the target may be tried again
    /// @param at      when the last attempt has failed, if that is still recorded
    /// @param error   what `systoled` has reported about that attempt
    /// @param hasMigratedSince the resource has migrated to another node since the last failure
    /// @param wasRestarted the resource migrates with post-copy, and has been restarted since
    public record FailedMigration(
            NodeName to,
            int times,
            Instant nextTry,
            Optional<Instant> at,
            Optional<String> error,
            boolean hasMigratedSince,
            boolean wasRestarted) {
        static FailedMigration of(AvoidedTarget failed) {
            var entry = failed.lastFailure();
            return new FailedMigration(
                    failed.target().name(),
                    failed.failures(),
                    failed.until(),
                    entry.map(it -> Instant.ofEpochSecond(it.end())),
                    failed.error(),
                    failed.hasMigratedSince(),
                    failed.wasRestarted());
        }

        /// Returns a clause such as `its migration has failed once to xen1 and 3 times to xen3`.
        public static String describe(List<FailedMigration> failures) {
            return failures.stream()
                    .map(it ->
                            (it.times() == 1 ? "once" : it.times() + " times")
                                    + " to "
                                    + it.to()
                                    + it.error().map(error -> " (" + error + ")").orElse(""))
                    .collect(Collectors.joining(" and ", "its migration has failed ", ""));
        }
    }

    /// Whether `migration-attempts` migrations have failed in a row.
    public boolean hasUsedUpAttempts() {
        return failedMigrations.stream().mapToInt(FailedMigration::times).sum()
                >= migrationAttempts;
    }

    /// @param online the cluster nodes that are online
    static PrimitiveState of(
            Primitive primitive,
            boolean isSwitchedOff,
            Situation situation,
            List<Node> online,
            List<Failure> failures) {
        ResourceActivity activity = situation.of(primitive);
        return new PrimitiveState(
                primitive.baseId(),
                ResourceObserver.names(activity.active()),
                activity.pending().map(it -> new Pending(it.task(), it.node().name())),
                activity.failed(),
                isSwitchedOff,
                /* managed= */ activity.managed() && !activity.blocked(),
                activity.migratable() || primitive.metaIsTrue("allow-migrate"),
                activity.migration(),
                ResourceObserver.names(activity.migrations().leftovers()),
                /* migrationLimit= */ limit(primitive, situation),
                activity.health().serviceWait(),
                /* doubt= */ UncertainVmFinder.of(situation, primitive),
                UncertainVmFinder.blockedMigration(situation, primitive),
                /* probed= */ !online.isEmpty() && activity.knownOn().containsAll(online),
                activity.change().isKept(),
                activity.change().isMissed(),
                List.copyOf(failures),
                activity.migrations().failedTargets().stream().map(FailedMigration::of).toList(),
                MigrationOptions.of(primitive).attempts());
    }

    /// Returns the timeout of the primitive's running `migrate_to`; empty if there is none.
    static Optional<Duration> limit(Primitive primitive, Situation situation) {
        ResourceActivity activity = situation.of(primitive);
        if (!(activity.migration() instanceof MigrationState.Copying it)) return Optional.empty();
        var inventory = situation.inventory();
        var options =
                OperationOptions.of(
                        inventory,
                        primitive,
                        Task.MIGRATE_TO,
                        Interval.ONCE,
                        /* node= */ Optional.of(it.source()));
        return Optional.of(
                situation.migrationTimeout(
                        primitive, it.source(), it.target(), options.timeout(), it.since()));
    }
}
