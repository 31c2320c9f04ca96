package io.systole.http.feed;

import io.systole.cib.document.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/// The queue of CIB versions that a [ClusterFeed] has yet to process.
final class PendingCibs {
    /// The capacity, reached only while the scheduler is very slow. Then the oldest are dropped.
    private static final int MOST = 2000;

    /// A CIB with the time of its arrival, by the cluster's clock.
    record Arrival(Element document, Instant at) {}

    private final BlockingQueue<Arrival> arrivals = new LinkedBlockingQueue<>();

    /// Never blocks, because that would hold up the cluster.
    void add(Element document, Instant at) {
        arrivals.add(new Arrival(document, at));
        if (arrivals.size() > MOST) arrivals.poll();
    }

    /// Whether so many are queued that the feed should take them, even without a client.
    boolean isFilling() {
        return arrivals.size() > MOST / 10;
    }

    /// Removes and returns all queued CIBs. Waits for the first one until the timeout.
    List<Arrival> take(Duration timeout) throws InterruptedException {
        var taken = new ArrayList<Arrival>();
        Arrival first = arrivals.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
        if (first == null) return taken;
        taken.add(first);
        arrivals.drainTo(taken);
        return taken;
    }
}
