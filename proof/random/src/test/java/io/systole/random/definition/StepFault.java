package io.systole.random.definition;

import java.time.Duration;

/// A fault that is injected into one step of the protocol that keeps the hosts' copies of VM definitions current. It is
/// injected on the simulated host that takes the step; see [HostSteps].
///
/// @param skipped how many steps of this kind succeed before the fault strikes
/// @param delay for [Effect#SLOW] and [Effect#LATE]
public record StepFault(Step step, int skipped, Effect effect, Duration delay) {
    public enum Step {
        /// Compares the running guests with their definitions.
        INSPECT,
        /// Compares the host's copies with the current versions.
        COMPARE,
        CHANGE_CIB,
        /// Reads a copy over ssh.
        READ,
        /// Replaces the list of versions of a copy, on any host.
        WRITE_VERSIONS,
        /// Then replaces the copy itself.
        WRITE,
        /// Saves a guest's TPM state to shared storage.
        SAVE_STATE,
        /// Any step of a command. The other kinds strike only `systoled`.
        COMMAND
    }

    public enum Effect {
        FAILS,
        /// The step is carried out, but reported as failed.
        UNCONFIRMED,
        /// The step begins after the delay.
        SLOW,
        /// The answer arrives after the delay.
        LATE,
        /// The host loses its power before the step.
        DIES_BEFORE,
        /// The host loses its power right after the step.
        DIES_AFTER,
        /// The program is killed before the step.
        KILLED,
        /// Somebody else changes the configuration just before this step or the next that changes the CIB.
        COLLIDES
    }

    boolean sleeps() {
        return effect == Effect.SLOW || effect == Effect.LATE;
    }
}
