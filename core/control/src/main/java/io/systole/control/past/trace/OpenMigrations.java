package io.systole.control.past.trace;

import io.systole.model.NodeName;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The live migrations of one resource that have begun and are not known to have arrived, with the latest answer of their
/// source. There may be several, because a new DC does not know of a running one.
final class OpenMigrations {
    enum Source {
        UNANSWERED,
        STAYED,
        LEFT
    }

    /// Each `migrate_to`, by its target.
    private final Map<NodeName, PastOperation> departures = new LinkedHashMap<>();

    private Source source = Source.UNANSWERED;

    /// The targets of those whose records were erased while their source was up, so that they may have ended unseen.
    private final Set<NodeName> unrecorded = new HashSet<>();

    void add(PastOperation departure) {
        unrecorded.remove(departure.target());
        departures.put(departure.target(), departure);
        source = Source.UNANSWERED;
    }

    void remove(NodeName target) {
        departures.remove(target);
    }

    void clear() {
        departures.clear();
    }

    /// Notes the answer if it is from a source.
    void answer(NodeName host, Source answer) {
        if (isSource(host)) source = answer;
    }

    Source source() {
        return source;
    }

    boolean isSource(NodeName host) {
        return departures.values().stream().anyMatch(it -> it.host().equals(host));
    }

    Optional<PastOperation> to(NodeName target) {
        return Optional.ofNullable(departures.get(target));
    }

    /// Returns the targets of the host's migrations that have no result.
    List<NodeName> stillCopyingFrom(NodeName host) {
        return departures.values().stream()
                .filter(it -> it.host().equals(host) && it.isPending())
                .map(PastOperation::target)
                .toList();
    }

    void noteErasures(Predicate<PastOperation> isErased) {
        for (PastOperation it : departures.values())
            if (it.isPending() && isErased.test(it)) unrecorded.add(it.target());
    }

    /// Whether the records show that the migration to this host has not ended.
    boolean isSeenCopyingTo(NodeName target) {
        return to(target).filter(PastOperation::isPending).isPresent()
                && !unrecorded.contains(target);
    }

    /// Returns those after which the resource is gone from the source.
    List<PastOperation> departed() {
        return departures.values().stream()
                .filter(it -> source == Source.LEFT || it.hasSucceeded())
                .toList();
    }

    /// Returns whether the guest may yet arrive although the source has answered, because libvirt outlives a killed agent.
    boolean mayContinueTo(NodeName target) {
        return to(target).filter(it -> it.isPending() || it.entry().hasTimedOut()).isPresent();
    }
}
