package io.systole.scheduler.placement.preference;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.Behavior;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OnDrain;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.OperationHistory;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.facts.transfer.DrainNote;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Keeps resources with `on-drain=stop` stopped as long as their node is drained.
///
/// A resource that has stopped belongs to the node whose [DrainNote] lists it. That outlasts a clean-up, and ends when
/// the node has shut down. A standby by another tool has no note, so there only the history shows the node: the one on which the
/// resource's last change was a stop.
final class DrainStops {
    private DrainStops() {}

    static void apply(ScoreTableBuilder builder) {
        if (!builder.inventory().policy().has(Behavior.HOLD_WITHOUT_CONSENT)) return;
        Map<Primitive, Latest> latest = new HashMap<>();
        for (Primitive primitive : builder.inventory().primitives()) {
            if (primitive.onDrain() != OnDrain.STOP) continue;
            // The histories are searched only if some resource has this option.
            if (latest.isEmpty()) latest.putAll(latestChanges(builder.situation()));
            notedNode(primitive, builder.situation())
                    .or(() -> lastNode(primitive, builder.situation(), latest))
                    .filter(node -> builder.situation().of(node).isDrained())
                    .ifPresent(_ -> builder.banEverywhere(primitive, Cause.ROLE, "on-drain=stop"));
        }
    }

    /// The last change of a resource, and where it happened.
    private record Latest(Node node, HistoryEntry entry) {
        boolean isEarlierThan(HistoryEntry other) {
            return entry.lastChange() < other.lastChange();
        }
    }

    /// Returns the drained node on which the resource ran when the drain began, unless it has run on another node since.
    private static Optional<Node> notedNode(Primitive primitive, Situation situation) {
        if (situation.isServing(primitive)) return Optional.empty();
        for (Node node : situation.nodes()) {
            String note = node.attribute(DrainNote.ATTRIBUTE).orElse("");
            boolean isDrained = situation.of(node).online() && situation.of(node).isDrained();
            if (!isDrained || !DrainNote.parseRan(note).contains(primitive.top().id())) continue;
            long since = DrainNote.parseSince(note).orElse(Instant.EPOCH).getEpochSecond();
            boolean hasLeft =
                    situation.histories(primitive).stream()
                            .filter(it -> it.node() != node)
                            .flatMap(it -> it.entries().stream())
                            .anyMatch(it -> it.lastChange() >= since && showsRunning(it));
            if (!hasLeft && !hasRejoined(node, since, primitive, situation))
                return Optional.of(node);
        }
        return Optional.empty();
    }

    /// Whether the node has only been probed since that second, and not only for this resource, as after its clean-up.
    private static boolean hasRejoined(
            Node node, long since, Primitive primitive, Situation situation) {
        var own = situation.histories().stream().filter(it -> it.node() == node).toList();
        return own.stream().anyMatch(it -> it.resource() != primitive)
                && own.stream()
                        .flatMap(it -> it.entries().stream())
                        .allMatch(it -> it.isProbe() && it.lastChange() > since);
    }

    private static boolean showsRunning(HistoryEntry entry) {
        return entry.succeeded() && entry.exitCode() == ExitCode.OK && !entry.is(Task.STOP);
    }

    /// Returns the node where the resource is active, or was before it was stopped.
    private static Optional<Node> lastNode(
            Primitive primitive, Situation situation, Map<Primitive, Latest> latest) {
        if (situation.of(primitive).isActive()) return situation.currentNode(primitive);
        return Optional.ofNullable(latest.get(primitive))
                .filter(last -> last.entry().is(Task.STOP))
                .map(Latest::node);
    }

    private static Map<Primitive, Latest> latestChanges(Situation situation) {
        var latest = new HashMap<Primitive, Latest>();
        for (OperationHistory history : situation.histories()) {
            for (HistoryEntry entry : history.entries()) {
                boolean counts =
                        startsStopsOrMigrates(entry)
                                && entry.status() == ExecutionStatus.DONE.code();
                if (!counts) continue;
                var known = latest.get(history.resource());
                if (known == null || known.isEarlierThan(entry))
                    latest.put(history.resource(), new Latest(history.node(), entry));
            }
        }
        return latest;
    }

    private static boolean startsStopsOrMigrates(HistoryEntry entry) {
        return entry.is(Task.START) || entry.is(Task.STOP) || entry.task().isMigration();
    }
}
