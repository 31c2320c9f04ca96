package io.systole.pacemaker.handover;

import io.systole.pacemaker.tools.ToolException;
import io.systole.pacemaker.tools.ToolException.Reason;
import java.time.Duration;

/// Waits for the cluster.
///
/// @param second how long to wait before looking again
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
