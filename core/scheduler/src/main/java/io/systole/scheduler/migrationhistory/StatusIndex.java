package io.systole.scheduler.migrationhistory;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.NodeState;
import io.systole.cib.status.ResourceHistory;
import io.systole.cib.status.Status;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.StepNumber;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Finds what any node has recorded of a resource, even if that node's history hasn't been read yet.
public final class StatusIndex {
    private final Map<String, List<NodeState>> states = new LinkedHashMap<>();
    private final Map<String, Map<String, List<HistoryEntry>>> entries = new HashMap<>();

    private final Set<String> migrated = new HashSet<>();
    private final Set<String> troubled = new HashSet<>();

    public StatusIndex(Status status) {
        for (NodeState state : status.nodes()) {
            for (ResourceHistory history : state.resources()) note(history);
            state.name()
                    .ifPresent(name ->
                            states.computeIfAbsent(name, _ -> new ArrayList<>(1)).add(state));
        }
    }

    private void note(ResourceHistory history) {
        for (HistoryEntry entry : history.entries()) {
            if (entry.task().isMigration()) migrated.add(history.id());
            else if (!isAsExpected(entry)) troubled.add(history.id());
        }
    }

    private static boolean isAsExpected(HistoryEntry entry) {
        return entry.status() == ExecutionStatus.DONE.code()
                && (entry.exitCode() == ExitCode.OK
                        || (entry.exitCode() == ExitCode.NOT_RUNNING && entry.isProbe()))
                && !(entry.note() instanceof StepNumber.Note.MigrationFailures);
    }

    /// Neither a migration nor a failure is recorded. That holds for most resources, and spares a look at each node.
    boolean isUneventful(String resource) {
        return !migrated.contains(resource) && !troubled.contains(resource);
    }

    /// Whether any node has recorded a live migration of the resource with exactly this name.
    boolean hasMigrated(String resource) {
        return migrated.contains(resource);
    }

    /// Names of the nodes with histories, in document order.
    public List<String> nodes() {
        return List.copyOf(states.keySet());
    }

    /// Entries in document order. Both names must match exactly.
    public List<HistoryEntry> entries(String node, String resource) {
        return entries.computeIfAbsent(node, this::index).getOrDefault(resource, List.of());
    }

    private Map<String, List<HistoryEntry>> index(String node) {
        var index = new HashMap<String, List<HistoryEntry>>();
        for (NodeState state : states.getOrDefault(node, List.of())) {
            for (ResourceHistory history : state.resources()) {
                index.merge(history.id(), history.entries(), StatusIndex::joined);
            }
        }
        return index;
    }

    private static List<HistoryEntry> joined(List<HistoryEntry> first, List<HistoryEntry> second) {
        var all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }
}
