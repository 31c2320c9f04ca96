package io.systole.simulated;

import java.time.Duration;

/// A fault that is injected into one step of the protocol of definitions, on the simulated host that takes the step.
///
/// @param skipped how many such steps work before it
/// @param delay   for [Effect#SLOW] and [Effect#LATE]
public record StepFault(Step step, int skipped, Effect effect, Duration delay) {
    public enum Step {
        INSPECT,
        COMPARE,
        CHANGE_CIB,
        /// Reads a copy over ssh.
        READ,
        /// Replaces the list of versions of a copy, on any host.
        WRITE_VERSIONS,
        /// Then replaces the copy itself.
        WRITE,
        SAVE_STATE
    }

    public enum Effect {
        FAILS,
        /// The step is carried out, but reported as failed.
        UNCONFIRMED,
        /// The step begins after the delay.
        SLOW,
        /// The answer arrives after the delay.
        LATE,
        /// The host loses its power.
        DIES_BEFORE,
        DIES_AFTER
    }

    boolean sleeps() {
        return effect == Effect.SLOW || effect == Effect.LATE;
    }
}
