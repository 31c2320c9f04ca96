package io.systole.schedulerd;

import io.systole.pacemaker.libqb.IpcConnection;
import io.systole.pacemaker.wire.Message;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/// A queue from libqb's thread to the scheduling thread that keeps only the newest request of each client. The controller sends a
/// new request at each change of the CIB, and drops the replies to older ones.
final class LatestRequests {
    /// @param bufferSize how many bytes the client can take at once
    record PendingRequest(IpcConnection client, int bufferSize, Message message) {}

    private final SequencedMap<IpcConnection, PendingRequest> waiting = new LinkedHashMap<>();

    synchronized void put(PendingRequest asked) {
        waiting.put(asked.client(), asked);
        notifyAll();
    }

    synchronized PendingRequest take() throws InterruptedException {
        while (waiting.isEmpty()) wait();
        return waiting.pollFirstEntry().getValue();
    }

    synchronized boolean isEmpty() {
        return waiting.isEmpty();
    }

    /// Waits up to this time for a request, and returns whether none has come.
    synchronized boolean staysEmptyFor(Duration time) throws InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        while (waiting.isEmpty() && end - System.nanoTime() > 0)
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        return waiting.isEmpty();
    }

    /// Returns whether the client has sent a newer request since this one was taken.
    synchronized boolean isOutdated(PendingRequest taken) {
        return waiting.containsKey(taken.client());
    }
}
