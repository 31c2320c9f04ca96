package io.systole.control.guest.migration;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Tracks the memory that a live migration has yet to send after its first pass over the guest's memory, and detects whether this
/// backlog still shrinks.
///
/// QEMU's count of rounds can't be used to tell passes apart: since version 9.2 it also counts a round every 5 s when it may
/// throttle. So the peak of a pass is the largest backlog seen during the pass, and the pass is over when that many bytes have
/// been sent.
final class RemainingMemoryTrend {
    /// A pass is an improvement on an earlier pass if its peak is below this share of the earlier peak.
    private static final double SMALLER = 0.98;

    /// The backlog shrinks quickly if a pass has less than this share of the previous peak.
    private static final double CLEARLY_SMALLER = 0.9;

    /// A stall takes at least this many passes, and at least [#STALLED_TIME], without a new lowest peak.
    private static final int STALLED_PASSES = 3;

    private static final Duration STALLED_TIME = Duration.ofSeconds(20);

    /// The bytes that had been sent when the current pass began; -1 during the first pass.
    private long sentBeforePass = -1;

    private long peak;
    private long lastPeak = Long.MAX_VALUE;
    private long lowestPeak = Long.MAX_VALUE;

    /// The peak of the last pass, divided by the peak of the pass before.
    private double ratio;

    private int passesSinceLowest;
    private @Nullable Instant lowestAt;

    /// Adds a sample of the progress.
    ///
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

    /// Returns whether the last pass has shrunk the backlog by more than a tenth. True as long as that is unknown.
    boolean shrinksQuickly() {
        return ratio < CLEARLY_SMALLER;
    }

    /// Returns whether the backlog has stopped shrinking. A backlog that falls again after a burst of writes is not stalled,
    /// although it has been lower before.
    boolean isStalled(Instant now) {
        return lowestAt != null
                && passesSinceLowest >= STALLED_PASSES
                && !now.isBefore(lowestAt.plus(STALLED_TIME))
                && ratio >= SMALLER;
    }
}
