package io.systole.control.assessment.status;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.OperationHistories;
import io.systole.model.NodeName;
import io.systole.model.Task;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Reads arrival times and pending stops of resources from the operation histories, for [PlacedResources].
record PastOperations(OperationHistories histories) {

    /// Returns when the resource started on this host or migrated to it.
    Optional<Instant> arrival(String resource, NodeName host) {
        return histories.entries(host.value(), resource).stream()
                .filter(it -> it.task().equals(Task.START) || it.task().equals(Task.MIGRATE_FROM))
                .filter(HistoryEntry::succeeded)
                .map(HistoryEntry::began)
                .max(Comparator.naturalOrder());
    }

    /// Whether the resource is being stopped on all these hosts.
    boolean isStopping(String resource, List<NodeName> hosts) {
        return hosts.stream().allMatch(host -> isStopping(resource, host));
    }

    /// Returns the hosts on which the resource is not being stopped, or all hosts if it is being stopped everywhere.
    List<NodeName> withoutStopping(String resource, List<NodeName> hosts) {
        if (isStopping(resource, hosts)) return hosts;
        return hosts.stream().filter(host -> !isStopping(resource, host)).toList();
    }

    private boolean isStopping(String resource, NodeName host) {
        return histories.entries(host.value(), resource).stream()
                .anyMatch(it -> it.task().equals(Task.STOP) && it.isPending());
    }
}
