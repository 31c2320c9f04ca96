package io.systole.control.guest.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.control.cluster.report.MigrationProgress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each test plays one migration, with a limit of one second.
class ConvergenceControllerTest {
    private static final long RATE = 100_000_000;

    private ConvergenceController steering = new ConvergenceController(Duration.ofSeconds(1), true);
    private final List<Long> allowed = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private long sent;
    private long round = 1;
    private long throttle;
    private boolean accepts = true;

    private boolean givesUp(long remaining, long rate, long pauseMillis) {
        var job =
                new Hypervisor.Copying(
                        new MigrationProgress(
                                0.5,
                                OptionalLong.of(rate),
                                OptionalLong.of(remaining / rate),
                                round > 1 ? OptionalLong.of(round) : OptionalLong.empty(),
                                throttle > 0 ? OptionalLong.of(throttle) : OptionalLong.empty()),
                        remaining,
                        sent,
                        Duration.ofMillis(pauseMillis));
        Optional<Duration> pause = steering.update(job, now);
        pause.ifPresent(it -> allowed.add(it.toMillis()));
        if (accepts) pause.ifPresent(steering::allowed);
        return steering.isHopeless(job, now);
    }

    /// Whole passes of these lengths, as before QEMU 9.2, looked at once a second.
    private boolean givesUpInPasses(int... seconds) {
        boolean hasGivenUp = false;
        for (int length : seconds) {
            round++;
            for (int left = length; left > 0; left--) {
                hasGivenUp |= givesUp(left * RATE, RATE, length * 1000L);
                now = now.plusSeconds(1);
                sent += RATE;
            }
        }
        return hasGivenUp;
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "calm", "big"})
    void recordedMigrationsOfQemu10AreLeftAlone(String guest) throws IOException {
        List<String> lines;
        try (var in = Objects.requireNonNull(getClass().getResourceAsStream("qemu-10.txt"))) {
            lines = new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
        for (String line : lines) {
            String[] words = line.split(" ", -1);
            if (!words[0].equals(guest)) continue;
            long elapsed = Long.parseLong(words[1]);
            long rate = Long.parseLong(words[4]);
            sent += (elapsed - now.toEpochMilli()) * rate / 1000;
            now = Instant.ofEpochMilli(elapsed);
            round = Long.parseLong(words[5]);
            assertFalse(givesUp(Long.parseLong(words[3]), rate, Long.parseLong(words[2])), line);
        }
        assertTrue(round >= 5, "the recording reaches the later rounds");
        assertEquals(List.of(), allowed);
    }

    /// Since QEMU 9.2 the rest changes steadily, and a round is counted every 5 s.
    @ParameterizedTest
    @ValueSource(ints = {10, 50, 80, 95})
    void aLargeGuestThatWritesSlowerThanItIsCopiedIsNotGivenUp(int percent) {
        for (long rest = 300 * RATE; rest > RATE; rest -= RATE * (100 - percent) / 100) {
            round = 2 + now.getEpochSecond() / 5;
            assertFalse(givesUp(rest, RATE, rest * 1000 / RATE), now::toString);
            now = now.plusSeconds(1);
            sent += RATE;
        }
    }

    @Test
    void thePauseDoublesUpToTheLimitAndAStalledBacklogEndsIt() {
        assertFalse(givesUpInPasses(5, 5, 5, 5, 5, 5));
        assertEquals(List.of(600L, 1000L), allowed);
        assertTrue(givesUpInPasses(5, 5));
    }

    @Test
    void aWaveringBacklogIsStalledToo() {
        assertTrue(givesUpInPasses(10, 8, 11, 9, 12, 8, 10, 9, 11, 10, 11));
    }

    @Test
    void aBurstOfWritesIsNoStall() {
        assertFalse(givesUpInPasses(8, 8, 8, 4, 2, 200, 150, 110, 80, 60, 40, 20, 10, 5, 2));
    }

    @Test
    void aLinkThatSendsNothingProvesNothing() {
        round = 2;
        for (int i = 0; i < 600; i++) {
            assertFalse(givesUp(5 * RATE, RATE, 5000));
            now = now.plusSeconds(1);
        }
        assertEquals(List.of(), allowed);
    }

    @Test
    void aThrottleGetsItsChanceUpTo99Percent() {
        for (throttle = 20; throttle < 99; throttle += 5) assertFalse(givesUpInPasses(5, 5));
        throttle = 99;
        assertFalse(givesUpInPasses(5, 5, 5));
        assertTrue(givesUpInPasses(5, 5));
    }

    @Test
    void aPauseThatWasRefusedIsRequestedAgainAndNothingIsGivenUp() {
        accepts = false;
        assertFalse(givesUpInPasses(5, 5, 5, 5, 5, 5, 5, 5, 5, 5));
        assertEquals(List.of(600L, 600L), allowed.subList(0, 2));
    }

    @Test
    void aLimitBelowTheDefaultOfQemuAppliesAtOnce() {
        steering = new ConvergenceController(Duration.ofMillis(100), true);
        givesUp(RATE, RATE, 300);
        assertEquals(List.of(100L), allowed);
    }
}
