package io.systole.control.guest.migration;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Makes the live migration of a busy guest converge, and detects early if it can't.
///
/// A migration copies the guest's memory in passes, and pauses the guest to copy the rest. Each pass that hardly shrinks the
/// remaining memory ([RemainingMemoryTrend]) doubles the allowed pause, up to `migration-max-pause`. QEMU meanwhile throttles the
/// guest more. The attempt is given up only when neither the pause nor the throttle can grow, and the remaining memory has
/// stopped shrinking. Otherwise the migration may run to its timeout.
final class ConvergenceController {
    /// The pause that QEMU allows by default.
    private static final Duration FIRST_PAUSE = Duration.ofMillis(300);

    /// The most that QEMU slows a guest down, in percent.
    private static final int MAX_THROTTLE = 99;

    private final Duration maxPause;
    private final boolean estimatesEnd;
    private final RemainingMemoryTrend trend = new RemainingMemoryTrend();

    /// The pause that the hypervisor has accepted.
    private Duration allowed = FIRST_PAUSE;

    /// The pause that the hypervisor should allow.
    private Duration wanted;

    /// @param maxPause the longest pause; zero switches this controller off
    /// @param estimatesEnd whether the hypervisor estimates the end of the migration; `xl` estimates only its first pass
    ConvergenceController(Duration maxPause, boolean estimatesEnd) {
        this.estimatesEnd = estimatesEnd;
        this.maxPause = maxPause;
        this.wanted = maxPause.isZero() ? allowed : capped(allowed);
    }

    /// Adds a sample of the progress, and returns a new pause to allow, if any. The same pause is returned again until
    /// [#allowed(Duration)] confirms it.
    Optional<Duration> update(Hypervisor.Copying job, Instant now) {
        boolean hasSlowPassEnded = trend.add(job, now) && !trend.shrinksQuickly();
        if (maxPause.isZero()) return Optional.empty();
        if (hasSlowPassEnded) wanted = capped(allowed.multipliedBy(2));
        long throttle = job.progress().throttle().orElse(0);
        // A stall counts only from the moment when neither the pause nor the throttle can grow.
        boolean canEscalate =
                !allowed.equals(maxPause) || (throttle > 0 && throttle < MAX_THROTTLE);
        if (canEscalate) trend.restart(now);
        return Optional.of(wanted).filter(it -> !it.equals(allowed));
    }

    private Duration capped(Duration pause) {
        return Collections.min(List.of(pause, maxPause));
    }

    /// Records that the hypervisor has accepted this pause.
    void allowed(Duration pause) {
        allowed = pause;
    }

    /// Returns whether the migration can't converge: it has stalled, and needs a longer pause than the maximum.
    boolean isHopeless(Hypervisor.Copying job, Instant now) {
        return !maxPause.isZero() && trend.isStalled(now) && job.pause().compareTo(maxPause) > 0;
    }

    /// Returns whether the migration should end within this time. The remaining memory must also shrink quickly, because the
    /// hypervisor's estimate ignores what the guest writes meanwhile.
    boolean endsWithin(Hypervisor.Copying job, Duration time) {
        return estimatesEnd
                && trend.shrinksQuickly()
                && job.progress().left().orElse(Long.MAX_VALUE) <= time.toSeconds();
    }
}
