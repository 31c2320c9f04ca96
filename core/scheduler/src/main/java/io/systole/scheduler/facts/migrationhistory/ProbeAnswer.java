package io.systole.scheduler.facts.migrationhistory;

/// The state of a resource on one node, according to the results that the node has recorded since an uncertain migration.
enum ProbeAnswer {
    RUNS,
    ABSENT,
    /// It runs there but has failed, or its state can't be determined.
    FAILED,
    /// Not probed yet.
    OPEN,
    /// The node can't be probed.
    LOST
}
