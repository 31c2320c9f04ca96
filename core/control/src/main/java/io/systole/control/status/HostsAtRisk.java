package io.systole.control.status;

import io.systole.control.view.ClusterView;
import io.systole.model.NodeName;
import io.systole.scheduler.observe.Observation;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Finds the hosts whose loss the cluster is known not to survive, by the rules of [Protection]. `BalancePlanner` uses it.
public final class HostsAtRisk {
    private HostsAtRisk() {}

    /// @param view of a cluster at rest
    public static List<NodeName> of(ClusterView view) {
        Observation observed = view.snapshot().observe();
        var resources =
                new PlacedResources(view, observed, /* lost= */ Set.of(), /* progress= */ Map.of())
                        .all();
        return AssessedCluster.of(view, observed, HostStatus.of(view), resources)
                .losses()
                .all()
                .stream()
                .filter(it -> !(it instanceof HostLoss.Survived || it instanceof HostLoss.Untried))
                .map(HostLoss::host)
                .toList();
    }
}
