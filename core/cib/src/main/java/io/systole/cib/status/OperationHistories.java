package io.systole.cib.status;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.cib.document.Element;
import io.systole.model.AnnotatedStepNumber;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.NodeName;
import io.systole.model.Task;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32;

/// An index of the operation histories in a CIB's status, by resource and node. It does not interpret them. Not thread-safe.
public final class OperationHistories {
    /// The attributes of an entry that its [#mark] covers.
    private static final List<String> MARKED =
            List.of("id", "transition-magic", "call-id", "last-rc-change", "crm-debug-origin");

    /// The `node_state` elements by node name. A name may have several.
    private final Map<String, List<NodeState>> states = new LinkedHashMap<>();

    /// The entries by node and resource. A node is indexed on first use.
    private final Map<String, Map<String, List<HistoryEntry>>> entries = new HashMap<>();

    private final Map<String, List<RecordedMigration>> migrations = new LinkedHashMap<>();
    private final Set<String> withUnexpectedResult = new HashSet<>();

    private final Set<String> foundByProbe = new HashSet<>();

    public OperationHistories(Status status) {
        for (NodeState state : status.nodes()) {
            for (ResourceHistory history : state.resources()) indexResults(state, history);
            state.name()
                    .ifPresent(name ->
                            states.computeIfAbsent(name, _ -> new ArrayList<>(1)).add(state));
        }
    }

    /// Reads only the histories of a CIB, which costs far less than reading all of it.
    public static OperationHistories of(Element document) {
        var nodes =
                document.grandchildren("status", "node_state")
                        .map(it ->
                                new NodeState(
                                        it.attributes(),
                                        /* transientAttributes= */ List.of(),
                                        /* transientUtilization= */ List.of(),
                                        ResourceHistory.in(it)))
                        .toList();
        return new OperationHistories(new Status(nodes, /* tickets= */ List.of()));
    }

    private void indexResults(NodeState state, ResourceHistory history) {
        for (HistoryEntry entry : history.entries()) {
            if (entry.task().isMigration()) {
                var recorded = migrations.computeIfAbsent(history.id(), _ -> new ArrayList<>());
                state.name()
                        .flatMap(host -> RecordedMigration.of(history.id(), host, entry))
                        .ifPresent(recorded::add);
            } else if (!isAsExpected(entry)) withUnexpectedResult.add(history.id());
            if (entry.succeeded() && entry.isProbe()) foundByProbe.add(history.id());
        }
    }

    /// Whether the operation has succeeded, or is a probe that has not found the resource. An entry with the note of a
    /// migration never counts as expected, because that note marks the probes after a failed migration.
    private static boolean isAsExpected(HistoryEntry entry) {
        return entry.status() == ExecutionStatus.DONE.code()
                && (entry.exitCode() == ExitCode.OK
                        || (entry.exitCode() == ExitCode.NOT_RUNNING && entry.isProbe()))
                && !(entry.note() instanceof AnnotatedStepNumber.Note.MigrationFailures);
    }

    /// Whether neither a migration nor a failure is recorded. That holds for most resources, and saves a scan of all nodes.
    public boolean isUneventful(String resource) {
        return !migrations.containsKey(resource) && !withUnexpectedResult.contains(resource);
    }

    /// Whether a probe has found the resource running on some node.
    public boolean wasFoundByProbe(String resource) {
        return foundByProbe.contains(resource);
    }

    /// Returns the live migrations of all resources.
    public List<RecordedMigration> migrations() {
        return migrations.values().stream().flatMap(List::stream).toList();
    }

    /// Returns the live migrations of the resource with exactly this name, in document order.
    public List<RecordedMigration> migrations(String resource) {
        return Collections.unmodifiableList(migrations.getOrDefault(resource, List.of()));
    }

    /// Returns the `migrate_to` entry for this route; empty if there are several.
    public Optional<HistoryEntry> departure(String resource, MigrationRoute route) {
        return uniqueEntry(
                resource, route.source(), Task.MIGRATE_TO, "migrate_target", route.target());
    }

    /// Returns the `migrate_from` entry for this route; empty if there are several. A node keeps only its last arrival, so this
    /// may belong to an earlier migration.
    public Optional<HistoryEntry> arrival(String resource, MigrationRoute route) {
        return uniqueEntry(
                resource, route.target(), Task.MIGRATE_FROM, "migrate_source", route.source());
    }

    /// Returns the `migrate_from` entry that belongs to this `migrate_to`: it has the same route, and is not older.
    public Optional<HistoryEntry> arrivalOf(RecordedMigration departure) {
        return departure
                .route()
                .flatMap(route -> arrival(departure.resource(), route))
                .filter(it -> HistoryOrder.compareAcrossNodes(it, departure.entry()) >= 0);
    }

    private Optional<HistoryEntry> uniqueEntry(
            String resource, NodeName node, Task task, String peerAttribute, NodeName peer) {
        var found =
                entries(node.value(), resource).stream()
                        .filter(it -> it.task().equals(task))
                        .filter(it -> it.attribute(peerAttribute, "").equals(peer.value()))
                        .toList();
        return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    }

    /// Whether no operation of the resource has completed on the node.
    public boolean isUnknownOn(String node, String resource) {
        return entries(node, resource).stream().allMatch(it -> it.exitCode() == ExitCode.NONE_YET);
    }

    /// Returns a short checksum of the resource's histories on all nodes. It changes whenever an operation begins, has a new
    /// result, or is erased or rewritten. During an upgrade, hosts of two releases compare it.
    public String mark(String resource) {
        long sum = 0;
        for (String node : states.keySet())
            for (HistoryEntry entry : entries(node, resource)) {
                var checksum = new CRC32();
                checksum.update(node.getBytes(UTF_8));
                for (String name : MARKED)
                    checksum.update((" " + entry.attribute(name, "")).getBytes(UTF_8));
                // The sum of the squares depends neither on the order of the entries, nor is it
                // linear as a CRC is.
                sum += checksum.getValue() * checksum.getValue();
            }
        return Long.toUnsignedString(sum, Character.MAX_RADIX);
    }

    /// Returns the names of the nodes with histories, in document order.
    public List<String> nodes() {
        return List.copyOf(states.keySet());
    }

    /// Returns the entries of a resource on a node, in document order. Both names must match exactly.
    public List<HistoryEntry> entries(String node, String resource) {
        return entries.computeIfAbsent(node, this::index).getOrDefault(resource, List.of());
    }

    /// Returns the entries of a node by resource, in document order.
    public Map<String, List<HistoryEntry>> on(String node) {
        return Collections.unmodifiableMap(entries.computeIfAbsent(node, this::index));
    }

    private Map<String, List<HistoryEntry>> index(String node) {
        var index = new LinkedHashMap<String, List<HistoryEntry>>();
        for (NodeState state : states.getOrDefault(node, List.of())) {
            for (ResourceHistory history : state.resources()) {
                index.merge(history.id(), history.entries(), OperationHistories::joined);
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
