package io.systole.control.cluster.workflow;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/// What an operator gives to `systole check`. What is left out stays as it is, or gets its default with a new SPEC.
///
/// @param pause zero ends a pause
public record CheckOptions(
        Optional<String> spec,
        Optional<Duration> timeout,
        Optional<Duration> every,
        Optional<Boolean> restart,
        Optional<Duration> restartAfter,
        Optional<Duration> pause) {
    public static final CheckOptions NONE = of(Optional.empty());
    private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(10);
    private static final Duration DEFAULT_RESTART = Duration.ofSeconds(60);

    public static CheckOptions of(Optional<String> spec) {
        return new CheckOptions(
                spec,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /// Returns a message if a value is wrong for any VM.
    public Optional<String> error() {
        if (spec.isPresent()
                && ServiceCheck.parse(spec.get()) instanceof ServiceCheck.Invalid(var message))
            return Optional.of(message);
        if (isOutside(timeout, 1, Duration.ofHours(1)))
            return Optional.of(
                    "The timeout must be from 1s to 1h: dependants stay down while they wait.");
        if (isOutside(every.filter(it -> !it.isZero()), 2, Duration.ofHours(1)))
            return Optional.of("--every must be from 2s to 1h, or 0 for never.");
        if (isOutside(restartAfter, 20, Duration.ofDays(1)))
            return Optional.of("--restart-after must be from 20s to 24h.");
        if (isOutside(pause.filter(it -> !it.isZero()), 1, Duration.ofDays(7)))
            return Optional.of("--pause must be from 1s to 168h, or 0 to end it.");
        return restartAfter
                .filter(_ -> !restart.orElse(true))
                .map(_ -> "--no-restart takes no --restart-after.");
    }

    private static boolean isOutside(Optional<Duration> time, int leastSeconds, Duration most) {
        return time.filter(it -> it.toSeconds() < leastSeconds || it.compareTo(most) > 0)
                .isPresent();
    }

    /// Returns empty if neither has a SPEC.
    public Optional<CheckSettings> appliedTo(Optional<CheckSettings> present, Instant now) {
        Optional<Duration> delay =
                restartAfter
                        .or(() -> present.flatMap(CheckSettings::restartAfter))
                        .or(() -> restart.map(_ -> DEFAULT_RESTART))
                        .filter(_ -> restart.orElse(true));
        Optional<Instant> pausedUntil =
                pause.map(now::plus)
                        .or(() -> present.flatMap(CheckSettings::pausedUntil))
                        .filter(now::isBefore)
                        .map(it -> it.truncatedTo(ChronoUnit.SECONDS));
        return spec.or(() -> present.map(CheckSettings::spec))
                .map(it ->
                        new CheckSettings(
                                it,
                                timeout.or(() -> present.map(CheckSettings::timeout))
                                        .orElse(CheckSettings.DEFAULT_TIMEOUT),
                                every.or(() -> interval(it, present, delay.isPresent())),
                                delay,
                                pausedUntil));
    }

    /// A check from before there were intervals gets one only with another SPEC, or for restarts.
    private static Optional<Duration> interval(
            String newSpec, Optional<CheckSettings> present, boolean restarts) {
        Optional<Duration> kept = present.flatMap(CheckSettings::interval);
        boolean isSame = present.filter(it -> it.spec().equals(newSpec)).isPresent();
        if (ServiceCheck.parse(newSpec).getsHostBlocked()) return kept.filter(_ -> isSame);
        return isSame && !restarts ? kept : kept.or(() -> Optional.of(DEFAULT_INTERVAL));
    }
}
