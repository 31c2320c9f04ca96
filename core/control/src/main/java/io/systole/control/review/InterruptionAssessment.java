package io.systole.control.review;

import io.systole.model.NodeName;
import io.systole.scheduler.explain.Cause;
import java.util.List;

/// Why a resource was interrupted, and whether it had to be.
///
/// @param input   the file that shows it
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
        /// It was healthy, and its stop was not requested.
        HEALTHY,
        /// An operation of its own had failed, other than a migration.
        FAILED,
        /// It went down with its host.
        LOST,
        /// Also for what depends on the resource of a request.
        REQUESTED,
        UNKNOWN
    }

    /// For what no plan has brought about.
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

    InterruptionAssessment unavoidable() {
        return new InterruptionAssessment(kind, origin, ContinuityOutcome.SAME, input, because);
    }
}
