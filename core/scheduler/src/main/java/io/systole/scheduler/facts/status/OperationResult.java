package io.systole.scheduler.facts.status;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;

/// The interpreted result of a history entry: its exit code compared with the expected one.
///
/// @param status   `DONE` if the operation counts as successful, otherwise how it has ended. `HARD_ERROR` rules out this
///                 node, and `FATAL_ERROR` all nodes
/// @param observed what the exit code shows about the resource, whatever the operation was
/// @param degraded the resource works, but may fail soon
/// @param denied   the agent can't run the operation on this node at all
record OperationResult(
        ExecutionStatus status,
        int exitCode,
        ObservedState observed,
        boolean degraded,
        boolean denied) {
    enum ObservedState {
        /// The exit code alone shows no role.
        NOTHING,
        STOPPED,
        PROMOTED
    }

    /// Interprets an entry.
    ///
    /// @param expired whether a failure no longer counts
    /// @param managed whether the cluster may act on the resource
    /// @param masked  whether the entry is to be read as a masked probe (`FailedOperation.isMaskedProbe`)
    static OperationResult of(
            HistoryEntry entry, boolean expired, boolean managed, boolean masked) {
        var status =
                masked ? ExecutionStatus.DONE : ExecutionStatus.of(entry.status()).orElseThrow();
        int exitCode = masked ? ExitCode.NOT_RUNNING : withoutDegradation(entry.exitCode());
        var result =
                new OperationResult(
                        status,
                        exitCode,
                        ObservedState.NOTHING,
                        isDegraded(entry),
                        /* denied= */ false);
        return switch (status) {
            case NO_FENCE_DEVICE, NO_SECRETS -> result.withStatus(ExecutionStatus.HARD_ERROR);
            case DONE, ERROR -> result.evaluated(entry, expired, managed);
            case PENDING,
                    CANCELLED,
                    TIMED_OUT,
                    UNSUPPORTED,
                    HARD_ERROR,
                    FATAL_ERROR,
                    NOT_INSTALLED,
                    NOT_CONNECTED,
                    INVALID ->
                    result;
        };
    }

    private static boolean isDegraded(HistoryEntry entry) {
        return entry.exitCode() != withoutDegradation(entry.exitCode());
    }

    private static int withoutDegradation(int exitCode) {
        return switch (exitCode) {
            case ExitCode.DEGRADED -> ExitCode.OK;
            case ExitCode.DEGRADED_PROMOTED -> ExitCode.PROMOTED;
            default -> exitCode;
        };
    }

    /// Interprets the exit code of an operation that has run, as Pacemaker does. A probe may find any role without failing,
    /// and an unmanaged resource may be found stopped. An expired failure says nothing about the role.
    private OperationResult evaluated(HistoryEntry entry, boolean expired, boolean managed) {
        int expected = entry.expectedExitCode();
        boolean asExpected = exitCode == expected;
        var result = withStatus(asExpected ? ExecutionStatus.DONE : ExecutionStatus.ERROR);
        return switch (exitCode) {
            case ExitCode.OK ->
                    entry.isProbe() && expected == ExitCode.NOT_RUNNING
                            ? result.withStatus(ExecutionStatus.DONE)
                            : result;
            case ExitCode.NOT_RUNNING ->
                    entry.isProbe() || asExpected || !managed
                            ? result.withStatus(ExecutionStatus.DONE).showing(ObservedState.STOPPED)
                            : result;
            case ExitCode.PROMOTED -> {
                if (entry.isProbe()) result = result.withStatus(ExecutionStatus.DONE);
                yield expired && !asExpected ? result : result.showing(ObservedState.PROMOTED);
            }
            case ExitCode.FAILED_PROMOTED -> {
                result = result.withStatus(ExecutionStatus.ERROR);
                yield expired ? result : result.showing(ObservedState.PROMOTED);
            }
            case ExitCode.NOT_CONFIGURED -> result.withStatus(ExecutionStatus.FATAL_ERROR);
            case ExitCode.UNIMPLEMENTED ->
                    entry.isRecurring()
                            ? result.withStatus(ExecutionStatus.UNSUPPORTED)
                            : result.asDenied();
            case ExitCode.NOT_INSTALLED,
                    ExitCode.INVALID_PARAMETER,
                    ExitCode.INSUFFICIENT_PRIVILEGES ->
                    result.asDenied();
            // Unknown exit codes are errors, even if they were expected.
            default -> result.withStatus(ExecutionStatus.ERROR);
        };
    }

    private OperationResult withStatus(ExecutionStatus other) {
        return new OperationResult(other, exitCode, observed, degraded, denied);
    }

    private OperationResult showing(ObservedState seen) {
        return new OperationResult(status, exitCode, seen, degraded, denied);
    }

    private OperationResult asDenied() {
        return new OperationResult(ExecutionStatus.HARD_ERROR, exitCode, observed, degraded, true);
    }
}
