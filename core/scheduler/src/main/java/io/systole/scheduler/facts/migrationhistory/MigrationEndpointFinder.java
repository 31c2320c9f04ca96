package io.systole.scheduler.facts.migrationhistory;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.model.Behavior;
import io.systole.model.Policy;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Finds the two nodes that report on the same instance of an anonymous clone: the source and target of an unfinished
/// migration.
///
/// In Pacemaker every node reports on an instance of its own. An instance that has migrated then counts as an
/// additional one, while the original instance still counts as running on the source.
public record MigrationEndpointFinder(Policy policy, OperationHistories status) {
    /// Returns the other end of the node's only unfinished migration of a resource with this name.
    public Optional<String> otherEnd(String name, String node) {
        if (!policy.has(Behavior.MATCH_MIGRATION_HALVES)) return Optional.empty();
        Set<String> ends = new HashSet<>();
        for (RecordedMigration attempt : status.migrations(name))
            if (attempt.namesBothNodes() && attempt.involves(node) && isOpen(attempt))
                ends.add(attempt.leaves(node) ? attempt.target() : attempt.source());
        return ends.size() == 1 ? Optional.of(ends.iterator().next()) : Optional.empty();
    }

    /// Whether the migration is unfinished. It is finished once the instance was stopped on either node (`hasStopped`), or
    /// another start or migration has begun on either node (`isSettled`). Two kinds of entries are skipped: a pending one,
    /// which concerns only the source, and a successful `migrate_from`, which is judged by its `migrate_to`.
    private boolean isOpen(RecordedMigration attempt) {
        HistoryEntry last = attempt.entry();
        if (last.isPending()) return false;
        if (!attempt.isDeparture() && !last.hasFailed()) return false;
        for (String end : List.of(attempt.source(), attempt.target())) {
            var nodeReport = new NodeReport(attempt, end, status);
            if (nodeReport.isSettled() || nodeReport.hasStopped()) return false;
        }
        return true;
    }
}
