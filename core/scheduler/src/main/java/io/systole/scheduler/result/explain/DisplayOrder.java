package io.systole.scheduler.result.explain;

import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Sorts the instances of a clone for the summary of a plan, in the order in which Pacemaker lists them.
///
/// Pacemaker's scheduler sorts the instances by number when it plans their probes. If it plans no probes, the instances keep the
/// order in which they were placed.
final class DisplayOrder {
    private DisplayOrder() {}

    static List<Resource> of(Clone clone, Situation situation, Assignment assignment) {
        if (!isProbed(clone, situation, assignment)) return assignment.instances(clone);
        var instances = new ArrayList<>(clone.children());
        instances.sort(Comparator.comparingInt(instance -> instance.instanceNumber().orElse(0)));
        return instances;
    }

    /// Whether Pacemaker would plan probes for the clone: it is not part of a bundle, probes are enabled, and a clean node
    /// is online.
    private static boolean isProbed(Clone clone, Situation situation, Assignment assignment) {
        if (clone.parent().filter(Bundle.class::isInstance).isPresent()) return false;
        if (!situation.options().startupProbes()) return false;
        return situation.nodes().stream().anyMatch(node -> assignment.of(node).isClean());
    }
}
