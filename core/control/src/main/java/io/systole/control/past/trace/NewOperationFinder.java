package io.systole.control.past.trace;

import io.systole.cib.document.Element;
import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.ResourceHistory;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.model.TaskName;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/// Finds the operations in a CIB that no earlier CIB has shown. After each DC election the hosts erase their histories and write
/// them again, partly under other ids, so comparing two CIBs would report old operations as new.
///
/// Pass the CIBs in their order: the first to [#start], each later one to [#advance].
public final class NewOperationFinder {
    /// How many operations of each [Kind] are remembered. A history has only a few entries for the same task.
    private static final int REMEMBERED = 6;

    /// The margin that [#oldUntil] leaves, because times are recorded in whole seconds.
    private static final Duration ROUNDING = Duration.ofSeconds(2);

    /// The order of new operations, of which several may appear at once after missed CIBs. Within one second the order is
    /// that of a migration: `migrate_to`, `migrate_from`, stop, all others. (`false` sorts first.)
    private static final Comparator<PastOperation> ORDER =
            Comparator.comparing(PastOperation::began)
                    .thenComparing(it -> !it.is(Task.MIGRATE_TO))
                    .thenComparing(it -> !it.is(Task.MIGRATE_FROM))
                    .thenComparing(it -> !it.is(Task.STOP));

    private record Kind(
            NodeName host, String resource, TaskName task, String interval, boolean hasFailed) {}

    /// The signatures of the latest results of each kind, the oldest first. A signature identifies a result by its
    /// `transition-magic` and its time, and does not include the id of its entry.
    private final Map<Kind, LinkedHashSet<String>> known = new HashMap<>();

    /// The state of each host as it was seen last, by its id. The trees of consecutive CIBs share their unchanged elements, which
    /// are skipped.
    private final Map<String, Element> lastSeen = new HashMap<>();

    /// For each host, when the newest operation of the first CIB began, by that host's clock. An operation that ended earlier is not
    /// new, even if the first CIB did not show it.
    private final Map<NodeName, Instant> oldUntil = new HashMap<>();

    /// Remembers all operations of the first CIB, and returns them.
    public List<PastOperation> start(Element document, Instant at) {
        List<PastOperation> all = advance(document);
        // The oldest come first, so the newest of each host remains. A time after `at` is ignored:
        // as a limit, it would hide the new operations that end before it.
        for (PastOperation operation : all)
            if (!operation.began().isAfter(at))
                oldUntil.put(operation.host(), operation.began().minus(ROUNDING));
        return all;
    }

    /// Remembers the operations of the next CIB, and returns the new ones, the oldest first.
    public List<PastOperation> advance(Element document) {
        var found = new ArrayList<PastOperation>();
        for (Element host : document.grandchildren("status", "node_state").toList()) {
            Element before = lastSeen.put(host.id(), host);
            if (host == before) continue;
            List<Element> earlier = before == null ? List.of() : ResourceHistory.elementsIn(before);
            changed(earlier, ResourceHistory.elementsIn(host))
                    .forEach(it -> addNew(host, it, found));
        }
        found.sort(ORDER);
        return found;
    }

    public void retain(PresentNames present) {
        known.keySet().removeIf(it -> present.lacks(it.resource, it.host));
        lastSeen.values()
                .removeIf(it ->
                        !present.hosts().contains(new NodeName(it.attribute("uname", it.id()))));
    }

    /// Returns the elements without those that both lists begin or end with.
    private static List<Element> changed(List<Element> before, List<Element> now) {
        int from = 0;
        int shift = before.size() - now.size();
        int to = now.size();
        while (from < Math.min(to, before.size()) && now.get(from) == before.get(from)) from++;
        while (to > from && to + shift > 0 && now.get(to - 1) == before.get(to - 1 + shift)) to--;
        return now.subList(from, to);
    }

    /// Adds the new operations of one resource's history to `found`. Fence devices (`stonith`) are left out.
    private void addNew(Element host, Element history, List<PastOperation> found) {
        if (history.attribute("class", "").equals("stonith")) return;
        var name = new NodeName(host.attribute("uname", host.id()));
        for (HistoryEntry entry : ResourceHistory.of(history).entries()) {
            var operation = new PastOperation(history.id(), name, entry);
            boolean isOld =
                    !operation.isPending()
                            && operation.ended().isBefore(oldUntil.getOrDefault(name, Instant.MIN));
            // `remember` comes first, because old operations must be remembered, too.
            if (remember(operation) && !isOld) found.add(operation);
        }
    }

    /// Records the operation, and returns whether it is new.
    private boolean remember(PastOperation operation) {
        var kind =
                new Kind(
                        operation.host(),
                        operation.resource(),
                        operation.task(),
                        operation.entry().attribute("interval", "0"),
                        operation.failure().isPresent());
        var signatures = known.computeIfAbsent(kind, _ -> new LinkedHashSet<>());
        boolean isNew = !signatures.contains(operation.signature());
        signatures.addLast(operation.signature());
        if (signatures.size() > REMEMBERED) signatures.removeFirst();
        return isNew;
    }
}
