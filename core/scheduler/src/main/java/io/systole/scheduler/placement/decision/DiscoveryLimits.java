package io.systole.scheduler.placement.decision;

import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The changes that the planning of probes makes to an [Assignment].
///
/// @param numbered the clones that were considered for probes. As in Pacemaker, their instances are sorted by number from
///     then on, no longer in the order that placement has left
/// @param excludedNodes for each clone, the nodes on which it must not even be probed, and therefore can't run
public record DiscoveryLimits(Set<Clone> numbered, Map<Clone, List<Node>> excludedNodes) {
    public DiscoveryLimits {
        numbered = new LinkedHashSet<>(numbered);
        excludedNodes = new LinkedHashMap<>(excludedNodes);
    }
}
