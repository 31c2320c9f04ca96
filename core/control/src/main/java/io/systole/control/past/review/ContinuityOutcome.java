package io.systole.control.past.review;

import java.util.Optional;

/// The simulated outcome of a past interruption under the policy `continuity`.
///
/// @param assumption what the verdict assumes, because the scheduler's saved inputs can't confirm it
public record ContinuityOutcome(Verdict verdict, Optional<Assumption> assumption) {
    static final ContinuityOutcome SAME = new ContinuityOutcome(Verdict.SAME, Optional.empty());
    static final ContinuityOutcome UNKNOWN =
            new ContinuityOutcome(Verdict.UNKNOWN, Optional.empty());

    public enum Verdict {
        /// The resource keeps running.
        GOES_ON,
        /// The resource keeps running, because a move waits for consent.
        HELD,
        /// The resource is interrupted under `continuity`, too.
        SAME,
        UNKNOWN
    }

    /// An assumption about the resource of the [InterruptionOrigin].
    public enum Assumption {
        /// The guest kept running after its migration had failed or was cut short.
        OUTLIVED_MIGRATION,
        /// The failed monitor would have succeeded when it was repeated.
        FALSE_ALARM,
        /// The resource has `on-change=keep`, and is found running with its new parameters.
        KEPT_ON_CHANGE
    }

    /// Returns whether `continuity` would have avoided the interruption.
    public boolean spares() {
        return verdict == Verdict.GOES_ON || verdict == Verdict.HELD;
    }
}
