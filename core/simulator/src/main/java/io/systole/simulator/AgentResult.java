package io.systole.simulator;

import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import java.time.Duration;
import java.time.Instant;

/// The result of a simulated operation: its execution status, the agent's exit code and reason, and its timing.
public record AgentResult(
        ExecutionStatus status, int exitCode, String reason, Instant began, Duration took) {
    public static AgentResult pending(Instant began) {
        return new AgentResult(
                ExecutionStatus.PENDING, ExitCode.NONE_YET, "", began, Duration.ZERO);
    }

    /// Creates the result of an operation that took no time.
    public static AgentResult atOnce(int exitCode, String reason, Instant now) {
        return new AgentResult(ExecutionStatus.DONE, exitCode, reason, now, Duration.ZERO);
    }

    public boolean isAsExpected(int expected) {
        return status == ExecutionStatus.DONE && exitCode == expected;
    }
}
