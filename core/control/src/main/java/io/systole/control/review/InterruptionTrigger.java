package io.systole.control.review;

/// With what an interruption began.
public enum InterruptionTrigger {
    MIGRATION_FAILED,
    /// Its transition was aborted, or its coordinator was lost.
    MIGRATION_CUT_SHORT,
    /// An error, or no answer in time.
    MONITOR_FAILED,
    /// A monitor or a probe said "not running".
    FOUND_STOPPED,
    OPERATION_FAILED,
    ACTIVE_TWICE,
    HOST_LOST,
    /// The host still answered.
    HOST_FENCED,
    NO_QUORUM,
    /// By `target-role`, which is also how Pacemaker's tools restart, or by `stop-all-resources`.
    STOP_REQUESTED,
    MOVE_REQUESTED,
    REMOVED,
    TICKET_LOST,
    DEFINITION_CHANGED,
    STANDBY,
    SHUTDOWN,
    /// To a host with a better score.
    MOVED,
    NO_PLACE,
    /// It started, or changed its role, while what depends on it ran.
    REARRANGED,
    /// No input has a plan with the interruption.
    UNKNOWN
}
