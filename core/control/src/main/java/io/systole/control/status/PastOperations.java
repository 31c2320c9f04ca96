package io.systole.control.status;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.OperationHistories;
import io.systole.model.NodeName;
import io.systole.model.Task;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// What the hosts have recorded of starts and stops.
record PastOperations(OperationHistories histories) {

    /// Since when the resource is on this host.
    Optional<Instant> arrival(String resource, NodeName host) {
        return histories.entries(host.value(), resource).stream()
                .filter(it -> it.task().equals(Task.START) || it.task().equals(Task.MIGRATE_FROM))
                .filter(HistoryEntry::succeeded)
                .map(HistoryEntry::began)
                .max(Comparator.naturalOrder());
    }

    /// Whether it is being stopped wherever it runs.
    boolean isStopping(String resource, List<NodeName> hosts) {
        return hosts.stream().allMatch(host -> isStopping(resource, host));
    }

    /// The hosts where the resource stays, if there are any; else all.
    List<NodeName> withoutStopping(String resource, List<NodeName> hosts) {
        if (isStopping(resource, hosts)) return hosts;
        return hosts.stream().filter(host -> !isStopping(resource, host)).toList();
    }

    private boolean isStopping(String resource, NodeName host) {
        return histories.entries(host.value(), resource).stream()
                .anyMatch(it -> it.task().equals(Task.STOP) && it.isPending());
    }
}
