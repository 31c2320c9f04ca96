package io.systole.cib.status;

import io.systole.model.AnnotatedStepNumber;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.Task;
import java.util.Optional;

/// One attempt at live migration, as one of its two nodes has recorded it in the CIB: the source by `migrate_to`, the target by
/// `migrate_from`.
///
/// @param resource the resource's id in the histories
/// @param host     the node that recorded the entry
/// @param route    empty if the entry doesn't name both nodes; then only `host` is known
public record RecordedMigration(
        String resource, String host, Optional<MigrationRoute> route, HistoryEntry entry) {

    /// Returns empty if the entry is not a migration, or if its route names another node in place of the recording host.
    static Optional<RecordedMigration> of(String resource, String host, HistoryEntry entry) {
        if (!entry.task().isMigration()) return Optional.empty();
        return Optional.of(new RecordedMigration(resource, host, entry.route(), entry))
                .filter(it -> it.isDeparture() ? it.leaves(host) : it.goesTo(host));
    }

    /// Whether this is the source's half, `migrate_to`. The target's half, `migrate_from`, is called the arrival.
    public boolean isDeparture() {
        return entry.task().equals(Task.MIGRATE_TO);
    }

    /// Whether the operation is still running. Never true with `record-pending=false`.
    public boolean isPending() {
        return entry.isPending();
    }

    public boolean hasFailed() {
        return entry.hasFailed();
    }

    /// Whether the policy `continuity` has planned the migration, as a note in its step number shows. The cluster option
    /// `scheduling-policy` doesn't prove that, because Pacemaker's scheduler ignores the option.
    public boolean isPlannedByContinuity() {
        return entry.note() instanceof AnnotatedStepNumber.Note.MigrationFailures;
    }

    public String transitionKey() {
        return entry.attribute("transition-key", "");
    }

    /// Whether the source's agent has reported that the resource did not leave. An agent that was killed has not
    /// reported anything, and "not running" leaves open where the resource went.
    public boolean isDenied() {
        return isDeparture()
                && isAnswered()
                && entry.exitCode() != ExitCode.OK
                && !foundNothingToMigrate();
    }

    /// Whether the resource had already left, for example because a new DC has repeated the migration. `VirtualDomain` exits
    /// with a generic error then.
    public boolean foundNothingToMigrate() {
        return isDeparture()
                && (entry.exitCode() == ExitCode.NOT_RUNNING
                        || entry.exitReason().orElse("").endsWith("Not active locally!"));
    }

    /// Whether the agent has exited by itself, rather than timing out or still running.
    public boolean isAnswered() {
        return entry.status() == ExecutionStatus.DONE.code()
                || entry.status() == ExecutionStatus.ERROR.code();
    }

    public boolean namesBothNodes() {
        return route.isPresent();
    }

    /// Returns the source node, or the recording host if the entry doesn't name both nodes.
    public String source() {
        return route.map(it -> it.source().value()).orElse(host);
    }

    /// Returns the target node, or the recording host if the entry doesn't name both nodes.
    public String target() {
        return route.map(it -> it.target().value()).orElse(host);
    }

    /// Whether the node is known to be the source. Without a route, that is known only of a departure's own host.
    public boolean leaves(String node) {
        return (namesBothNodes() || isDeparture()) && source().equalsIgnoreCase(node);
    }

    /// Whether the node is known to be the target. Without a route, that is known only of an arrival's own host.
    public boolean goesTo(String node) {
        return (namesBothNodes() || !isDeparture()) && target().equalsIgnoreCase(node);
    }

    public boolean involves(String node) {
        return leaves(node) || goesTo(node);
    }

    /// Whether the other entry is an arrival by the same route.
    public boolean hasArrival(HistoryEntry other) {
        return other.task().equals(Task.MIGRATE_FROM)
                && other.route()
                        .filter(it -> leaves(it.source().value()) && goesTo(it.target().value()))
                        .isPresent();
    }
}
