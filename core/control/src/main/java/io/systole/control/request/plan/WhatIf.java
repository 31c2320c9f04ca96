package io.systole.control.request.plan;

import io.systole.cib.document.Element;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.request.change.Request;
import io.systole.model.NodeName;
import java.util.Collection;
import java.util.List;

/// A set of requests and failures that are only simulated. `PlanReport.of` computes what would follow.
///
/// @param requests         made one after the other
/// @param lost             hosts that are lost
/// @param failedMigrations resources whose first live migration fails
public record WhatIf(List<Request> requests, List<NodeName> lost, List<String> failedMigrations) {

    public static WhatIf of(Request request) {
        return new WhatIf(List.of(request), List.of(), List.of());
    }

    /// Returns the cluster just after the requests and the loss of the hosts, before any transition. The
    /// `failedMigrations` are not applied here: `WhatIfPlanner` injects them into each transition with [#failures].
    public Snapshot in(Snapshot cluster) {
        Element document = cluster.document();
        for (Request request : requests) document = request.in(cluster.with(document));
        Snapshot changed = cluster.with(document);
        return lost.isEmpty() ? changed : changed.withLost(lost);
    }

    /// Returns the operation results that make the simulator fail the live migrations of `resources`, which are those of
    /// the `failedMigrations` that have not failed yet. Each host is listed, because any may be the source. The syntax is
    /// `RESOURCE_TASK_INTERVAL@HOST=EXIT_CODE`, and the exit code 1 is an agent's generic error.
    public static List<String> failures(List<NodeName> hosts, Collection<String> resources) {
        return resources.stream()
                .flatMap(resource ->
                        hosts.stream()
                                .map(host -> "%s_migrate_to_0@%s=1".formatted(resource, host)))
                .toList();
    }
}
