package io.systole.simulated;

import java.time.Duration;

/// What can go wrong with one call of an agent.
public sealed interface Fault {
    /// The agent reports a failure.
    ///
    /// @param done what the agent really did
    record Fails(Done done) implements Fault {}

    /// The agent hangs until it is killed at its timeout.
    record Hangs() implements Fault {}

    /// The agent takes longer.
    record Slow(Duration delay) implements Fault {}

    /// The guest changes its memory so fast that its migration ends only if a pause of this length is allowed.
    record Busy(Duration pause) implements Fault {}

    enum Done {
        NOTHING,
        EVERYTHING,
        /// A live migration leaves a paused copy on the target; the source runs on.
        COPY_LEFT,
        /// The resource is dead.
        CRASHED
    }
}
