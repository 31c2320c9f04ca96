package io.systole.scheduler.migrationhistory;

import io.systole.model.NodeName;

/// A migration whose failure has blocked the resource, by `on-fail=block`.
///
/// @param likely where it probably runs: the source if `migrate_to` has failed, the target if `migrate_from` has
public record BlockedMigration(NodeName likely, NodeName other) {
    /// A clause that begins with "its".
    public String because() {
        return "its migration has failed, and on-fail=block prevents a new attempt; it probably runs on %s, not on %s"
                .formatted(likely, other);
    }
}
