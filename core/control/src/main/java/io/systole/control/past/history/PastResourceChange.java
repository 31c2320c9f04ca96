package io.systole.control.past.history;

import io.systole.cib.document.Element;
import io.systole.cib.secret.Secrets;
import io.systole.control.past.trace.Downtime;
import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// What one past decision has done to a resource, such as a migration or a restart, and its result.
///
/// @param resource its id in the histories
/// @param from     the host on which the resource ran before, if any
/// @param to       the host on which the resource was to run, if any
/// @param began    by the clock of the host that ran the operation
/// @param down     for a start: how long the resource was down until the start ended, if that is known
/// @param isAfterLoss whether the resource had gone down with the host `from`
public record PastResourceChange(
        String resource,
        Manner manner,
        Optional<NodeName> from,
        Optional<NodeName> to,
        Instant began,
        Result result,
        Optional<Duration> down,
        boolean isAfterLoss) {
    public PastResourceChange(
            String resource,
            Manner manner,
            Optional<NodeName> from,
            Optional<NodeName> to,
            Instant began,
            Result result) {
        this(
                resource,
                manner,
                from,
                to,
                began,
                result,
                /* down= */ Optional.empty(),
                /* isAfterLoss= */ false);
    }

    public enum Manner {
        MIGRATED,
        RESTARTED,
        STARTED,
        STOPPED,
        PROMOTED,
        DEMOTED;

        /// Returns the words between "could not" and the host in a message.
        public String attempt() {
            return switch (this) {
                case MIGRATED -> "migrate to";
                case RESTARTED, STARTED -> "start on";
                case STOPPED -> "stop on";
                case PROMOTED -> "be promoted on";
                case DEMOTED -> "be demoted on";
            };
        }
    }

    public sealed interface Result {
        /// @param pause how long a migrated guest was paused, if its hypervisor has reported that
        record Done(Duration took, Optional<Duration> pause) implements Result {
            public Done(Duration took) {
                this(took, Optional.empty());
            }
        }

        /// @param reason the error, such as "timed out"
        /// @param took the time until the failure
        record Failed(String reason, Duration took) implements Result {
            /// Returns whether an operator has cancelled the migration. All versions of Systole report a cancellation with
            /// this text.
            public static boolean isCancel(String reason) {
                return reason.equals("it was cancelled");
            }
        }

        /// No result has been recorded.
        record Unfinished() implements Result {}
    }

    /// Adds the downtime that this start has ended. The start becomes a restart if the resource was lost with its host.
    /// A successful restart then counts from the loss.
    PastResourceChange after(Downtime downtime) {
        if (manner != Manner.STARTED && manner != Manner.RESTARTED) return this;
        // It may have been down for longer than is known.
        if (downtime.cause() == Downtime.Cause.UNKNOWN) return this;
        // If changes of the CIB were missed, the loss may be dated later than the start.
        Instant since = downtime.from().isBefore(began) ? downtime.from() : began;
        Optional<Duration> time =
                result instanceof Result.Done(var took, _)
                        ? Optional.of(Duration.between(since, began).plus(took))
                        : Optional.empty();
        if (downtime.cause() != Downtime.Cause.LOST)
            return new PastResourceChange(
                    resource, manner, from, to, began, result, time, /* isAfterLoss= */ false);
        return new PastResourceChange(
                resource,
                Manner.RESTARTED,
                Optional.of(downtime.host()),
                to,
                time.isPresent() ? since : began,
                time.<Result>map(Result.Done::new).orElse(result),
                time,
                /* isAfterLoss= */ true);
    }

    /// Masks the secrets in the reason of a failure, because an agent may quote its parameters.
    PastResourceChange withoutSecrets(Element document) {
        if (!(result instanceof Result.Failed(var reason, var took))) return this;
        return new PastResourceChange(
                resource,
                manner,
                from,
                to,
                began,
                new Result.Failed(Secrets.of(document).maskedIn(reason), took),
                down,
                isAfterLoss);
    }

    public boolean concerns(String resourceOrHost) {
        return resource.equals(resourceOrHost)
                || from.filter(host -> host.isSame(resourceOrHost)).isPresent()
                || to.filter(host -> host.isSame(resourceOrHost)).isPresent();
    }
}
