package io.systole.control.review;

import java.util.Optional;

/// The simulated outcome of a past interruption under the policy `continuity`.
///
/// @param assumption what the verdict assumes, because the scheduler's saved inputs can't confirm it
public record ContinuityOutcome(Verdict verdict, Optional<Assumption> assumption) {
    static final ContinuityOutcome SAME = new ContinuityOutcome(Verdict.SAME, Optional.empty());
    static final ContinuityOutcome UNKNOWN =
            new ContinuityOutcome(Verdict.UNKNOWN, Optional.empty());

    public enum Verdict {
        GOES_ON,
        /// The resource keeps running, because a move waits for consent.
        HELD,
        SAME,
        UNKNOWN
    }

    /// An assumption about the resource of the [InterruptionOrigin].
    public enum Assumption {
        OUTLIVED_MIGRATION,
        FALSE_ALARM,
        /// The resource has `on-change=keep`, and is found running with its new parameters.
        KEPT_ON_CHANGE
    }

    public boolean spares() {
        return verdict == Verdict.GOES_ON || verdict == Verdict.HELD;
    }
}
