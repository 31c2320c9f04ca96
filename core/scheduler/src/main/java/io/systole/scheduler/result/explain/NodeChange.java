package io.systole.scheduler.result.explain;

import io.systole.model.NodeName;
import java.util.Optional;

/// A fencing or shutdown of a node, as an entry in the [Summary] of a plan.
public sealed interface NodeChange {
    NodeName node();

    /// Returns the line that reports the change. A shutdown has none, because the node itself has requested it.
    Optional<String> describe();

    /// @param action   `reboot`, `off` or `on`
    /// @param launcher for a guest node, the resource that it runs in
    record Fence(String action, NodeName node, Optional<String> launcher, String reason)
            implements NodeChange {
        @Override
        public Optional<String> describe() {
            String inside = launcher.map(name -> " (resource: " + name + ")").orElse("");
            return Optional.of("Fence (" + action + ") " + node + inside + " '" + reason + "'");
        }
    }

    record Shutdown(NodeName node) implements NodeChange {
        @Override
        public Optional<String> describe() {
            return Optional.empty();
        }
    }
}
