package io.systole.scheduler.migrationhistory;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.Task;
import io.systole.scheduler.inventory.InventoryBuilder;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.migrationhistory.MigrationConclusion.Place;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Finds migrations with an uncertain result, and decides from later reports of the nodes where the resource is.
///
/// A failed migration doesn't show where the resource runs. Most often it still runs on the source, unchanged. So nodes
/// without a later report are probed before anything else is done. Then:
///
/// | source | target | meaning |
/// |---|---|---|
/// | runs | not running | it stays where it is |
/// | not running | runs | the migration has succeeded after all |
/// | runs | runs | the copy on the target is stopped; if its arrival was certain, the one on the source |
/// | not running | not running | it is started again |
/// | failed | runs | if the agent had reported that it did not leave, the copy is stopped and the resource is recovered on the source; otherwise it has migrated |
///
/// For a lost host that is about to be fenced, the worst is assumed. If the entry doesn't name both nodes, all nodes
/// are probed, and the one that recorded the entry counts as the source.
public final class UncertainMigrations {
    private final StatusIndex status;
    private final InventoryBuilder inventoryBuilder;
    private final Function<Node, NodeReachability> reachability;
    private final Map<MigratedResource, Optional<MigrationConclusion>> outcomes = new HashMap<>();

    public UncertainMigrations(
            StatusIndex status,
            InventoryBuilder inventoryBuilder,
            Function<Node, NodeReachability> reachability) {
        this.status = status;
        this.inventoryBuilder = inventoryBuilder;
        this.reachability = reachability;
    }

    /// The outcome of the latest uncertain migration, unless a later operation has settled it. The result stays the
    /// same while histories are being read.
    public Optional<MigrationConclusion> of(MigratedResource subject) {
        if (!status.hasMigrated(subject.name())) return Optional.empty();
        return outcomes.computeIfAbsent(subject, this::find);
    }

    /// Whether a migration's entry no longer shows where the resource runs. That is so if the migration failed, or if
    /// both nodes have reported something newer.
    public boolean isOutdated(MigratedResource subject, HistoryEntry entry, String host) {
        var attempt = MigrationAttempt.of(entry, host);
        if (attempt.isEmpty() || isUntraceable(attempt.get())) return false;
        if (MigrationAttempt.hasFailed(entry)) return true;
        return attempt.get().isDeparture()
                && attempt.get().namesBothNodes()
                && MigrationTraces.succeeded(entry)
                && isOver(attempt.get(), subject);
    }

    /// Whether it runs on one end of a half-finished migration, according to a later report there; empty if there is
    /// none.
    public Optional<Boolean> runsOn(MigratedResource subject, Node end, Node source, Node target) {
        String from = source.name().value();
        return status.entries(from, subject.name()).stream()
                .flatMap(entry -> MigrationAttempt.of(entry, from).stream())
                .filter(attempt ->
                        attempt.isDeparture()
                                && attempt.namesBothNodes()
                                && attempt.goesTo(target.name().value()))
                .findFirst()
                .flatMap(attempt ->
                        switch (nodeReport(attempt, end, subject).answer()) {
                            case RUNS, FAILED -> Optional.of(true);
                            case ABSENT -> Optional.of(false);
                            case OPEN, LOST -> Optional.empty();
                        });
    }

    private boolean isOver(MigrationAttempt departure, MigratedResource subject) {
        var source = nodeReport(departure, departure.host(), subject);
        if (source.isSettled()) return true;
        String target = departure.target().get();
        return source.hasNewerResult()
                && (reachOf(target) == NodeReachability.DOWN
                        || nodeReport(departure, target, subject).hasNewerResult()
                        || isSettled(departure, subject));
    }

    private NodeReport nodeReport(MigrationAttempt attempt, String host, MigratedResource subject) {
        return new NodeReport(attempt, host, status, subject);
    }

    private Optional<MigrationConclusion> find(MigratedResource subject) {

        for (String host : status.nodes()) {
            for (HistoryEntry entry : status.entries(host, subject.name())) {
                var attempt = MigrationAttempt.of(entry, host).filter(subject::isAffectedBy);
                if (attempt.filter(it -> isBeingCleanedUp(it, subject)).isPresent())
                    return Optional.of(cleanedUp(attempt.get()));
                if (attempt.filter(it -> isArriving(it, subject)).isPresent())
                    return Optional.of(arriving(attempt.get()));
            }
        }
        MigrationAttempt latest = null;
        for (String host : status.nodes()) {
            for (HistoryEntry entry : status.entries(host, subject.name())) {
                var attempt =
                        MigrationAttempt.of(entry, host)
                                .filter(subject::isAffectedBy)
                                .filter(it -> isUncertain(it, subject));
                if (attempt.isEmpty()) continue;
                if (latest == null || latest.last().lastChange() <= entry.lastChange())
                    latest = attempt.get();
            }
        }
        return latest == null ? migratedOn(subject) : decide(latest, subject);
    }

