package io.systole.scheduler.observe;

import io.systole.model.ExitCode;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.TaskName;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.situation.Activity;
import io.systole.scheduler.situation.FailedOperation;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What the scheduler knows of a primitive, or of one instance of a clone.
///
/// @param id          as configured, without the number of an instance
/// @param nodes       where it is or may be active
/// @param pending     the operation in progress
/// @param failed      a failure must be recovered
/// @param managed     the cluster may act on it
/// @param migratable  its configuration allows live migration
/// @param uncertain   after a failed migration the hosts are still being asked where it runs
/// @param probed      each host that is online has told whether it runs there
/// @param keptAfterChange it went on when its parameters changed, and has not been started since
/// @param missedAfterChange its host can't find it with its changed parameters
public record PrimitiveState(
        String id,
        List<NodeName> nodes,
        Optional<Pending> pending,
        boolean failed,
        boolean disabled,
        boolean managed,
        boolean migratable,
        boolean uncertain,
        boolean probed,
        boolean keptAfterChange,
        boolean missedAfterChange,
        List<Failure> failures,
        List<FailedMigration> failedMigrations) {

    public record Pending(TaskName task, NodeName node) {}

    /// @param words the agent's, or else those for its exit code
    public record Failure(TaskName task, NodeName node, String words) {
        static Failure of(FailedOperation failed) {
            var entry = failed.entry();
            return new Failure(
                    entry.task(),
                    failed.node().name(),
                    entry.attribute("exit-reason")
                            .filter(it -> !it.isBlank())
                            .orElseGet(() -> ExitCode.text(entry.exitCode())));
        }
    }

    /// @param times   in a row
    /// @param nextTry from when the target may be tried again
    public record FailedMigration(NodeName to, int times, Instant nextTry) {}

    static PrimitiveState of(
            Primitive primitive, Activity activity, List<Node> online, List<Failure> failures) {
        return new PrimitiveState(
                primitive.baseId(),
                ResourceObserver.names(activity.active()),
                activity.pending().map(it -> new Pending(it.task(), it.node().name())),
                activity.failed(),
                primitive.targetRole() == Role.STOPPED,
                activity.managed() && !activity.blocked(),
                activity.migratable() || primitive.metaIsTrue("allow-migrate"),
                activity.isLocationUncertain(),
                !online.isEmpty() && activity.knownOn().containsAll(online),
                activity.keptAfterChange(),
                activity.missedAfterChange(),
                List.copyOf(failures),
                activity.failedTargets().stream()
                        .map(it ->
                                new FailedMigration(it.target().name(), it.failures(), it.until()))
                        .toList());
    }
}
