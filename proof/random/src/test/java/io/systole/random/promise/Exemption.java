package io.systole.random.promise;

/// Why a judge excuses a broken [Promise]. It may do so only for what the administrator has asked for, or what no scheduler could
/// have known or done.
public enum Exemption {
    // ---- The administrator has asked for it.

    /// The resource is unmanaged, or tied to one that is, and the cluster has not settled since its release.
    UNMANAGED("reference/continuity.md#what-a-running-resource-needs-stays"),
    /// A drain or a ban keeps the resource from a host.
    DRAINED_OR_BANNED("operate/power-failures.md#when-the-power-returns"),
    /// A host shuts down, and its VM has room only if another host's VM is restarted.
    SHUTDOWN_WITHOUT_ROOM("reference/continuity.md#comparison-with-pacemakers-placement"),
    /// The VM is bound to another resource by a group or a colocation.
    PARTNER("reference/continuity.md#what-a-running-resource-needs-stays"),
    /// `start-limit` queues the VM behind one that waits.
    QUEUED("reference/continuity.md#recoveries-are-timely"),
    /// The VM has `on-drain=stop`, and others give way when it starts again.
    STOPPED_BY_DRAIN("reference/continuity.md#when-there-is-not-room-for-all"),

    // ---- No scheduler could know.

    /// No monitor has been able to notice the crash.
    UNNOTICED_CRASH("reference/continuity.md#recoveries-are-timely"),
    /// A clean-up or a controller's restart has erased or hidden the failure of storage that no constraint ties firmly to the VM.
    ERASED_STORAGE_FAILURE("reference/storage.md#what-continuity-does-without-the-constraints"),
    /// The host lacks the VM's definition, so that its agent can't see the guest.
    HIDDEN_GUEST("reference/migrations.md#a-stray-guest"),
    /// Without the hypervisor's report, a paused copy looks like the running guest.
    PAUSED_COPY("reference/limits.md#failed-migrations"),
    /// The host's `systoled` hangs.
    STALE_FACTS("reference/limits.md#host-facts"),
    /// The agent answers with errors, so it is unknown whether the guest runs.
    NO_ANSWER("reference/answers.md#history"),
    /// The last instance was lost while another was starting, so the cluster has never seen them all down.
    OUTAGE_NOT_SEEN("reference/continuity.md#dependencies-hold"),
    /// A clean-up has erased the record of a resource that runs.
    CLEANED_UP("reference/continuity.md#when-there-is-not-room-for-all"),
    /// A probe, as after a clean-up, has replaced the record of a start.
    ERASED_START("operate/power-failures.md#boot-storms"),
    /// A new DC has erased the record of a migration, and with it the name of the target.
    ERASED_MIGRATION("reference/migrations.md#elections-and-joins"),
    /// Another fault or an operation has coincided with the outage of the storage.
    COINCIDING_FAULT("reference/continuity.md#storage-that-is-away"),

    // ---- No scheduler could do better.

    /// The resource fits on no host without the migration, or others that were down compete for its room.
    NO_ROOM("reference/continuity.md#when-there-is-not-room-for-all"),
    /// The migration leaves a host that shuts down or is to be fenced, or storage that has failed.
    MIGRATION_CANNOT_WAIT("reference/continuity.md#recoveries-are-timely"),
    /// The migration hangs before it copies, or its DC is gone.
    MIGRATION_CANNOT_BE_ABORTED("reference/migrations.md#aborting-a-migration"),
    /// Only the migrations to a host on which they always fail are repeated.
    FAILING_MIGRATION("reference/continuity.md#requests-end"),
    /// The resource keeps failing, and a drain must end.
    KEEPS_FAILING("reference/continuity.md#requests-end"),
    /// The resource, or what it needs, has failed. That may block it, or ban it from a host.
    OWN_FAILURE("reference/continuity.md#what-is-still-interrupted"),
    /// The hosts that are left lack the resource's agent.
    NO_AGENT("reference/continuity.md#what-is-still-interrupted"),
    /// A stop has failed, and its host is not fenced.
    FAILED_STOP("reference/continuity.md#what-a-running-resource-needs-stays"),
    /// A dependency is down or disconnected, or its service does not answer yet.
    DEPENDENCY_DOWN("reference/continuity.md#dependencies-hold"),
    /// Pacemaker's graph does what `continuity` must not: it fails the plan check, or takes storage from an unmanaged resource.
    UNSAFE_ALTERNATIVE("reference/continuity.md#comparison-with-pacemakers-placement"),
    /// The room is that of an instance which stops only once another has started. The next plan uses it.
    HANDOVER("reference/continuity.md#only-the-instances-in-use-count"),
    /// The resource may be running already, as after a clean-up. If its probes don't find it, the next plan starts it.
    PROBES_FIRST("reference/continuity.md#when-there-is-not-room-for-all");

    private final String anchor;

    Exemption(String anchor) {
        this.anchor = anchor;
    }

    /// Returns the section of the manual that states it, below `docs`.
    public String anchor() {
        return anchor;
    }
}
