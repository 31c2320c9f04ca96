package io.systole.control.history;

import io.systole.cib.document.Element;
import io.systole.control.secret.Secrets;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// What became of a resource by one decision.
///
/// @param resource as executors know it
/// @param from     where it ran, if it did
/// @param to       where it was to run, if it was
/// @param began    by the clock of the host that did it
public record Movement(
        String resource,
        Manner manner,
        Optional<NodeName> from,
        Optional<NodeName> to,
        Instant began,
        Result result) {

    public enum Manner {
        MIGRATED,
        RESTARTED,
        STARTED,
        STOPPED,
        PROMOTED,
        DEMOTED
    }

    public sealed interface Result {
        record Done(Duration took) implements Result {}

        /// @param reason without a subject
        /// @param took   until it failed
        record Failed(String reason, Duration took) implements Result {}

        /// Nothing was heard of its end.
        record Unfinished() implements Result {}
    }

    /// A start is a restart if the resource was lost with its host.
    Movement after(NodeName lostHost, Instant lostAt) {
        if (manner != Manner.STARTED) return this;
        Result since =
                result instanceof Result.Done(var took)
                        ? new Result.Done(Duration.between(lostAt, began).plus(took))
                        : result;
        return new Movement(resource, Manner.RESTARTED, Optional.of(lostHost), to, lostAt, since);
    }

    /// An agent may quote its parameters when it fails.
    Movement withoutSecrets(Element document) {
        if (!(result instanceof Result.Failed(var reason, var took))) return this;
        return new Movement(
                resource,
                manner,
                from,
                to,
                began,
                new Result.Failed(Secrets.of(document).maskedIn(reason), took));
    }

    public boolean concerns(String resourceOrHost) {
        return resource.equals(resourceOrHost)
                || from.filter(host -> host.isSame(resourceOrHost)).isPresent()
                || to.filter(host -> host.isSame(resourceOrHost)).isPresent();
    }
}
