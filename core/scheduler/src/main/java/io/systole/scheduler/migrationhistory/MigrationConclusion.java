package io.systole.scheduler.migrationhistory;

import io.systole.scheduler.inventory.Node;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/// Where a resource is assumed to be after an uncertain migration.
///
/// @param places      its state on each node; for a missing node its own history decides
/// @param state       what remains open; `None` if the places are certain
/// @param unconfirmed the node on which it is assumed to have arrived because it runs there and no longer on the source,
///                    although no arrival was recorded and no check was made since. An incomplete copy would give the same
///                    answers
/// @param suspectCopy the node on which it must be stopped if the source can't be probed after all
/// @param isDamaged   it seems to run, but must be restarted
public record MigrationConclusion(
        Map<Node, Place> places,
        MigrationState state,
        Optional<Node> unconfirmed,
        Optional<Node> suspectCopy,
        boolean isDamaged) {

    /// How the resource relates to one node.
    public enum Place {
        /// It runs there, or is assumed to.
        HERE,
        NOT_HERE,
        /// It must be stopped there, because another copy runs or is recorded there.
        LEFTOVER
    }

    public MigrationConclusion {
        places = Collections.unmodifiableMap(new LinkedHashMap<>(places));
    }

    MigrationConclusion(Map<Node, Place> places, MigrationState state) {
        this(places, state, Optional.empty(), Optional.empty(), false);
    }

    MigrationConclusion damaged() {
        return new MigrationConclusion(places, state, unconfirmed, suspectCopy, true);
    }

    public Optional<Place> at(Node node) {
        return Optional.ofNullable(places.get(node));
    }

    /// The node where it is assumed to run.
    public Optional<Node> likelyNode() {
        return likelyNode(places);
    }

    static Optional<Node> likelyNode(Map<Node, Place> places) {
        return places.entrySet().stream()
                .filter(entry -> entry.getValue() == Place.HERE)
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
