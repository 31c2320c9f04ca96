package io.systole.control.cluster.report;

import java.time.Duration;
import java.time.Instant;

/// Says whether the command that does the work of a maintenance run is still running. The command shows this by renewing a lease.
/// The lease is kept outside the CIB, because each change of the CIB aborts a transition.
public enum RunCommandState {
    RUNNING,
    GONE,
    UNKNOWN;

    /// How often the lease is renewed. Each renewal is a line in the log of every host.
    public static final Duration RENEWAL = Duration.ofMinutes(1);

    /// How long a renewal is valid. This is long enough for one renewal to be missed.
    private static final Duration LEASE = Duration.ofSeconds(150);

    public static RunCommandState of(Instant renewed, Instant now) {
        return renewed.plus(LEASE).isAfter(now) ? RUNNING : GONE;
    }
}
