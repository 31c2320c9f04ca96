package io.systole.scheduler.facts.migrationhistory;

import static io.systole.scheduler.facts.migrationhistory.MigrationConclusion.Place.HERE;
import static io.systole.scheduler.facts.migrationhistory.MigrationConclusion.Place.LEFTOVER;
import static io.systole.scheduler.facts.migrationhistory.MigrationConclusion.Place.NOT_HERE;

import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.migrationhistory.MigrationConclusion.Place;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Decides where a resource runs after an uncertain migration, from the probe results of the source and the possible targets.
/// [UncertainMigrations] collects these results, and summarizes the decision table.
///
/// A node's answer is `RUNS`, `ABSENT`, `FAILED` (the resource has failed there, or its state can't be determined), `OPEN`
/// (not probed yet) or `LOST` (the node can't be probed). The decision gives nodes a [Place]: `HERE`, `NOT_HERE`, or
/// `LEFTOVER` for a second copy that must be stopped. A node without a place is judged by its own history.
///
/// @param source the node that the resource was to leave; empty if that node no longer exists
/// @param others the target, or every node that may be the target if it is unknown
record LocationDecision(
        Optional<Node> source, ProbeAnswer atSource, Map<Node, ProbeAnswer> others) {

    /// A row of the decision table: the state of an uncloned resource on the source and on one other node. Where a state is
    /// empty, that node's own history decides.
    record Row(Optional<Place> atSource, Optional<Place> elsewhere) {
        private static Row of(Place atSource, Place elsewhere) {
            return new Row(Optional.of(atSource), Optional.of(elsewhere));
        }

        private static Row elsewhere(Place elsewhere) {
            return new Row(Optional.empty(), Optional.of(elsewhere));
        }

        private static Row atSource(Place atSource) {
            return new Row(Optional.of(atSource), Optional.empty());
        }
    }

    private static final Row AS_RECORDED = new Row(Optional.empty(), Optional.empty());

    /// Looks up the row of the decision table for these two answers.
    ///
    /// @param arrival `CERTAIN` if the target has recorded a successful arrival; `DENIED` if the source's agent has
    ///     reported that the resource did not leave
    static Row row(ProbeAnswer atSource, ProbeAnswer elsewhere, ArrivalEvidence arrival) {
        return switch (atSource) {
            case RUNS ->
                    switch (elsewhere) {
                        // Agents also report the incomplete domain on a target as running. So the
                        // source's copy is kept, unless the arrival is certain.
                        case RUNS ->
                                arrival == ArrivalEvidence.CERTAIN
                                        ? Row.of(LEFTOVER, HERE)
                                        : Row.of(HERE, LEFTOVER);
                        case FAILED -> Row.of(HERE, LEFTOVER);
                        case ABSENT, LOST, OPEN -> Row.of(HERE, NOT_HERE);
                    };
            case FAILED ->
                    switch (elsewhere) {
                        // If the agent has reported that the resource did not leave, a copy
                        // elsewhere may be incomplete although agents report it as running. The
                        // resource is then recovered on its source.
                        case RUNS ->
                                arrival == ArrivalEvidence.DENIED
                                        ? Row.elsewhere(LEFTOVER)
                                        : Row.of(LEFTOVER, HERE);
                        case FAILED ->
                                arrival == ArrivalEvidence.DENIED
                                        ? Row.elsewhere(LEFTOVER)
                                        : AS_RECORDED;
                        case ABSENT, LOST -> Row.elsewhere(NOT_HERE);
                        case OPEN -> AS_RECORDED;
                    };
            case ABSENT ->
                    switch (elsewhere) {
                        // The resource has left, so it may run on a target that can't be probed.
                        case RUNS, LOST -> Row.of(NOT_HERE, HERE);
                        case ABSENT -> Row.of(NOT_HERE, NOT_HERE);
                        case FAILED, OPEN -> Row.atSource(NOT_HERE);
                    };
            // A lost source is about to be fenced. The resource counts as running there, unless the
            // other node has found it running or failed.
            case LOST ->
                    switch (elsewhere) {
                        case RUNS -> Row.of(NOT_HERE, HERE);
                        case FAILED -> Row.atSource(NOT_HERE);
                        case ABSENT -> Row.of(HERE, NOT_HERE);
                        case LOST -> Row.of(HERE, HERE);
                        case OPEN -> Row.atSource(HERE);
                    };
            case OPEN -> throw new IllegalStateException("the source has not answered yet");
        };
    }

    /// Decides for a resource that may run only once, after all nodes have answered.
    Map<Node, Place> ofSingleResource(ArrivalEvidence arrival) {
        var places = new LinkedHashMap<Node, Place>();
        row(atSource, clearestAnswer(), arrival)
                .atSource()
                .ifPresent(place -> source.ifPresent(node -> places.put(node, place)));
        others.forEach((node, answer) ->
                row(atSource, answer, arrival)
                        .elsewhere()
                        .ifPresent(place -> places.put(node, place)));
        return places;
    }

    /// Returns the answer among the other nodes that speaks most for the resource being there. It selects the source's row.
    private ProbeAnswer clearestAnswer() {
        for (var answer : List.of(ProbeAnswer.RUNS, ProbeAnswer.FAILED, ProbeAnswer.LOST))
            if (others.containsValue(answer)) return answer;
        return ProbeAnswer.ABSENT;
    }

    /// While answers are missing, the resource counts as being on the source, unless the source is lost or has reported it
    /// absent, or another node has reported it running.
    Map<Node, Place> untilAnswered() {
        var places = new LinkedHashMap<Node, Place>();
        var running = firstThatAnswered(ProbeAnswer.RUNS);
        boolean hasLeft =
                running.isPresent()
                        || atSource == ProbeAnswer.ABSENT
                        || atSource == ProbeAnswer.LOST;
        source.ifPresent(node -> places.put(node, hasLeft ? NOT_HERE : HERE));
        // If the target is known, the resource is on exactly one of the two nodes. Otherwise a
        // resource that has left counts as being where it was found, or else on a node that has yet
        // to answer.
        if (others.size() == 1)
            others.forEach((node, _) -> places.put(node, hasLeft ? HERE : NOT_HERE));
        else if (hasLeft)
            running.or(() -> firstThatAnswered(ProbeAnswer.OPEN))
                    .ifPresent(node -> places.put(node, HERE));
        return places;
    }

    private Optional<Node> firstThatAnswered(ProbeAnswer answer) {
        return others.keySet().stream().filter(node -> others.get(node) == answer).findFirst();
    }

    /// Decides for clone instances, one on each node. Each node's own answer counts, and an instance on a lost node is
    /// assumed to run.
    Map<Node, Place> ofInstances() {
        var places = new LinkedHashMap<Node, Place>();
        source.ifPresent(node -> addPlace(places, node, atSource));
        others.forEach((node, answer) -> addPlace(places, node, answer));
        return places;
    }

    private static void addPlace(Map<Node, Place> places, Node node, ProbeAnswer answer) {
        switch (answer) {
            case RUNS, LOST -> places.put(node, HERE);
            case ABSENT -> places.put(node, NOT_HERE);
            case FAILED, OPEN -> {}
        }
    }
}
