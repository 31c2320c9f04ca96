package io.systole.control.history;

import io.systole.cib.document.Element;
import io.systole.control.ConfiguredResources;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.model.TaskName;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The decisions that have moved something, found in one pass over past documents by the operations that hosts have recorded.
///
/// @param decisions the oldest first
/// @param gaps      when this host did not listen, though something happened
public record ClusterHistory(List<PastDecision> decisions, List<Gap> gaps) {
    public record Gap(Instant from, Instant until) {}

    public ClusterHistory {
        decisions = List.copyOf(decisions);
        gaps = List.copyOf(gaps);
    }

    public static ClusterHistory of(PastDocuments past, Instant from, Instant until)
            throws IOException {
        var pass = new Pass();
        past.between(from, until, pass::accept);
        return new ClusterHistory(pass.decisions(), pass.gaps);
    }

    public static ClusterHistory of(List<Entry> entries) {
        var pass = new Pass();
        entries.forEach(pass::accept);
        return new ClusterHistory(pass.decisions(), pass.gaps);
    }

    private record Slot(NodeName host, TaskName task) {}

    /// The operations of a transition so far.
    private record Draft(
            String number,
            Instant at,
            Element before,
            Element previous,
            Map<String, Map<Slot, PastOperation>> operations,
            Map<String, LostPlaces.Loss> losses) {

        void add(PastOperation operation) {
            operations
                    .computeIfAbsent(operation.resource(), _ -> new LinkedHashMap<>())
                    .put(new Slot(operation.host(), operation.task()), operation);
        }

        private Optional<PastOperation> find(String resource, NodeName host, Task task) {
            return Optional.ofNullable(operations.get(resource))
                    .map(ofIt -> ofIt.get(new Slot(host, task)));
        }

        /// Whether an operation of a later transition ends a live migration of this one: it is the arrival, or the stop of what is
        /// left where the resource came from.
        boolean isEndedBy(PastOperation operation) {
            String resource = operation.resource();
            return switch (operation.task()) {
                case Task.MIGRATE_FROM ->
                        find(resource, operation.source(), Task.MIGRATE_TO)
                                .filter(it -> it.target().equals(operation.host()))
                                .isPresent();
                case Task.STOP ->
                        find(resource, operation.host(), Task.MIGRATE_TO)
                                        .flatMap(it ->
                                                find(resource, it.target(), Task.MIGRATE_FROM))
                                        .filter(PastOperation::hasWorked)
                                        .isPresent()
                                && find(resource, operation.host(), Task.STOP)
                                        .filter(it -> !it.isSameTransition(operation))
                                        .isEmpty();
                default -> false;
            };
        }

        PastDecision decision() {
            var movements = new ArrayList<Movement>();
            operations.forEach(
                    (resource, ofIt) -> movements.addAll(Movements.of(resource, ofIt.values())));
            if (!losses.isEmpty()) {
                // Of a clone, other instances go on.
                losses.keySet().retainAll(ConfiguredResources.of(before).single());
                movements.replaceAll(movement ->
                        Optional.ofNullable(losses.get(movement.resource()))
                                .map(loss -> movement.after(loss.host(), loss.at()))
                                .orElse(movement));
            }
            movements.replaceAll(movement -> movement.withoutSecrets(before));
            movements.sort(Comparator.comparing(Movement::began).thenComparing(Movement::resource));
            return new PastDecision(number, at, before, previous, movements);
        }
    }

    private static final class Pass {
        private final Map<String, Draft> drafts = new LinkedHashMap<>();
        private final List<Gap> gaps = new ArrayList<>();

        /// The latest live migration of each resource. Another transition may end what one has begun.
        private final Map<String, Draft> migrations = new HashMap<>();

        private final LostPlaces lostPlaces = new LostPlaces();
        private final Map<String, String> signatures = new HashMap<>();
        private final Map<String, Element> histories = new HashMap<>();
        private @Nullable Entry last;

        /// What the latest decision was made on; first the first document.
        private Element decidedLast = Element.of("cib");

        void accept(Entry entry) {
            Entry before = last;
            last = entry;
            if (before == null) decidedLast = entry.update().document();
            if (before != null && hasMissedSomething(before, entry))
                gaps.add(new Gap(before.at(), entry.at()));
            lostPlaces.look(entry.update().document(), entry.at());
            for (PastOperation operation : newIn(entry.update().document())) {
                if (before != null) {
                    Draft draft = draft(operation, before, entry);
                    draft.add(operation);
                    if (operation.task().equals(Task.START))
                        lostPlaces
                                .before(operation)
                                .ifPresent(loss -> draft.losses.put(operation.resource(), loss));
                }
                lostPlaces.follow(operation);
            }
        }

        private static boolean hasMissedSomething(Entry before, Entry entry) {
            return entry.update().patch().isEmpty()
                    && !entry.update().version().follows(before.update().version());
        }

        /// Most of a document stays the same from one change to the next.
        private List<PastOperation> newIn(Element document) {
            var found = new ArrayList<PastOperation>();
            document.child("status").stream()
                    .flatMap(status -> status.children("node_state"))
                    .filter(host -> host != histories.put(host.id(), host))
                    .forEach(host ->
                            host.children("lrm")
                                    .flatMap(lrm -> lrm.children("lrm_resources"))
                                    .flatMap(list -> list.children("lrm_resource"))
                                    .filter(history ->
                                            !history.attribute("class", "").equals("stonith"))
                                    .forEach(history -> addNew(host, history, found)));
            // After a gap several come at once, and a departure has to be known before its arrival.
            found.sort(
                    Comparator.comparing(PastOperation::began)
                            .thenComparing(it -> !it.task().equals(Task.MIGRATE_TO)));
            return found;
        }

        private void addNew(Element host, Element history, List<PastOperation> found) {
            String place = host.id() + " " + history.id();
            if (history == histories.put(place, history)) return;
            var name = new NodeName(host.attribute("uname", host.id()));
            for (Element entry : history.children()) {
                var operation = new PastOperation(history.id(), name, entry);
                if (!operation.isMovement()) continue;
                String known = signatures.put(place + " " + entry.id(), operation.signature());
                if (!operation.signature().equals(known)) found.add(operation);
            }
        }

        private Draft draft(PastOperation operation, Entry before, Entry entry) {
            Draft migration = migrations.get(operation.resource());
            if (migration != null && migration.isEndedBy(operation)) return migration;
            Draft draft = drafts.get(operation.transition());
            if (draft == null) {
                Element decidedOn = before.update().document();
                draft =
                        new Draft(
                                entry.update().version().toString(),
                                entry.at(),
                                decidedOn,
                                decidedLast,
                                new LinkedHashMap<>(),
                                new HashMap<>());
                decidedLast = decidedOn;
                drafts.put(operation.transition(), draft);
            }
            if (operation.task().equals(Task.MIGRATE_TO))
                migrations.put(operation.resource(), draft);
            return draft;
        }

        List<PastDecision> decisions() {
            return drafts.values().stream().map(Draft::decision).toList();
        }
    }
}
