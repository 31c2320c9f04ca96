package io.systole.scheduler.facts.migrationhistory;

import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.transfer.AvoidedTarget;
import java.util.List;
import java.util.Optional;

/// The [MigrationState] of one resource, together with its leftovers and the targets to which migration has failed.
///
/// @param leftovers     nodes where the resource does not run, but must still be stopped
/// @param decidesNode   the resource must be on [MigrationState#node] for now, whatever its scores are
/// @param failedTargets targets to which live migration has failed, and until when each is avoided
/// @param uncheckedOn   the node to which the resource seems to have migrated, if the monitor that checks an arrival
///     ([ArrivalMonitor]) has not run there since
public record MigrationStatus(
        MigrationState state,
        List<Node> leftovers,
        boolean decidesNode,
        List<AvoidedTarget> failedTargets,
        Optional<Node> uncheckedOn) {

    public MigrationStatus {
        leftovers = List.copyOf(leftovers);
    }

    /// Returns the failed targets whose backoff has not ended, so that no live migration to them is tried yet.
    public List<AvoidedTarget> avoided() {
        return failedTargets.isEmpty()
                ? failedTargets
                : failedTargets.stream().filter(it -> !it.isOver()).toList();
    }

    /// Returns how many live migrations to the node have failed in a row.
    public int failures(Node target) {
        for (AvoidedTarget failed : failedTargets)
            if (failed.target() == target) return failed.failures();
        return 0;
    }

    /// Returns the consecutive failures to this target, plus those to other nodes since the last successful migration.
    public int failuresInARow(Node target) {
        return failedTargets.stream()
                .filter(it -> it.target() == target || !it.hasMigratedSince())
                .mapToInt(AvoidedTarget::failures)
                .sum();
    }

    /// Whether a migration to the node is under way, and will be finished.
    public boolean isMigratingTo(Node node) {
        return decidesNode
                && state.route().filter(it -> it.target().equals(node.name())).isPresent();
    }
}
