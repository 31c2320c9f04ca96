package io.systole.http.feed;

import io.systole.control.past.history.PastResourceChange;
import io.systole.control.past.history.PastResourceChange.Manner;
import io.systole.control.past.history.PastResourceChange.Result;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A migration, start, stop or change of role of one resource in a [Decision], as the API reports it.
///
/// @param took     in seconds, also if it failed; none if its end is unknown
/// @param decision the number of the [Decision]
/// @param because  a chain of sentences, in which each explains the one before; only if reasons were requested
/// @param down     for a start: the seconds in which the resource did not run, if they are known
/// @param afterLoss whether the resource had gone down with the host `from`
/// @param pauseMillis how long a migrated guest stood still, if that is known
public record Move(
        String resource,
        Manner how,
        Optional<NodeName> from,
        Optional<NodeName> to,
        Instant began,
        Optional<Long> took,
        Optional<String> failure,
        String decision,
        Optional<List<String>> because,
        Optional<Long> down,
        boolean afterLoss,
        Optional<Long> pauseMillis) {

    public static Move of(
            PastResourceChange movement, String decision, Optional<List<String>> because) {
        return new Move(
                movement.resource(),
                movement.manner(),
                movement.from(),
                movement.to(),
                movement.began(),
                // Adding half a second rounds to the nearest second.
                took(movement.result()).map(took -> took.plusMillis(500).toSeconds()),
                movement.result() instanceof Result.Failed(var reason, _)
                        ? Optional.of(reason)
                        : Optional.empty(),
                decision,
                because,
                movement.down().map(time -> time.plusMillis(500).toSeconds()),
                movement.isAfterLoss(),
                movement.result() instanceof Result.Done(_, var pause)
                        ? pause.map(Duration::toMillis)
                        : Optional.empty());
    }

    private static Optional<Duration> took(Result result) {
        return switch (result) {
            case Result.Done(var took, _) -> Optional.of(took);
            case Result.Failed(_, var took) -> Optional.of(took);
            case Result.Unfinished() -> Optional.empty();
        };
    }

    /// Returns a clause such as `db moves live to xen2`.
    String summary() {
        String host = to.or(() -> from).map(NodeName::value).orElse("");
        if (failure.filter(Result.Failed::isCancel).isPresent())
            return "the migration of %s to %s was cancelled".formatted(resource, host);
        if (failure.isPresent())
            return "%s could not %s %s".formatted(resource, how.attempt(), host);
        if (afterLoss)
            return "%s went down with %s, and starts on %s"
                    .formatted(resource, from.orElseThrow(), host);
        String what =
                switch (how) {
                    case MIGRATED -> "moves live to";
                    case RESTARTED -> from.equals(to) ? "restarts on" : "stops, and starts on";
                    case STARTED -> "starts on";
                    case STOPPED -> "stops on";
                    case PROMOTED -> "is promoted on";
                    case DEMOTED -> "is demoted on";
                };
        return "%s %s %s".formatted(resource, what, host);
    }
}
