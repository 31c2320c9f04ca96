package io.systole.host.check;

import io.systole.control.cluster.workflow.ServiceCheck;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/// Spaces out the logins at databases that delay them. Thread-safe.
///
/// With MySQL's `connection_control` each refused login waits a second longer than the one before, and keeps its connection
/// meanwhile. Logins every ten seconds would use up `max_connections` within hours.
final class LoginBackoff {
    private static final Duration FIRST = Duration.ofMinutes(1);
    private static final Duration LONGEST = Duration.ofHours(12);

    private record Pause(Instant end, Duration length) {}

    private final Map<ServiceCheck.Connection, Pause> pauses = new HashMap<>();

    synchronized boolean isPaused(ServiceCheck.Connection server, Instant now) {
        pauses.values().removeIf(it -> Duration.between(it.end, now).abs().compareTo(LONGEST) > 0);
        Pause pause = pauses.get(server);
        return pause != null && now.isBefore(pause.end);
    }

    /// Begins a pause, twice as long as the last one.
    synchronized void delayed(ServiceCheck.Connection server, Instant now) {
        Pause last = pauses.get(server);
        Duration length = last == null ? FIRST : last.length.multipliedBy(2);
        if (length.compareTo(LONGEST) > 0) length = LONGEST;
        pauses.put(server, new Pause(now.plus(length), length));
    }

    synchronized void answered(ServiceCheck.Connection server) {
        pauses.remove(server);
    }
}
