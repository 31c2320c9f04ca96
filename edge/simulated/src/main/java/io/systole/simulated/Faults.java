package io.systole.simulated;

import io.systole.model.NodeName;
import java.util.Optional;

/// Decides which calls of simulated resource agents get a [Fault]. It is passed to the cluster in [SimulatedCluster.Setup].
@FunctionalInterface
public interface Faults {
    Faults NONE = (_, _) -> Optional.empty();

    /// Returns the fault for a call that begins on this host, or empty if the call behaves normally.
    Optional<Fault> of(AgentCall call, NodeName host);
}
