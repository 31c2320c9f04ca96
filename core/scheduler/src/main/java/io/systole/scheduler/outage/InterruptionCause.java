package io.systole.scheduler.outage;

import java.util.List;

/// Why a running resource is interrupted.
public enum InterruptionCause {
    HOST_LOST,
    FAILED,
    ACTIVE_TWICE,
    START_UNFINISHED,
    NO_QUORUM,
    /// What it depends on is down and can't come up.
    DEPENDENCY_DOWN,
    /// What it depends on was down, and boots now.
    DEPENDENCY_STARTS,
    /// What it depends on can't come up where it should go.
    TARGET_UNSERVED,
    /// What it depends on can't come up, and it has been running without.
    RUNS_WITHOUT,
    IN_DOUBT,
    DISABLED,
    STOP_ALL,
    REMOVED,
    TICKET_LOST,
    SHUTDOWN_LOCK,
    DRAIN_STOPS,
    DEFINITION_CHANGED,
    /// It gives way to a resource whose loss would [cost][PlanCost] more, usually one of a higher `priority`.
    DISPLACED,
    /// It must leave, and can't leave live.
    RELOCATED,
    NO_PLACE,
    /// What it depends on is interrupted.
    DEPENDENCY,
    /// What it is tied to is rearranged.
    REARRANGED;

    /// A failure or a loss.
    public boolean isForced() {
        return List.of(
                        HOST_LOST,
                        FAILED,
                        ACTIVE_TWICE,
                        NO_QUORUM,
                        DEPENDENCY_DOWN,
                        DEPENDENCY_STARTS)
                .contains(this);
    }

    /// The resource could keep running on its node without what can't start, or can't start yet.
    boolean isNeedless() {
        return this == TARGET_UNSERVED || this == RUNS_WITHOUT || this == IN_DOUBT;
    }

    /// Ends as soon as a node has answered, or a start has finished.
    public boolean endsByItself() {
        return this == IN_DOUBT || this == START_UNFINISHED;
    }

    /// The interruption was requested, and with it that of all dependants.
    public boolean isAskedFor() {
        return switch (this) {
            case DISABLED,
                    STOP_ALL,
                    REMOVED,
                    TICKET_LOST,
                    SHUTDOWN_LOCK,
                    DRAIN_STOPS,
                    DEFINITION_CHANGED,
                    DISPLACED ->
                    true;
            default -> false;
        };
    }
}
