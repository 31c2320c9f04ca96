package io.systole.scheduler.plan;

/// Meta-attributes of actions that tell later plans what was done for a live migration.
public final class MigrationMeta {
    /// The OCF check level of the thorough check after a live migration. The key of that monitor contains this name,
    /// too.
    public static final String CHECK = "migration-check";

    /// How many live migrations to the node have failed in a row, the current attempt included. Set on migrations and
    /// probes.
    public static final String FAILURES = "migration-failures";

    /// The probe looks for an arrival that no history shows.
    public static final String REPEATED_PROBE = "repeated-probe";

    private MigrationMeta() {}
}
