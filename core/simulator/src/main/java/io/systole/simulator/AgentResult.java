package io.systole.simulator;

import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import java.time.Duration;
import java.time.Instant;

/// How an operation ended.
public record AgentResult(
        ExecutionStatus status, int exitCode, String reason, Instant began, Duration took) {
    public static AgentResult pending(Instant began) {
        return new AgentResult(
                ExecutionStatus.PENDING, ExitCode.NONE_YET, "", began, Duration.ZERO);
    }

    /// The operation took no time.
    public static AgentResult atOnce(int exitCode, String reason, Instant now) {
        return new AgentResult(ExecutionStatus.DONE, exitCode, reason, now, Duration.ZERO);
    }

    public boolean isAsExpected(int expected) {
        return status == ExecutionStatus.DONE && exitCode == expected;
    }
}
