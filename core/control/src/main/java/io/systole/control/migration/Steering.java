package io.systole.control.migration;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// Helps one migration of a busy guest to end, and finds out early if it can't.
///
/// Calm guests are gone after two rounds. From the third on, each round doubles the allowed pause, up to `migration-max-pause`.
/// QEMU meanwhile raises its throttle. When neither can grow, three rounds without progress end the attempt.
final class Steering {
    /// QEMU's default.
    private static final Duration FIRST_PAUSE = Duration.ofMillis(300);

    private static final int FIRST_SLOW_ROUND = 3;
    private static final int STALLED_ROUNDS = 3;
    private static final int MAX_THROTTLE = 99;

    /// A round makes progress if the pause that the guest needs falls below this share of the lowest so far.
    private static final double PROGRESS = 0.9;

    private final Duration limit;
    private Duration allowed = FIRST_PAUSE;
    private long round;
    private long shortestMillis = Long.MAX_VALUE;
    private int stalled;

    /// @param limit zero switches the steering off
    Steering(Duration limit) {
        this.limit = limit;
    }

    /// The pause to allow from now on, if it changes.
    Optional<Duration> update(Hypervisor.Job job) {
        if (limit.isZero()) return Optional.empty();
        if (allowed.compareTo(limit) > 0) return allow(limit);
        if (job.round() <= round || job.round() < FIRST_SLOW_ROUND) return Optional.empty();
        round = job.round();
        boolean hasProgressed = job.pause().toMillis() < PROGRESS * shortestMillis;
        if (hasProgressed) shortestMillis = job.pause().toMillis();
        if (allowed.compareTo(limit) < 0)
            return allow(Collections.min(List.of(allowed.multipliedBy(2), limit)));
        boolean mayThrottleMore = job.throttle() > 0 && job.throttle() < MAX_THROTTLE;
        stalled =
                hasProgressed || mayThrottleMore || job.pause().compareTo(limit) <= 0
                        ? 0
                        : stalled + 1;
        return Optional.empty();
    }

    private Optional<Duration> allow(Duration pause) {
        allowed = pause;
        return Optional.of(pause);
    }

    /// Present if the migration will not end.
    Optional<AbortReason> verdict(Hypervisor.Job job) {
        return stalled >= STALLED_ROUNDS
                ? Optional.of(new AbortReason.NeedsPause(job.pause(), limit))
                : Optional.empty();
    }

    /// In later rounds the estimate covers only the current one.
    static boolean endsWithin(Hypervisor.Job job, Duration time) {
        return job.round() < FIRST_SLOW_ROUND
                && job.progress().left().orElse(Long.MAX_VALUE) <= time.toSeconds();
    }
}
