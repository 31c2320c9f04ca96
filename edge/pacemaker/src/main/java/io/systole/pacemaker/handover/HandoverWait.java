package io.systole.pacemaker.handover;

import io.systole.pacemaker.tools.ToolException;
import io.systole.pacemaker.tools.ToolException.Reason;
import java.time.Duration;

/// Polls the cluster during a scheduler exchange until a condition holds or the time is up.
///
/// @param second the pause between two polls, which counts as one second
record HandoverWait(Duration second) {
    @FunctionalInterface
    interface Condition {
        boolean isTrue() throws ToolException;
    }

    boolean isTrueWithin(int seconds, Condition condition) throws ToolException {
        for (int i = 0; i < seconds; i++) {
            if (condition.isTrue()) return true;
            try {
                Thread.sleep(second);
            } catch (InterruptedException ended) {
                Thread.currentThread().interrupt();
                throw new ToolException(Reason.FAILED, "Interrupted while waiting.");
            }
        }
        return condition.isTrue();
    }
}
