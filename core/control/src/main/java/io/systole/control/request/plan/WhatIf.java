package io.systole.control.request.plan;

import io.systole.control.cluster.view.Snapshot;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.change.Request;
import io.systole.model.NodeName;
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

    public ChangePlan planIn(Snapshot cluster) {
        return ChangePlan.of(
                cluster, requests, Request.allIn(cluster, requests), lost, failedMigrations);
    }
}
