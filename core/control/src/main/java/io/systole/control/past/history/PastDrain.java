package io.systole.control.past.history;

import io.systole.model.NodeName;
import java.time.Instant;
import java.util.Optional;

/// A period in which a host was drained.
///
/// @param emptied when all resources had left; empty if they have not, or if the host was lost first
/// @param until   empty while the drain lasts
public record PastDrain(
        NodeName host, Instant from, Optional<Instant> emptied, Optional<Instant> until) {}
