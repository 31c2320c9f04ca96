package io.systole.scheduler.facts.transfer;

import io.systole.model.Interval;
import io.systole.model.LenientParser;
import io.systole.scheduler.facts.inventory.ClusterOptions;
import io.systole.scheduler.facts.inventory.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// The deadline by which VMs must have migrated off a node that shuts down.
///
/// After `shutdown-escalation`, 20 minutes by default, the node's controller exits, and the node is fenced with the resources
/// that still run on it. The deadline is at half of that time. The last quarter is kept for stopping what could not migrate.
///
/// @param requested when the shutdown was requested
public record ShutdownDeadline(Instant requested, Duration escalation) {
    private static final Duration USUAL_ESCALATION = Duration.ofMinutes(20);

    /// A shorter attempt has no chance.
    private static final Duration SHORTEST_ATTEMPT = Duration.ofMinutes(1);

    /// The node attribute `shutdown` contains the time of the request in epoch seconds.
    public static ShutdownDeadline of(Node node, ClusterOptions options) {
        long since =
                node.attribute("shutdown")
                        .map(text -> LenientParser.integer(text).orElse(0))
                        .orElse(0L);
        return new ShutdownDeadline(
                Instant.ofEpochSecond(since), escalation(options.raw("shutdown-escalation")));
    }

    /// @param option the value of `shutdown-escalation`
    public static Duration escalation(Optional<String> option) {
        return option.flatMap(Interval::parse)
                .map(Interval::toDuration)
                .filter(Duration::isPositive)
                .orElse(USUAL_ESCALATION);
    }

    /// Returns the deadline.
    public Instant at() {
        return requested.plus(escalation.dividedBy(2));
    }

    /// Returns the instant from which a failed migration is not repeated.
    public Instant lastRetry() {
        return at().minus(SHORTEST_ATTEMPT);
    }

    /// Shortens the timeout of a migration to fit the deadline. A first attempt may also use the third quarter of the escalation
    /// time.
    public Duration limit(Duration timeout, Instant begin, boolean isRetry) {
        // The controller would have exited by now, so the attribute's time means nothing.
        if (begin.isAfter(requested.plus(escalation))) return timeout;
        Duration left =
                Duration.between(begin, isRetry ? at() : at().plus(escalation.dividedBy(4)));
        return Collections.min(List.of(timeout, Collections.max(List.of(left, SHORTEST_ATTEMPT))));
    }
}
