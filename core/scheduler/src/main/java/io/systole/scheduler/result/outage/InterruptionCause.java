package io.systole.scheduler.result.outage;

import java.util.List;

/// The kinds of causes for which a plan interrupts a running resource.
public enum InterruptionCause {
    HOST_LOST,
    FAILED,
    ACTIVE_TWICE,
    /// The resource's start is still in progress.
    START_UNFINISHED,
    NO_QUORUM,
    /// A dependency is down and can't come up.
    DEPENDENCY_DOWN,
    /// A dependency was down and boots now, and the resource is restarted after it.
    DEPENDENCY_STARTS,
    /// A dependency can't come up on the node to which the resource should go.
    TARGET_UNSERVED,
    /// A dependency can't come up, and the resource has been running without it.
    RUNS_WITHOUT,
    /// It is unknown where or whether the resource runs.
    IN_DOUBT,
    /// The resource has `target-role=Stopped`, or rules by the clock ban it from all nodes.
    DISABLED,
    /// The cluster option `stop-all-resources` is set.
    STOP_ALL,
    REMOVED,
    TICKET_LOST,
    SHUTDOWN_LOCK,
    /// The resource's node is drained, and it has `on-drain=stop`.
    DRAIN_STOPS,
    DEFINITION_CHANGED,
    /// The resource gives way to one whose loss would [cost][PlanCost] more, usually one of a higher `priority`.
    DISPLACED,
    /// The resource must leave its node, and can't migrate live.
    RELOCATED,
    /// No node can take the resource.
    NO_PLACE,
    /// A dependency is interrupted.
    DEPENDENCY,
    /// Resources that are tied to this one by constraints are rearranged.
    REARRANGED;

    /// Whether the cause is a failure or a loss.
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

    /// Whether the interruption is needless: a dependency can't start, or is in doubt, but the resource could keep running
    /// on its node without it. A dependant has the cause of the dependency that interrupts it, so `IN_DOUBT` belongs here.
    boolean canKeepRunningWithoutDependency() {
        return this == TARGET_UNSERVED || this == RUNS_WITHOUT || this == IN_DOUBT;
    }

    /// Whether the cause ends as soon as a node has answered a probe, or a start has finished.
    public boolean endsByItself() {
        return this == IN_DOUBT || this == START_UNFINISHED;
    }

    /// Whether the interruption was requested. The request covers the interruption of all dependants, too. The
    /// configuration counts as a request: for example, a lower `priority` allows a resource to be `DISPLACED`.
    public boolean isRequested() {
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
