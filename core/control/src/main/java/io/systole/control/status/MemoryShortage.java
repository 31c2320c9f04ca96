package io.systole.control.status;

import io.systole.control.view.Snapshot;
import io.systole.model.NodeName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;

/// A host whose VMs would not fit on the other hosts if it were lost. It compares only sums, for hosts whose loss is
/// not simulated with their memory. Sizes are in MB.
///
/// @param wanted the memory of the host's VMs
/// @param free the free memory of all other hosts that are in service
public record MemoryShortage(NodeName host, long wanted, long free) {

    /// Whether declared capacities keep hosts from being overfilled.
    public static boolean isPrevented(Snapshot cluster) {
        return cluster.observe().countsCapacity() && !cluster.observe().memory().counts();
    }

    public static boolean isKnown(List<HostStatus> hosts, List<PlacedResource> vms) {
        return hosts.stream().allMatch(host -> host.memory().isPresent())
                && vms.stream().allMatch(vm -> vm.memory().isPresent());
    }

    public static List<MemoryShortage> of(
            Snapshot cluster, List<HostStatus> hosts, List<PlacedResource> vms) {
        if (isPrevented(cluster) || !isKnown(hosts, vms)) return List.of();
        var used = new HashMap<NodeName, Long>();
        for (PlacedResource vm : vms)
            vm.host().ifPresent(host -> used.merge(host, vm.memory().orElse(0), Long::sum));
        var shortages = new ArrayList<MemoryShortage>();
        for (HostStatus host : hosts) {
            long wanted = used.getOrDefault(host.name(), 0L);
            long free =
                    hosts.stream()
                            .filter(other -> !other.equals(host))
                            .filter(other ->
                                    other.state() == HostStatus.State.ACTIVE
                                            || other.state() == HostStatus.State.REFILLING)
                            .mapToLong(other ->
                                    Math.max(
                                            0,
                                            other.memory().orElse(0)
                                                    - used.getOrDefault(other.name(), 0L)))
                            .sum();
            if (wanted > free) shortages.add(new MemoryShortage(host.name(), wanted, free));
        }
        return shortages;
    }
}
