package io.systole.simulated;

import java.time.Duration;

/// A fault that is injected into one call of a simulated resource agent.
public sealed interface Fault {
    /// The agent reports a failure.
    ///
    /// @param done what the agent really did
    record Fails(Done done) implements Fault {}

    /// The agent hangs until it is killed at its timeout.
    record Hangs() implements Fault {}

    /// The agent takes longer.
    record Slow(Duration delay) implements Fault {}

    /// The guest dirties its memory so fast that the migration ends only if the guest may be paused for `pause`.
    record Busy(Duration pause) implements Fault {}

    /// The real effect of a call that reports a failure.
    enum Done {
        NOTHING,
        EVERYTHING,
        /// A live migration leaves a paused copy on the target; the guest keeps running on the source.
        COPY_LEFT,
        /// The resource is dead.
        CRASHED
    }
}
