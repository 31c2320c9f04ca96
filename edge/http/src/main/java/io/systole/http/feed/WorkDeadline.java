package io.systole.http.feed;

import java.util.function.Supplier;

/// Ends a simulation for which no caller waits any more. The forecasts of the feed's snapshots [#check] it before each plan.
public final class WorkDeadline {
    /// In the scale of [System#nanoTime].
    private static final ScopedValue<Long> DEADLINE = ScopedValue.newInstance();

    private WorkDeadline() {}

    public static final class Passed extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    /// Runs the work on this thread. It may throw [Passed].
    public static <T> T until(long deadline, Supplier<T> work) {
        return ScopedValue.where(DEADLINE, deadline).call(work::get);
    }

    static void check() {
        if (DEADLINE.isBound() && System.nanoTime() - DEADLINE.get() > 0) throw new Passed();
    }
}