    /// The resource left the source, its arrival was reported as failed, but it has migrated on from the target since.
    /// So it was there, and no node needs to be probed. What may be left on the source is stopped.
    private Optional<MigrationConclusion> migratedOn(MigratedResource subject) {
        for (String host : status.nodes()) {
            for (HistoryEntry entry : status.entries(host, subject.name())) {
                var left =
                        MigrationAttempt.of(entry, host)
                                .filter(subject::isAffectedBy)
                                .filter(it -> hasMigratedOn(it, subject))
                                .flatMap(it -> inventoryBuilder.node(it.source().get()));
                if (left.isPresent())
                    return Optional.of(
                            new MigrationConclusion(Map.of(left.get(), Place.LEFTOVER), List.of()));
            }
        }
        return Optional.empty();
    }

    private boolean hasMigratedOn(MigrationAttempt attempt, MigratedResource subject) {
        if (!attempt.isDeparture() || !attempt.namesBothNodes()) return false;
        String source = attempt.source().get();
        String target = attempt.target().get();
        return MigrationTraces.succeeded(attempt.last())
                && reachOf(source) != NodeReachability.DOWN
                && traces(subject)
                        .arrival(attempt.last(), target, source)
                        .filter(MigrationAttempt::hasFailed)
                        .isPresent()
                && !nodeReport(attempt, source, subject).hasNewerResult()
                && nodeReport(attempt, target, subject).hasMigratedOn();
    }

    /// It has arrived, and what is left on the source is being stopped right now. That is not a second place where it
    /// runs.
    private boolean isBeingCleanedUp(MigrationAttempt attempt, MigratedResource subject) {
        if (!attempt.isDeparture() || !attempt.namesBothNodes()) return false;
        if (!MigrationTraces.succeeded(attempt.last())) return false;
        String source = attempt.source().get();
        String target = attempt.target().get();
        boolean isStopping =
                status.entries(source, subject.name()).stream()
                        .anyMatch(entry ->
                                entry.task().equals(Task.STOP)
                                        && entry.status() == ExecutionStatus.PENDING.code());
        if (!isStopping
                || reachOf(source) != NodeReachability.REACHABLE
                || reachOf(target) != NodeReachability.REACHABLE) return false;
        var there = nodeReport(attempt, target, subject);
        return there.hasArrived() && !there.isSettled() && there.answer() == ProbeAnswer.RUNS;
    }

    /// It is leaving the source right now, as ordered by a DC that is gone, and the target was probed since. Agents
    /// report the copy there as running although it is still paused.
    private boolean isArriving(MigrationAttempt attempt, MigratedResource subject) {
        return attempt.isDeparture()
                && attempt.namesBothNodes()
                && attempt.last().status() == ExecutionStatus.PENDING.code()
                && reachOf(attempt.source().get()) == NodeReachability.REACHABLE
                && reachOf(attempt.target().get()) == NodeReachability.REACHABLE
                && answer(attempt, attempt.target().get(), subject) == ProbeAnswer.RUNS;
    }

    private MigrationConclusion arriving(MigrationAttempt attempt) {
        var places = new LinkedHashMap<Node, Place>();
        inventoryBuilder
                .node(attempt.source().get())
                .ifPresent(node -> places.put(node, Place.HERE));
        inventoryBuilder
                .node(attempt.target().get())
                .ifPresent(node -> places.put(node, Place.NOT_HERE));
        return new MigrationConclusion(places, List.of());
    }

    private MigrationConclusion cleanedUp(MigrationAttempt attempt) {
        var places = new LinkedHashMap<Node, Place>();
        inventoryBuilder
                .node(attempt.target().get())
                .ifPresent(node -> places.put(node, Place.HERE));
        inventoryBuilder
                .node(attempt.source().get())
                .ifPresent(node -> places.put(node, Place.LEFTOVER));
        return new MigrationConclusion(places, List.of());
    }

    private boolean isUncertain(MigrationAttempt attempt, MigratedResource subject) {
        HistoryEntry last = attempt.last();
        if (isUntraceable(attempt) || isSettled(attempt, subject)) return false;
        if (MigrationAttempt.hasFailed(last)) return true;
        if (!attempt.isDeparture() || !attempt.namesBothNodes()) return false;
        String source = attempt.source().get();
        String target = attempt.target().get();
        boolean oneEndIsGone =
                reachOf(source) != NodeReachability.REACHABLE
                        || reachOf(target) != NodeReachability.REACHABLE;
        if (last.status() == ExecutionStatus.PENDING.code())
            return reachOf(source) == NodeReachability.LOST;
        boolean arrivalIsUnknown =
                traces(subject)
                        .arrival(last, target, source)
                        .filter(arrival -> arrival.exitCode() != ExitCode.NONE_YET)
                        .isEmpty();
        // A target without any history has lost it since, for example together with its controller.
        return arrivalIsUnknown
                && (oneEndIsGone
                        || traces(subject).isUnknownOn(target)
                        || answer(attempt, source, subject) == ProbeAnswer.ABSENT);
    }

