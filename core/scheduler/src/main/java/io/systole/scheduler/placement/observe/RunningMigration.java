package io.systole.scheduler.placement.observe;

import io.systole.model.Behavior;
import io.systole.model.GuestCapability;
import io.systole.model.GuestKind;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.transfer.ConvergenceOptions;
import io.systole.scheduler.facts.transfer.MigrationOptions;
import io.systole.scheduler.facts.transfer.TransferMode;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// A migration whose `migrate_to` is running, and whether it may be aborted. After an abort the VM stays on its source.
///
/// @param maxPause the limit up to which the guest's pause at the end of the migration may be extended; zero: no extension
/// @param obstacle why the migration must not be aborted
public record RunningMigration(
        String resource,
        NodeName source,
        NodeName target,
        Instant since,
        Duration timeout,
        Duration maxPause,
        Optional<Obstacle> obstacle) {
    public enum Obstacle {
        POLICY("without the policy continuity the VM would be restarted"),
        AGENT(
                "only migrations by the agents VirtualDomain (on qemu:///system) and Xen can be aborted"),
        POST_COPY("an aborted post-copy migration loses the guest"),
        ON_FAIL("its on-fail would apply"),
        NOT_HEALTHY("the VM has failed"),
        SOURCE_LEAVES("its host is about to shut down or be fenced");

        private final String reason;

        Obstacle(String reason) {
            this.reason = reason;
        }

        /// Returns the reason as a clause.
        public String reason() {
            return reason;
        }
    }

    static Optional<RunningMigration> of(Primitive vm, Situation situation) {
        var activity = situation.of(vm);
        if (!(activity.migration()
                instanceof MigrationState.Copying(var source, var target, var since)))
            return Optional.empty();
        var inventory = situation.inventory();
        var parameters = inventory.parameters(vm, Optional.of(source));
        return Optional.of(
                new RunningMigration(
                        vm.id(),
                        source.name(),
                        target.name(),
                        since,
                        /* timeout= */ PrimitiveState.limit(vm, situation).orElseThrow(),
                        ConvergenceOptions.of(inventory.policy(), vm, parameters).maxPause(),
                        obstacle(vm, source, situation)));
    }

    /// Returns the timeout as the deadline of a later shutdown of the source has shortened it.
    Duration timeoutIn(Situation situation) {
        var inventory = situation.inventory();
        Optional<Node> from = inventory.node(source.value());
        Optional<Node> to = inventory.node(target.value());
        if (!(inventory.resource(resource).orElse(null) instanceof Primitive vm)
                || from.isEmpty()
                || to.isEmpty()) return timeout;
        Duration limit = situation.migrationTimeout(vm, from.get(), to.get(), timeout, since);
        return limit.compareTo(timeout) < 0 ? limit : timeout;
    }

    /// Returns why the migration must not be aborted. An abort makes `migrate_to` fail, so it is harmless only if the
    /// scheduler then probes the hosts, and leaves the VM running on its source.
    static Optional<Obstacle> obstacle(Primitive vm, Node source, Situation situation) {
        var inventory = situation.inventory();
        if (!inventory.policy().has(Behavior.PROBE_AFTER_FAILED_MIGRATION))
            return Optional.of(Obstacle.POLICY);
        var parameters = inventory.parameters(vm, Optional.of(source));
        boolean isSupported =
                GuestKind.of(vm.agent(), parameters)
                        .filter(it -> it.has(GuestCapability.ABORT))
                        .isPresent();
        // An instance of an anonymous clone (not `isUnique`) counts as unsupported, whatever its
        // agent.
        if (!isSupported || !vm.isUnique()) return Optional.of(Obstacle.AGENT);
        if (TransferMode.of(parameters) == TransferMode.POST_COPY)
            return Optional.of(Obstacle.POST_COPY);
        // A configured `on-fail`, such as `fence`, would replace the harmless handling by probes.
        boolean hasOnFail =
                Stream.of(Task.MIGRATE_TO, Task.MIGRATE_FROM)
                        .map(task -> inventory.operation(vm, task))
                        .anyMatch(it -> !MigrationOptions.leavesFailureToPolicy(it));
        if (hasOnFail) return Optional.of(Obstacle.ON_FAIL);
        if (situation.of(vm).failed()) return Optional.of(Obstacle.NOT_HEALTHY);
        boolean sourceStays =
                situation.of(source).isClean() && !situation.of(source).shuttingDown();
        return sourceStays ? Optional.empty() : Optional.of(Obstacle.SOURCE_LEAVES);
    }
}
