package io.systole.scheduler.facts.migrationhistory;

/// The recorded evidence of whether a migrating resource has arrived on its target, regardless of where it is reported to run
/// now.
enum ArrivalEvidence {
    /// The target has reported a successful arrival, even if `migrate_to` had failed.
    CERTAIN,
    UNKNOWN,
    /// The source's agent has reported that the resource did not leave.
    DENIED
}
