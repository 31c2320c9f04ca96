package io.systole.simulated;

import io.systole.model.NodeName;
import java.util.Optional;

/// Decides which calls of agents go wrong.
@FunctionalInterface
public interface Faults {
    Faults NONE = (_, _) -> Optional.empty();

    Optional<Fault> of(AgentCall call, NodeName host);
}
