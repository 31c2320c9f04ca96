package io.systole.hosts.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/// Waits for something to become true on real hosts.
public final class Await {

    /// A migration that hangs may end after two minutes only, and Pacemaker plans nothing else before.
    private static final Duration LIMIT = Duration.ofMinutes(4);

    /// Checks five times a second, less often if that takes long, and fails after four minutes.
    public static void until(String what, BooleanSupplier condition) {
        until(what, Duration.ofMillis(200), condition);
    }

    /// For a condition that is costly to check.
    public static void until(String what, Duration interval, BooleanSupplier condition) {
        until(what, interval, LIMIT, condition);
    }

    /// For hosts that are far slower than real ones.
    public static void until(
            String what, Duration interval, Duration limit, BooleanSupplier condition) {
        Instant end = Instant.now().plus(limit);
        while (true) {
            Instant began = Instant.now();
            if (condition.getAsBoolean()) return;
            if (Instant.now().isAfter(end)) {
                throw new AssertionError("not within %d s: %s".formatted(limit.toSeconds(), what));
            }
            // A check that starts programs would otherwise take the processors from what it waits
            // for.
            long rest = Math.min(2 * Duration.between(began, Instant.now()).toMillis(), 2000);
            pause(Duration.ofMillis(Math.max(rest, interval.toMillis())));
        }
    }

    /// Waits for something that need not happen, and returns whether it has. Checks twice a second.
    public static boolean atMost(Duration limit, BooleanSupplier condition) {
        Instant end = Instant.now().plus(limit);
        while (!condition.getAsBoolean()) {
            if (Instant.now().isAfter(end)) return false;
            pause(Duration.ofMillis(500));
        }
        return true;
    }

    public static void pause(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            throw new IllegalStateException("interrupted while waiting", e);
        }
    }

    private Await() {}
}
