package io.systole.scheduler.actions.plan;

/// Names of the meta-attributes that mark the actions around a live migration. Their values are encoded in the step numbers,
/// which the controller records with each result, so that later plans can read them from the history.
public final class MigrationMeta {
    /// The OCF check level of the monitor that follows a live migration. The key of that monitor contains this name, too.
    public static final String CHECK = "migration-check";

    /// How many live migrations to the node have failed in a row, the current attempt included. Set on migrations and
    /// probes.
    public static final String FAILURES = "migration-failures";

    /// Marks a probe that looks for a VM which may have migrated to the node without a record in any history.
    public static final String REPEATED_PROBE = "repeated-probe";

    private MigrationMeta() {}
}
