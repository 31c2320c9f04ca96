package io.systole.http.client;

import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.control.cluster.report.Reported;
import java.time.Duration;
import java.util.List;

/// Fetches the leftover domains (`troubles` in `/v1/state`) for a [RemoteCluster], and caches them for five seconds.
final class RemoteLeftovers {
    private static final long CACHE_NANOS = Duration.ofSeconds(5).toNanos();

    private Reported<List<LeftoverDomain>> leftovers = new Reported.Known<>(List.of());
    private long askedAt = System.nanoTime() - CACHE_NANOS;

    synchronized Reported<List<LeftoverDomain>> of(RemoteServer server) {
        record State(List<LeftoverDomain> troubles) {}
        if (System.nanoTime() - askedAt < CACHE_NANOS) return leftovers;
        try {
            leftovers = new Reported.Known<>(server.get("/v1/state", State.class).troubles());
        } catch (RemoteException failure) {
            // Keep the last list, so that a waiting command outlasts a restart of the server.
            if (leftovers.orElse(List.of()).isEmpty())
                leftovers = new Reported.Unknown<>(String.valueOf(failure.getMessage()));
        }
        askedAt = System.nanoTime();
        return leftovers;
    }
}
