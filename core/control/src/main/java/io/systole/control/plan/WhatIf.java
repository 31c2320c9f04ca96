package io.systole.control.plan;

import io.systole.cib.document.Element;
import io.systole.control.request.Request;
import io.systole.control.view.Snapshot;
import io.systole.model.NodeName;
import java.util.Collection;
import java.util.List;

/// A set of requests and failures that are only simulated. [PlanReport#of] computes what would follow.
///
/// @param requests         made one after the other
/// @param lost             hosts that are lost
/// @param failedMigrations resources whose first live migration fails
public record WhatIf(List<Request> requests, List<NodeName> lost, List<String> failedMigrations) {

    public static WhatIf of(Request request) {
        return new WhatIf(List.of(request), List.of(), List.of());
    }

    /// Returns the cluster just after these requests and failures, before any transition.
    Snapshot in(Snapshot cluster) {
        Element document = cluster.document();
        for (Request request : requests) document = request.in(cluster.with(document));
        Snapshot changed = cluster.with(document);
        return lost.isEmpty() ? changed : changed.withLost(lost);
    }

    /// Returns the live migrations of these resources in the simulator's syntax for failing operations.
    static List<String> failures(List<NodeName> hosts, Collection<String> resources) {
        return resources.stream()
                .flatMap(resource ->
                        hosts.stream()
                                .map(host -> "%s_migrate_to_0@%s=1".formatted(resource, host)))
                .toList();
    }
}
