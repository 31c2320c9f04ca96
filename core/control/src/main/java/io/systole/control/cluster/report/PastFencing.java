package io.systole.control.cluster.report;

import io.systole.model.NodeName;
import java.time.Instant;
import java.util.Optional;

/// An entry of the fencing history: a successful or failed attempt to fence a host.
///
/// @param by     the host that did it; none if an operator has only confirmed that the host is off
/// @param at     when it ended
/// @param worked if false, the host may still be running
public record PastFencing(
        NodeName host, FenceAction action, Optional<NodeName> by, Instant at, boolean worked) {
    /// Returns whether it shows that the host can be fenced.
    public boolean isProof() {
        return worked && by.isPresent() && action != FenceAction.ON;
    }
}
