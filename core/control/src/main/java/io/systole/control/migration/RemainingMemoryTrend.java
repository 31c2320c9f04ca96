package io.systole.control.migration;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Tracks the memory that a live migration has yet to send after its first pass, and detects whether that still shrinks.
///
/// QEMU's rounds are no measure for that: since 9.2 it also counts one every 5 s when it may throttle. So a pass is over when as
/// much has been sent as was left at any time during it.
final class RemainingMemoryTrend {
    /// A pass is an improvement if its peak is below this share of another.
    private static final double SMALLER = 0.98;

    private static final double CLEARLY_SMALLER = 0.9;

    private static final int STALLED_PASSES = 3;
    private static final Duration STALLED_TIME = Duration.ofSeconds(20);

    private long sentBeforePass = -1;
    private long peak;
    private long lastPeak = Long.MAX_VALUE;
    private long lowestPeak = Long.MAX_VALUE;

    /// The peak of the last pass, as a share of the one before.
    private double ratio;

    private int passesSinceLowest;
    private @Nullable Instant lowestAt;

    /// @return whether a pass has ended
    boolean add(Hypervisor.Copying job, Instant now) {
        if (job.isFirstPass()) return false;
        boolean hasEnded = sentBeforePass >= 0 && job.sent() - sentBeforePass >= Math.max(1, peak);
        if (hasEnded) endPass(now);
        if (hasEnded || sentBeforePass < 0) {
            sentBeforePass = job.sent();
            peak = 0;
        }
        peak = Math.max(peak, job.backlog());
        return hasEnded;
    }

    private void endPass(Instant now) {
        ratio = (double) peak / Math.max(1, lastPeak);
        lastPeak = peak;
        if (peak < SMALLER * lowestPeak) {
            lowestPeak = peak;
            restart(now);
        } else passesSinceLowest++;
    }

    /// Restarts the detection of a stall, because the conditions have changed.
    void restart(Instant now) {
        passesSinceLowest = 0;
        lowestAt = now;
    }

    /// Returns whether the last pass has gained a tenth. True as long as that is unknown.
    boolean shrinksQuickly() {
        return ratio < CLEARLY_SMALLER;
    }

    /// A backlog that falls again after a burst of writes is not stalled, although it has been lower before.
    boolean isStalled(Instant now) {
        return lowestAt != null
                && passesSinceLowest >= STALLED_PASSES
                && !now.isBefore(lowestAt.plus(STALLED_TIME))
                && ratio >= SMALLER;
    }
}
