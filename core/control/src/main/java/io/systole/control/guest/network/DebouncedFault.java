package io.systole.control.guest.network;

import java.time.Duration;
import java.time.Instant;

/// A fault that counts only when it has lasted, and ends only when it has stayed away. Not thread-safe.
final class DebouncedFault {
    static final Duration BEGINS_AFTER = Duration.ofSeconds(10);

    /// Longer than the ports of a restarted switch differ, so that no VM migrates to the first host that is back.
    private static final Duration ENDS_AFTER = Duration.ofSeconds(15);

    private boolean isSeen;
    private boolean counts;
    private Instant changedAt = Instant.EPOCH;

    /// @param isUrgent whether a plan waits for the result, which is then taken at once
    void update(boolean isPresent, Instant now, boolean isUrgent) {
        if (isPresent != isSeen || now.isBefore(changedAt)) changedAt = now;
        isSeen = isPresent;
        if (isUrgent || !now.isBefore(changedAt.plus(isSeen ? BEGINS_AFTER : ENDS_AFTER)))
            counts = isSeen;
    }

    boolean counts() {
        return counts;
    }

    boolean isChanging() {
        return counts != isSeen;
    }

    boolean hasLasted(Duration time, Instant now) {
        return isSeen && !now.isBefore(changedAt.plus(time));
    }
}
