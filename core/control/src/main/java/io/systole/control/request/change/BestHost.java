package io.systole.control.request.change;

import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Function;

/// Chooses the target of a move if the operator has named none: the host with the least effect on other resources.
public final class BestHost {
    private BestHost() {}

    /// Plans the move to each host, and returns the best request.
    ///
    /// @param move creates the request that moves the resource to a given host
    /// @return empty if no other host is available
    public static Optional<Request> of(
            Snapshot cluster, ClusterView view, Function<NodeName, Request> move) {
        return cluster.hosts().stream()
                .filter(target -> view.host(target) instanceof HostState.Active)
                .map(move)
                .filter(request -> request.objection(cluster.document()).isEmpty())
                .min(Comparator.comparingInt(request -> disturbance(cluster, request)));
    }

    /// Returns the cost of a request. Outages decide, and the number of migrations only breaks ties. A refused request is
    /// last.
    private static int disturbance(Snapshot cluster, Request request) {
        ChangePlan plan = ChangePlan.of(cluster, request);
        if (request.refusal(plan).isPresent()) return Integer.MAX_VALUE;
        return 1000 * plan.outages().size() + plan.impact().live().size();
    }
}
