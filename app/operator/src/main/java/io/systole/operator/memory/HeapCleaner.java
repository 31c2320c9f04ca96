package io.systole.operator.memory;

import java.time.Duration;

/// The caller of the garbage collector in a daemon that is idle nearly always. By itself the serial collector frees old objects
/// only when the heap is full, so the resident memory would grow for hours. Not thread-safe.
public final class HeapCleaner {
    private static final Duration INTERVAL = Duration.ofMinutes(5);

    private long collectedAt = System.nanoTime();

    /// The size of the heap after the last collection, in bytes.
    private long collectedSize;

    public void collectIfDue() {
        if (System.nanoTime() - collectedAt > INTERVAL.toNanos()) collect();
    }

    /// Also collects early if the heap has grown, as it does for each new CIB of a large cluster.
    public void collectIfDueOrGrown() {
        if (Runtime.getRuntime().totalMemory() > collectedSize) collect();
        else collectIfDue();
    }

    private void collect() {
        System.gc();
        collectedAt = System.nanoTime();
        collectedSize = Runtime.getRuntime().totalMemory();
    }
}
