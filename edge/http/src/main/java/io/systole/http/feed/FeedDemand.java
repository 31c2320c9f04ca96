package io.systole.http.feed;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/// Tracks whether any client uses a [ClusterFeed]. Most hosts have none, and need not compute their state for each change of the CIB.
/// Thread-safe.
final class FeedDemand {
    /// How long the feed stays current after a client's last use. Clients poll or reconnect within this time.
    private static final Duration IN_USE = Duration.ofSeconds(10);

    private static final Duration LONGEST_SLEEP = Duration.ofSeconds(15);

    /// After this time a client gets the former state.
    private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

    private long usedAt = System.nanoTime() - IN_USE.toNanos();
    private boolean isBehind;

    /// Notes a use, which ends a sleep.
    synchronized void use() {
        usedAt = System.nanoTime();
        notifyAll();
    }

    /// Notes a use, and waits until a feed that has slept is current again.
    synchronized void awaitCurrent() {
        use();
        long end = usedAt + LONGEST_WAIT.toNanos();
        try {
            while (isBehind && System.nanoTime() - end < 0)
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /// Lets the feed's thread sleep while it is not in use. It must then update the state, and call [#caughtUp].
    ///
    /// @return whether it has slept
    synchronized boolean sleep() throws InterruptedException {
        long end = System.nanoTime() + LONGEST_SLEEP.toNanos();
        while (System.nanoTime() - usedAt >= IN_USE.toNanos() && System.nanoTime() - end < 0) {
            isBehind = true;
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        return isBehind;
    }

    synchronized void caughtUp() {
        isBehind = false;
        notifyAll();
    }
}
