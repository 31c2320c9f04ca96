package io.systole.model;

/// A scheduling rule in which the policy `continuity` differs from Pacemaker's scheduler. Code calls [Policy#has], so a search
/// for the constant finds all parts of the rule. Each constant has a row in ARCHITECTURE.md.
public enum Behavior {
    /// After a failed migration, probes find out where the VM runs; then the VM tries another target.
    PROBE_AFTER_FAILED_MIGRATION,
    /// The hypervisors' reports decide which of several domains is the VM, and whether a paused one is incomplete.
    ASK_THE_HYPERVISORS,

    /// If migrations keep failing, the target that was tried longest ago is next.
    TRY_TARGETS_IN_TURN,
    /// The two halves of a migration are matched by their age, also for anonymous clone instances.
    MATCH_MIGRATION_HALVES,
    /// No VM migrates to a host that reports a missing definition, disk or bridge. For a start such a host comes last.
    /// No VM starts from a definition that is known to be outdated, or without its saved TPM.
    /// A host that lacks a VM's network, or on which a service has failed with its migration, is avoided too, and a VM that is cut off leaves it.
    AVOID_UNFIT_HOSTS,
    /// A VM that a hypervisor reports as running is not started elsewhere. No VM migrates to a host with a stray guest of that
    /// VM.
    RESPECT_STRAY_GUESTS,
    /// A VM migrates only after its backup or block job has ended.
    AWAIT_DISK_JOBS,
    /// The timeout of a migration grows with the VM's memory and after each failure.
    GROW_MIGRATION_TIMEOUT,
    /// A busy guest is throttled, and its final pause may grow (`migration-throttle`, `migration-max-pause`).
    CONVERGE_BUSY_GUESTS,
    /// A monitor checks the VM after a migration (`migration-check`).
    CHECK_AFTER_MIGRATION,
    /// VMs that depend on each other migrate together, two per host at a time (`migration-limit`).
    MIGRATE_IN_PARALLEL,
    /// Migrations start in the order of their priority.
    MIGRATE_BY_PRIORITY,
    /// Voluntary migrations are left for later while something is fenced or recovered.
    RECOVER_BEFORE_MIGRATING,
    /// A dependant that still runs when its dependency boots is stopped first, and started afterwards.
    RESTART_AFTER_BOOT,
    /// A start does not wait for the service in its VM; only the dependants do.
    AWAIT_SERVICE_IN_BACKGROUND,
    /// A promotable instance on a drained host stops only after the migrations away from that host.
    STOP_PROMOTABLE_LAST,
    /// A failed or unanswered monitor is repeated before it counts (`monitor-retries`).
    RETRY_FAILED_MONITOR,
    /// If the hypervisor reports a guest as absent, its monitor runs at once, and needs no repetition if it agrees.
    CHECK_ABSENT_GUESTS,
    /// A failure counts even if the history shows it out of order or as pending, and is cleared only after the stop.
    READ_HIDDEN_FAILURES,
    /// After a parameter has changed, a monitor with the new value can replace the restart (`on-change`).
    KEEP_AFTER_CHANGE,
    /// No resource is interrupted without consent. It is held on its node, with its needs (`on-move`, `on-drain`).
    HOLD_WITHOUT_CONSENT,
    /// No service is stopped for a mere preference (`on-preference`).
    IGNORE_MERE_PREFERENCES,
    /// Load is balanced only for a lasting gain, and not during a migration.
    BALANCE_CALMLY,
    /// The resources that a VM needs are ready before the VM arrives, and stop only after the VM has left.
    ORDER_AROUND_MIGRATIONS,
    /// A resource depends only on the clone or bundle instances that it uses.
    DEPEND_ON_USED_INSTANCES,
    /// A VM keeps running if a resource that it is colocated with is blocked or can't start.
    KEEP_BESIDE_BLOCKED,
    /// No action waits forever for itself, or for an action that can't run.
    RESOLVE_STUCK_ACTIONS,
    /// Steps that plan verification objects to are left out, and the graph carries notes for the next plan.
    CHECK_PLAN,
    /// A guest node stays up while its VM migrates.
    KEEP_GUEST_NODES,
    /// An instance is promoted only after the probes of its clone.
    PROBE_BEFORE_PROMOTION,
    /// A host shuts down only after its probes, and after the migrations to that host.
    WAIT_BEFORE_SHUTDOWN,
    /// A member of an unmanaged group or clone is left alone, because it could not start again. It keeps its node, also beyond
    /// `clone-max`.
    FOLLOW_UNMANAGED_PARENT,
    /// No running resource is restarted to unfence its node.
    UNFENCE_WITHOUT_RESTART,
    /// A peer that is recorded as down before any host has a history is fenced, and the probes wait for that.
    FENCE_FORGOTTEN_PEER,
    /// VMs leave a host before it is fenced (`evacuate-before-fencing`).
    EVACUATE_BEFORE_FENCING,
    /// Cloned storage that answers on no host is waited for (`storage-wait`).
    AWAIT_STORAGE,
    /// The last current copy of a DRBD resource stays on its drained host, with what needs it.
    KEEP_LAST_COPY,
    /// A resource is ordered and colocated with the storage that it uses, even if no constraint says so.
    TIE_TO_STORAGE,
    /// A resource whose start waits for an unmount, such as an NFS server that moves, is stopped only after that.
    UNMOUNT_FIRST,

    /// VMs that a colocation keeps apart don't migrate at the same time.
    MIGRATE_REPLICAS_IN_TURN,
    /// Where no capacities are declared, a VM goes to a host on which it fits by the hosts' reports (`memory-overcommit`).
    /// A migration that still does not fit is held, unless that raises the cost of the plan.
    COUNT_MEASURED_MEMORY,
    /// In a maintenance run, VMs go to the hosts that are finished.
    PREFER_FINISHED_HOSTS,
    /// A move that `migrate` or `undrain` has requested outweighs any `resource-stickiness`.
    MOVE_DESPITE_STICKINESS,
}
