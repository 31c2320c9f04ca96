package io.systole.control.past.review;

import io.systole.model.NodeName;
import io.systole.scheduler.result.explain.Cause;
import java.util.List;

/// The cause of a past interruption, and whether `continuity` would have avoided it.
///
/// @param input   the file name of the saved scheduler input that shows the cause
/// @param because the scheduler's reasons, without secrets
public record InterruptionAssessment(
        Kind kind,
        InterruptionOrigin origin,
        ContinuityOutcome continuity,
        String input,
        List<Cause.Line> because) {
    public InterruptionAssessment {
        because = List.copyOf(because);
    }

    public enum Kind {
        /// The resource was healthy, and its stop was not requested.
        HEALTHY,
        /// An operation of the resource itself had failed, other than a migration.
        FAILED,
        /// The resource went down with its host.
        LOST,
        /// The stop was requested, either for the resource itself or for one of its dependencies.
        REQUESTED,
        UNKNOWN
    }

    /// Returns the assessment of an interruption that no plan has caused.
    static InterruptionAssessment unplanned(
            InterruptionTrigger trigger, String resource, NodeName host, SavedInput input) {
        Kind kind =
                switch (trigger) {
                    case HOST_LOST -> Kind.LOST;
                    case FOUND_STOPPED -> Kind.FAILED;
                    default -> Kind.UNKNOWN;
                };
        return new InterruptionAssessment(
                kind,
                new InterruptionOrigin(trigger, resource, host, List.of()),
                kind == Kind.UNKNOWN ? ContinuityOutcome.UNKNOWN : ContinuityOutcome.SAME,
                input.name(),
                List.of());
    }

    /// Returns a copy which says that `continuity` would have had the same interruption.
    InterruptionAssessment unavoidable() {
        return new InterruptionAssessment(kind, origin, ContinuityOutcome.SAME, input, because);
    }
}
