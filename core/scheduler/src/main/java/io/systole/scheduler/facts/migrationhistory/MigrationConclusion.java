package io.systole.scheduler.facts.migrationhistory;

import io.systole.scheduler.facts.inventory.Node;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The conclusion about where a resource runs after an uncertain migration, with the evidence that is still missing.
///
/// @param places      the resource's state on each node. For a node that is not in the map, the node's own history decides
/// @param gap         what remains unknown
/// @param toProbe     the nodes whose answers are due
/// @param attempt     the migration that the gap concerns, if its source and target are known
/// @param unconfirmed the target, if the arrival is only assumed: the resource runs there and no longer on the source, but no
///                    arrival was recorded and no [ArrivalMonitor] has run since. An incompletely migrated domain would give the
///                    same probe results
/// @param suspectCopy the target, if its domain may be paused and incomplete, which a probe would still report as running.
///                    The resource must be stopped there if the source can't be probed after all
/// @param isDamaged   the resource seems to run, but must be restarted, because after a failed post-copy migration the
///                    guest on the source may be paused for ever
public record MigrationConclusion(
        Map<Node, Place> places,
        Gap gap,
        List<Node> toProbe,
        Optional<MigrationAttempt> attempt,
        Optional<Node> unconfirmed,
        Optional<Node> suspectCopy,
        boolean isDamaged) {

    /// The state of the resource on one node.
    public enum Place {
        /// It runs there, or is assumed to.
        HERE,
        NOT_HERE,

        /// It does not count as running there, but the node has a domain that may turn out to be the guest.
        POSSIBLY,
        /// It must be stopped there, because the node may have a second domain of the VM, or its history still lacks the stop.
        LEFTOVER
    }

    /// The kinds of missing evidence.
    public enum Gap {
        NONE,
        /// The answer to a probe, or the report of `systoled`.
        ANSWER,
        /// The hypervisors' reports on the domains that the probes have found.
        REPORT,

        /// `migrate_from` has not run.
        ARRIVAL,
        /// The end of a memory transfer that continues although `migrate_to` was killed.
        END_OF_COPY,
        /// A reliable probe of the target, whose agent can't look for the guest, for example without the domain XML.
        SIGHT_OF_TARGET
    }

    public MigrationConclusion {
        places = Collections.unmodifiableMap(new LinkedHashMap<>(places));
    }

    /// Creates a conclusion for which no evidence is missing.
    MigrationConclusion(Map<Node, Place> places) {
        this(
                places,
                Gap.NONE,
                /* toProbe= */ List.of(),
                /* attempt= */ Optional.empty(),
                /* unconfirmed= */ Optional.empty(),
                /* suspectCopy= */ Optional.empty(),
                /* isDamaged= */ false);
    }

    MigrationConclusion damaged() {
        return new MigrationConclusion(
                places, gap, toProbe, attempt, unconfirmed, suspectCopy, /* isDamaged= */ true);
    }

    public Optional<Place> at(Node node) {
        return Optional.ofNullable(places.get(node));
    }

    /// Returns the nodes where the resource runs or possibly runs.
    public List<Node> possibleNodes() {
        return places.keySet().stream()
                .filter(it -> places.get(it) == Place.HERE || places.get(it) == Place.POSSIBLY)
                .toList();
    }

    /// Returns the node where the resource is assumed to run.
    public Optional<Node> likelyNode() {
        return places.entrySet().stream()
                .filter(entry -> entry.getValue() == Place.HERE)
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
