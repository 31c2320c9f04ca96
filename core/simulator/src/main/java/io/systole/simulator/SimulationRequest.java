package io.systole.simulator;

import io.systole.cib.Cib;
import io.systole.model.Policy;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/// The input of a [Simulation]: a CIB, the changes and failures to inject, and how far to simulate.
///
/// @param modifications made before scheduling
/// @param failures      operations that fail during the transition, as `RSC_TASK_INTERVAL@NODE=RC`
/// @param present       the real time, which simulated results record
public record SimulationRequest(
        Cib cib,
        Depth depth,
        EffectiveTime time,
        List<Modification> modifications,
        List<String> failures,
        Policy policy,
        Instant present) {
    public SimulationRequest {
        modifications = List.copyOf(modifications);
        failures = List.copyOf(failures);
    }

    /// How far the simulation goes.
    public enum Depth {
        /// Only the current status.
        STATUS,
        /// Also what the cluster would do.
        PLAN,
        /// Also the status after that.
        EXECUTION
    }

    /// The time for which the cluster decides.
    public sealed interface EffectiveTime {
        /// @param text the time as the user wrote it
        record Given(String text, Instant instant) implements EffectiveTime {}

        /// The time for which the CIB was saved, if it records one; otherwise the real time.
        record OfDocument() implements EffectiveTime {}

        default Instant instant(Cib cib, Instant present) {
            return switch (this) {
                case Given(_, var instant) -> instant;
                case OfDocument() -> cib.executionDate().orElse(present);
            };
        }
    }

    public SimulationRequest adding(List<Modification> more) {
        return new SimulationRequest(
                cib,
                depth,
                time,
                Stream.concat(modifications.stream(), more.stream()).toList(),
                failures,
                policy,
                present);
    }

    public Instant instant() {
        return time.instant(cib, present);
    }
}
