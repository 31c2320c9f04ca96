package io.systole.scheduler.status;

import io.systole.model.LenientParser;
import io.systole.scheduler.inventory.Node;
import java.time.Duration;
import java.time.Instant;

/// Until when failed migrations are retried if the node is shutting down. By default the controller stops waiting for
/// such a node after 20 minutes.
final class ShutdownDeadline {
    private static final Duration LIMIT = Duration.ofMinutes(10);

    private ShutdownDeadline() {}

    /// The node attribute `shutdown` contains the time of the request in epoch seconds.
    static Instant of(Node node) {
        long since =
                node.attribute("shutdown")
                        .map(text -> LenientParser.integer(text).orElse(0))
                        .orElse(0L);
        return Instant.ofEpochSecond(since).plus(LIMIT);
    }
}