    /// The entry doesn't say which nodes to probe, and the node that recorded it is down.
    private boolean isUntraceable(MigrationAttempt attempt) {
        return !attempt.namesBothNodes() && reachOf(attempt.host()) == NodeReachability.DOWN;
    }

    private boolean isSettled(MigrationAttempt attempt, MigratedResource subject) {
        return runsElsewhere(attempt, subject)
                || status.nodes().stream()
                        .filter(node -> subject.isAffectedBy(attempt, node))
                        .anyMatch(node -> nodeReport(attempt, node, subject).isSettled());
    }

    /// It was found running on a third host since, it has left the source, and the target is down, or has no history of
    /// it and is probed anyway.
    private boolean runsElsewhere(MigrationAttempt attempt, MigratedResource subject) {
        if (!subject.isSingle() || !attempt.namesBothNodes()) return false;
        String target = attempt.target().get();
        boolean mayBeThere =
                switch (reachOf(target)) {
                    case DOWN -> false;
                    case REACHABLE -> !traces(subject).isUnknownOn(target);
                    case LOST -> true;
                };
        return !mayBeThere
                && answer(attempt, attempt.source().get(), subject) == ProbeAnswer.ABSENT
                && status.nodes().stream()
                        .filter(node -> !attempt.isEnd(node))
                        .anyMatch(node -> answer(attempt, node, subject) == ProbeAnswer.RUNS);
    }

    private MigrationTraces traces(MigratedResource subject) {
        return new MigrationTraces(status, subject.name(), ArrivalMatching.BY_AGE);
    }

    private NodeReachability reachOf(String name) {
        return inventoryBuilder.node(name).map(reachability).orElse(NodeReachability.DOWN);
    }

    private ProbeAnswer answer(MigrationAttempt attempt, String host, MigratedResource subject) {
        NodeReachability there = reachOf(host);
        if (there == NodeReachability.DOWN) return ProbeAnswer.ABSENT;
        // Its history was deleted after it was stopped there. Another probe would write a new one,
        // which would have to
        // be deleted again.
        if (subject.removed() && status.entries(host, subject.name()).isEmpty())
            return ProbeAnswer.ABSENT;
        ProbeAnswer said = nodeReport(attempt, host, subject).answer();
        return there == NodeReachability.LOST && said != ProbeAnswer.ABSENT
                ? ProbeAnswer.LOST
                : said;
    }

    private Optional<MigrationConclusion> decide(
            MigrationAttempt attempt, MigratedResource subject) {
        var source = inventoryBuilder.node(attempt.source().orElse(attempt.host()));
        var others = new LinkedHashMap<Node, ProbeAnswer>();
        for (Node node : others(attempt, subject))
            others.put(node, answer(attempt, node.name().value(), subject));
        ProbeAnswer atSource = answer(attempt, attempt.source().orElse(attempt.host()), subject);
        var nodesToProbe = new ArrayList<Node>();
        if (atSource == ProbeAnswer.OPEN) source.ifPresent(nodesToProbe::add);
        others.forEach((node, answer) -> {
            if (answer == ProbeAnswer.OPEN) nodesToProbe.add(node);
        });
        var decision = new LocationDecision(source, atSource, others);
        Map<Node, Place> places =
                !nodesToProbe.isEmpty()
                        ? decision.untilAnswered()
                        : subject.isSameOnBothEnds(attempt)
                                ? decision.ofSingleResource(arrival(attempt, subject))
                                : decision.ofInstances();
        return places.isEmpty() && nodesToProbe.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new MigrationConclusion(
                                places, nodesToProbe, unconfirmed(attempt, places, subject)));
    }

    private Optional<Node> unconfirmed(
            MigrationAttempt attempt, Map<Node, Place> places, MigratedResource subject) {
        if (!subject.isSingle() || !attempt.namesBothNodes()) return Optional.empty();
        return inventoryBuilder
                .node(attempt.target().get())
                .filter(target -> places.get(target) == Place.HERE)
                .filter(target -> nodeReport(attempt, target, subject).isUnconfirmedArrival());
    }

    private NodeReport nodeReport(MigrationAttempt attempt, Node node, MigratedResource subject) {
        return nodeReport(attempt, node.name().value(), subject);
    }

    private ArrivalEvidence arrival(MigrationAttempt attempt, MigratedResource subject) {
        boolean certain =
                attempt.target()
                        .filter(target -> nodeReport(attempt, target, subject).hasArrived())
                        .isPresent();
        if (certain) return ArrivalEvidence.CERTAIN;
        return attempt.isDenied() ? ArrivalEvidence.DENIED : ArrivalEvidence.UNKNOWN;
    }

    /// Where it may be apart from the source: the target, or any other node if the target is unknown.
    private List<Node> others(MigrationAttempt attempt, MigratedResource subject) {
        if (attempt.namesBothNodes())
            return inventoryBuilder.node(attempt.target().get()).stream().toList();
        if (!subject.isSingle()) return List.of();
        return inventoryBuilder.nodes().stream()
                .filter(node -> !node.name().isSame(attempt.host()))
                .filter(node -> reachability.apply(node) != NodeReachability.DOWN)
                .toList();
    }
}
