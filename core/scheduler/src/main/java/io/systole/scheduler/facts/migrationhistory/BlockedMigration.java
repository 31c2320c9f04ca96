package io.systole.scheduler.facts.migrationhistory;

import io.systole.model.NodeName;

/// A failed live migration that has blocked its resource because of `on-fail=block`.
///
/// @param likely where the resource probably runs: the source if `migrate_to` has failed, the target if `migrate_from` has
public record BlockedMigration(NodeName likely, NodeName other) {
    /// Returns the explanation as a clause that begins with "its".
    public String because() {
        return "its migration has failed, and on-fail=block prevents a new attempt; it probably runs on %s, not on %s"
                .formatted(likely, other);
    }
}
