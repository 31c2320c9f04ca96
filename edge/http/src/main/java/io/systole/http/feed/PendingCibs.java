package io.systole.http.feed;

import io.systole.cib.document.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// The documents that have not been looked at yet.
final class PendingCibs {
    /// More than that wait only while the scheduler takes very long. Then the oldest are skipped.
    private static final int MOST = 2000;

    /// @param at when it came, by the cluster's clock
    record Arrival(Element document, Instant at) {}

    private final BlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();

    /// Returns at once, because it holds up the cluster.
    void add(Element document, Instant at) {
        arrivals.add(new Arrival(document, at));
        if (arrivals.size() > MOST) arrivals.poll();
    }

    /// All that have come; waits for the first one.
    List<Arrival> take(Duration patience) throws InterruptedException {
        var taken = new ArrayList<Arrival>();
        Arrival first = arrivals.poll(patience.toMillis(), TimeUnit.MILLISECONDS);
        if (first == null) return taken;
        taken.add(first);
        arrivals.drainTo(taken);
        return taken;
    }
}
