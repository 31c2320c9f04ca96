package io.systole.control.cluster.workflow;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.edit.TemporaryRule;
import io.systole.control.cluster.view.Snapshot;
import io.systole.scheduler.placement.observe.PrimitiveState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Limits the return of resources after a drain to those that can move back without an interruption.
public final class LiveReturn {
    private LiveReturn() {}

    /// Returns `changed` without the harmful moves. Each move back is a new [TemporaryRule], which is removed if the move would
    /// interrupt something.
    public static Element only(Snapshot before, Element changed) {
        var returning = new ArrayList<>(TemporaryRule.resources(changed));
        returning.removeIf(resource ->
                TemporaryRule.target(before.document(), resource)
                        .equals(TemporaryRule.target(changed, resource)));
        if (returning.isEmpty()) return changed;
        // First exclude all resources that can't migrate. The plan may not show their move yet: it
        // may become possible only when a clone has set an attribute on the target.
        Set<String> unmigratable =
                before.observe().primitives().stream()
                        .filter(it -> !it.migratable() && !it.nodes().isEmpty())
                        .map(PrimitiveState::id)
                        .collect(Collectors.toSet());
        Element document = changed;
        List<String> excluded = containing(changed, returning, unmigratable);
        // Removing a move changes the plan, so plan again until no remaining move interrupts
        // anything.
        do {
            for (String resource : excluded) document = TemporaryRule.removed(document, resource);
            returning.removeAll(excluded);
            excluded =
                    returning.isEmpty()
                            ? List.of()
                            : containing(changed, returning, interrupting(before.with(document)));
        } while (!excluded.isEmpty());
        return document;
    }

    /// Returns the primitives that are the root causes of the planned outages.
    private static Set<String> interrupting(Snapshot cluster) {
        return cluster.afterMigrations().schedule().impact().planned().stream()
                .map(outage -> outage.root().resource())
                .collect(Collectors.toSet());
    }

    private static List<String> containing(
            Element document, List<String> resources, Set<String> primitives) {
        return resources.stream()
                .filter(resource ->
                        ResourceSettings.primitives(document, resource).stream()
                                .anyMatch(primitives::contains))
                .toList();
    }
}
