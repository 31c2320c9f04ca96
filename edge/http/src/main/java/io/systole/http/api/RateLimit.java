package io.systole.http.api;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/// Limits how often each caller may do something in a minute, such as making a change or giving a wrong password.
public final class RateLimit {
    private static final long PERIOD = Duration.ofMinutes(1).toNanos();

    /// The maximum number of callers that are tracked. The least recent ones are dropped.
    private static final int MAX_CALLERS = 10_000;

    /// How often a caller was counted in the minute that began at `since`, a value of `System.nanoTime()`.
    private record Count(int number, long since) {}

    private final int maxPerMinute;
    private final SequencedMap<String, Count> counts = new LinkedHashMap<>();

    public RateLimit(int maxPerMinute) {
        this.maxPerMinute = maxPerMinute;
    }

    synchronized void count(String caller) {
        long now = System.nanoTime();
        Count old = counts.remove(caller);
        counts.putLast(
                caller,
                old == null || now - old.since() > PERIOD
                        ? new Count(1, now)
                        : new Count(old.number() + 1, old.since()));
        if (counts.size() > MAX_CALLERS) counts.pollFirstEntry();
    }

    /// Checks the limit and counts in one step, so that parallel requests can't pass it together.
    synchronized void take(String caller, String message) {
        check(caller, message);
        count(caller);
    }

    /// Like [#take], but returns false instead of refusing.
    synchronized boolean tryTake(String caller) {
        if (isExceeded(caller)) return false;
        count(caller);
        return true;
    }

    /// Undoes [#take].
    synchronized void giveBack(String caller) {
        Count old = counts.remove(caller);
        if (old != null && old.number() > 1)
            counts.putLast(caller, new Count(old.number() - 1, old.since()));
    }

    private synchronized boolean isExceeded(String caller) {
        Count count = counts.get(caller);
        return count != null
                && count.number() >= maxPerMinute
                && System.nanoTime() - count.since() <= PERIOD;
    }

    /// Throws a [Refusal] with status 429 if the caller has reached the limit.
    ///
    /// @param message the message, as a sentence
    void check(String caller, String message) {
        if (isExceeded(caller))
            throw Refusal.of(429, "Too many requests", message, "Try again in a minute.");
    }
}
