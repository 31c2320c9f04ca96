package io.systole.control.migration;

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
    /// QEMU's default.
    private static final Duration FIRST_PAUSE = Duration.ofMillis(300);

    private static final int MAX_THROTTLE = 99;

    private final Duration limit;
    private final boolean estimatesEnd;
    private final RemainingMemoryTrend trend = new RemainingMemoryTrend();
    private Duration allowed = FIRST_PAUSE;
    private Duration wanted;

    /// @param limit the longest pause; zero switches this controller off
    /// @param estimatesEnd false if the time that is left is only that of the first pass, as with `xl`
    ConvergenceController(Duration limit, boolean estimatesEnd) {
        this.estimatesEnd = estimatesEnd;
        this.limit = limit;
        this.wanted = limit.isZero() ? allowed : capped(allowed);
    }

    /// Returns a new pause to allow, if any. The same pause is returned again until [#allowed] confirms it.
    Optional<Duration> update(Hypervisor.Copying job, Instant now) {
        boolean needsHelp = trend.add(job, now) && !trend.shrinksQuickly();
        if (limit.isZero()) return Optional.empty();
        if (needsHelp) wanted = capped(allowed.multipliedBy(2));
        long throttle = job.progress().throttle().orElse(0);
        boolean mayHelpMore = !allowed.equals(limit) || (throttle > 0 && throttle < MAX_THROTTLE);
        if (mayHelpMore) trend.restart(now);
        return Optional.of(wanted).filter(it -> !it.equals(allowed));
    }

    private Duration capped(Duration pause) {
        return Collections.min(List.of(pause, limit));
    }

    /// Records that the hypervisor has accepted this pause.
    void allowed(Duration pause) {
        allowed = pause;
    }

    /// Returns whether the migration will not end.
    boolean isHopeless(Hypervisor.Copying job, Instant now) {
        return !limit.isZero() && trend.isStalled(now) && job.pause().compareTo(limit) > 0;
    }

    /// Returns whether the migration should end within this time. The remaining memory must also shrink quickly, because the
    /// hypervisor's estimate ignores what the guest writes meanwhile.
    boolean endsWithin(Hypervisor.Copying job, Duration time) {
        return estimatesEnd
                && trend.shrinksQuickly()
                && job.progress().left().orElse(Long.MAX_VALUE) <= time.toSeconds();
    }
}
