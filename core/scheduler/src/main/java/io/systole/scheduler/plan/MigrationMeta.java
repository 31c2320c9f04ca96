package io.systole.scheduler.plan;

/// Names of the action meta-attributes by which later plans learn what was done for a live migration. Their values are encoded
/// in the step numbers, which come back with the results.
public final class MigrationMeta {
    /// The OCF check level of the monitor that follows a live migration. The key of that monitor contains this name, too.
    public static final String CHECK = "migration-check";

    /// How many live migrations to the node have failed in a row, the current attempt included. Set on migrations and
    /// probes.
    public static final String FAILURES = "migration-failures";

    /// Marks a probe that looks for a migrated VM whose arrival no history shows.
    public static final String REPEATED_PROBE = "repeated-probe";

    private MigrationMeta() {}
}
