package io.systole.control.past.history;

import io.systole.cib.status.MigrationReport;
import io.systole.cib.xml.CibReader;
import io.systole.control.past.trace.Downtime;
import io.systole.control.past.trace.HostEvent;
import io.systole.control.past.trace.PastOperation;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.model.TaskName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Collects the operations of one past transition while [HistoryBuilder] reads the CIBs, and turns them into a [PastDecision].
final class DecisionDraft {
    /// The key of an operation of one resource, under which its result replaces its pending record.
    private record Slot(NodeName host, TaskName task) {}

    private final PastDecision decision;
    private final Map<String, Map<Slot, PastOperation>> operations = new LinkedHashMap<>();

    /// For each resource that this transition starts, since when it was down.
    private final Map<String, Downtime> downs = new HashMap<>();

    /// @param decision the decision, still without its [PastResourceChange]s
    DecisionDraft(PastDecision decision) {
        this.decision = decision;
    }

    /// @param down since when the resource was down, if this operation starts it
    void add(PastOperation operation, Optional<Downtime> down) {
        operations
                .computeIfAbsent(operation.resource(), _ -> new LinkedHashMap<>())
                .put(new Slot(operation.host(), operation.task()), operation);
        down.ifPresent(it -> downs.put(operation.resource(), it));
    }

    /// Returns whether the operation is the arrival (`migrate_from`) of a live migration that this transition has begun. The
    /// arrival may belong to a later transition.
    boolean isEndedBy(PastOperation operation) {
        var ofResource = operations.getOrDefault(operation.resource(), Map.of());
        PastOperation departure = ofResource.get(new Slot(operation.source(), Task.MIGRATE_TO));

        return operation.is(Task.MIGRATE_FROM)
                && departure != null
                && departure.target().equals(operation.host())
                && departure.failure().isEmpty();
    }

    /// Ends an operation whose result will never be reported.
    void cutOff(PastOperation pending, HostEvent loss) {
        add(pending.cutOff(loss.host() + " went down", loss.at()), /* down= */ Optional.empty());
    }

    /// Returns the decision with its movements.
    ///
    /// @param reports what `systoled` has reported about the migrations, by transition key
    PastDecision decision(Map<String, MigrationReport> reports) {
        var movements = new ArrayList<PastResourceChange>();
        for (var entry : operations.entrySet()) {
            var reported = entry.getValue().values().stream().map(it -> it.with(reports)).toList();
            movements.addAll(PastResourceChangeFinder.of(entry.getKey(), reported));
        }
        // A clone has no downtime, because its other instances keep running.
        if (!downs.isEmpty())
            downs.keySet()
                    .retainAll(
                            CibReader.fromTree(decision.before()).resources().unclonedPrimitives());
        movements.replaceAll(movement ->
                Optional.ofNullable(downs.get(movement.resource()))
                        .map(movement::after)
                        .orElse(movement)
                        .withoutSecrets(decision.before()));
        movements.sort(
                Comparator.comparing(PastResourceChange::began)
                        .thenComparing(PastResourceChange::resource));
        return decision.with(movements);
    }
}
