package io.systole.scheduler.facts.migrationhistory;

/// Says whether a node can be probed for a resource after an uncertain migration.
public enum NodeReachability {
    /// It is up.
    REACHABLE,
    /// It is certainly down, so nothing runs there.
    DOWN,
    /// It is unknown what runs there, and the node can't be probed. It will be fenced.
    LOST
}
