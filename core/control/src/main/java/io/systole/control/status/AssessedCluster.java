package io.systole.control.status;

import io.systole.control.edit.Drain;
import io.systole.control.view.ClusterView;
import io.systole.control.view.Snapshot;
import io.systole.model.NameList;
import io.systole.model.NodeName;
import io.systole.scheduler.observe.Observation;
import java.util.List;
import java.util.function.Predicate;

/// The hosts and resources from which the [Protection] of a cluster is computed.
///
/// @param resources only VMs and services
record AssessedCluster(
        ClusterView view,
        Observation observed,
        List<HostStatus> hosts,
        List<PlacedResource> resources,
        List<HostFencing> fencing) {
    static AssessedCluster of(
            ClusterView view,
            Observation observed,
            List<HostStatus> hosts,
            List<PlacedResource> resources) {
        Snapshot snapshot = view.snapshot();
        return new AssessedCluster(
                view,
                observed,
                hosts,
                resources.stream()
                        .filter(it -> it.isVm() || it.kind() == PlacedResource.Kind.SERVICE)
                        .toList(),
                HostFencing.of(snapshot, observed.primitives(), snapshot.reports().fenceHistory()));
    }

    HostLosses losses() {
        return new HostLosses(view, fencing, hosts, resources);
    }

    List<NodeName> drained() {
        return hosts(host -> Drain.isOn(view.document(), host.name()));
    }

    List<NodeName> hosts(Predicate<HostStatus> which) {
        return hosts.stream().filter(which).map(HostStatus::name).toList();
    }

    List<String> resources(Predicate<PlacedResource> which) {
        return resources.stream().filter(which).map(PlacedResource::id).toList();
    }

    /// Returns the names followed by the verb that agrees with them: `web is`, or `web and db are`.
    static String subject(List<?> names, String singular, String plural) {
        return NameList.and(names) + " " + (names.size() == 1 ? singular : plural);
    }
}
