package io.systole.control.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.control.MigrationProgress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/// Each test plays the rounds of one migration, from the third on, with a limit of one second.
class SteeringTest {
    private final Steering steering = new Steering(Duration.ofSeconds(1));
    private final List<Long> allowed = new ArrayList<>();
    private int round = 2;

    private boolean givesUpAfter(long pauseMillis, int throttle) {
        var job = job(++round, pauseMillis, throttle);
        // A round is seen more than once.
        for (int i = 0; i < 2; i++)
            steering.update(job).ifPresent(it -> allowed.add(it.toMillis()));
        return steering.verdict(job).isPresent();
    }

    private static Hypervisor.Job job(int round, long pauseMillis, int throttle) {
        return new Hypervisor.Job(
                new MigrationProgress(0.5, OptionalLong.empty(), OptionalLong.empty()),
                round,
                Duration.ofMillis(pauseMillis),
                throttle);
    }

    @Test
    void thePauseDoublesUpToTheLimitAndThreeMoreRoundsEndIt() {
        for (int i = 0; i < 4; i++) assertFalse(givesUpAfter(5000, 0));
        assertTrue(givesUpAfter(5000, 0));
        assertEquals(List.of(600L, 1000L), allowed);
    }

    @Test
    void aLargeGuestThatConvergesSlowlyIsNotGivenUp() {
        for (long pause = 600_000; pause > 1000; pause = pause * 7 / 10)
            assertFalse(givesUpAfter(pause, 0));
    }

    @Test
    void aThrottleGetsItsChanceUpTo99Percent() {
        for (int throttle = 20; throttle < 99; throttle += 5)
            assertFalse(givesUpAfter(5000, throttle));
        assertFalse(givesUpAfter(5000, 99));
        assertFalse(givesUpAfter(5000, 99));
        assertTrue(givesUpAfter(5000, 99));
    }

    @Test
    void aLimitBelowTheDefaultOfQemuAppliesAtOnce() {
        assertEquals(
                Optional.of(Duration.ofMillis(100)),
                new Steering(Duration.ofMillis(100)).update(job(1, 300, 0)));
    }
}
