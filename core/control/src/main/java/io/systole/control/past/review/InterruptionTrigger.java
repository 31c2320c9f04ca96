package io.systole.control.past.review;

/// The kind of event with which a past interruption began.
public enum InterruptionTrigger {
    MIGRATION_FAILED,
    /// The migration's transition was aborted, or the DC was lost.
    MIGRATION_CUT_SHORT,
    /// A monitor returned an error or timed out.
    MONITOR_FAILED,
    /// A monitor or a probe said "not running".
    FOUND_STOPPED,
    OPERATION_FAILED,
    ACTIVE_TWICE,
    HOST_LOST,
    /// The host was fenced while it still answered.
    HOST_FENCED,
    NO_QUORUM,
    /// A stop by `target-role`, which is also how Pacemaker's tools restart, or by `stop-all-resources`.
    STOP_REQUESTED,
    MOVE_REQUESTED,
    REMOVED,
    TICKET_LOST,
    DEFINITION_CHANGED,
    STANDBY,
    SHUTDOWN,
    /// A move to a host with a better score.
    MOVED,
    NO_PLACE,
    /// A resource started or changed its role while its dependants ran.
    REARRANGED,
    /// No input has a plan with the interruption.
    UNKNOWN
}
