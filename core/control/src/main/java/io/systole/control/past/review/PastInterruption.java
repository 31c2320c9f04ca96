package io.systole.control.past.review;

import io.systole.model.NodeName;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// A period in which a resource did not run, from the beginning of its stop to the end of its start. `systole review` lists them.
///
/// @param host        the host on which the resource had run
/// @param onlyPlanned a plan has the stop, but no history confirms it: the histories are erased, or the saved inputs end before
/// @param end         empty if no saved input shows the resource running again
public record PastInterruption(
        String resource,
        NodeName host,
        Instant began,
        boolean onlyPlanned,
        Optional<End> end,
        Accuracy accuracy,
        InterruptionAssessment diagnosis) {

    public record End(Instant at, NodeName host) {}

    /// How the real length relates to the reported one.
    public enum Accuracy {
        EXACT,
        /// The stop or the start is no longer recorded. For example, a start on the same host overwrites the record of the stop.
        AT_MOST,
        /// The resource was down before the cluster noticed.
        AT_LEAST,
        UNKNOWN;

        /// Combines the accuracies of the beginning and the end. Errors in opposite directions leave the length unknown.
        Accuracy and(Accuracy other) {
            if (this == EXACT || this == other) return other;
            return other == EXACT ? this : UNKNOWN;
        }
    }

    public Optional<Duration> length() {
        return end.filter(_ -> !onlyPlanned && accuracy != Accuracy.UNKNOWN)
                .map(it -> Duration.between(began, it.at()));
    }

    /// Returns a copy that is known to have happened, and was not only planned.
    PastInterruption confirmed() {
        return new PastInterruption(resource, host, began, false, end, accuracy, diagnosis);
    }

    PastInterruption endedAt(Instant at, NodeName on, Accuracy ofEnd) {
        // The clocks of two hosts may differ by more than the interruption lasted.
        boolean isSkewed = at.isBefore(began);
        return new PastInterruption(
                resource,
                host,
                began,
                onlyPlanned,
                Optional.of(new End(isSkewed ? began : at, on)),
                isSkewed ? Accuracy.UNKNOWN : accuracy.and(ofEnd),
                diagnosis);
    }
}
