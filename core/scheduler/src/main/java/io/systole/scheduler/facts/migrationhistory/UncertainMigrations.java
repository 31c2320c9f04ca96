package io.systole.scheduler.facts.migrationhistory;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.HistoryOrder;
import io.systole.cib.status.HostFact.DomainState;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.model.ExitCode;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.InventoryBuilder;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.MigrationConclusion.Gap;
import io.systole.scheduler.facts.migrationhistory.MigrationConclusion.Place;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds the uncertain migrations of one resource, and decides from later reports of the nodes where the resource is.
///
/// A failed migration doesn't show where the resource runs. Most often it still runs on the source, unchanged. So nodes without a
/// later report are probed before anything else is done. Their answers decide as follows, where a *copy* is the VM's domain on
/// one node:
///
/// | source | target | meaning |
/// |---|---|---|
/// | runs | not running | the resource stays on the source |
/// | not running | runs | the migration has succeeded after all |
/// | runs | runs | the copy on the target is stopped; if the target has recorded a successful arrival, the copy on the source is stopped instead |
/// | not running | not running | the resource is started again |
/// | failed | runs | the resource has migrated, unless the source's agent has reported that it did not leave. Then the target's copy is stopped, and the resource is recovered on the source |
///
/// [EvidenceRules] has the exceptions, and the hypervisors' reports override the result ([ReportedLocation]). For a lost host that is about to be fenced, the worst is assumed. If the migration's
/// history entry doesn't name both nodes, all nodes are probed, and the node that recorded the entry counts as the source.
///
/// An *attempt* is one history entry of a migration. Its *ends* are its source and target. The *subject* is the resource or
/// clone instance that is examined; it is *single* if it may run only once, so that all nodes report on the same thing. A
/// [NodeReport] has what one node has recorded since the attempt, and its *answer* is `OPEN` if that node has yet to be
/// probed. The report is *settled* if another start or migration has begun on that node since. A node is `DOWN` if it
/// certainly runs nothing, and `LOST` if it can't be probed and will be fenced. A conclusion gives nodes a [Place]: the
/// resource runs `HERE`, is `NOT_HERE`, or is a `LEFTOVER` that must be stopped.
public final class UncertainMigrations {
    private final OperationHistories status;
    private final InventoryBuilder inventoryBuilder;
    private final Function<Node, NodeReachability> reachability;
    private final DomainReports reports;
    private final MigratedResource subject;

    public UncertainMigrations(
            MigratedResource subject,
            OperationHistories status,
            InventoryBuilder inventoryBuilder,
            DomainReports reports,
            Function<Node, NodeReachability> reachability) {
        this.subject = subject;
        this.status = status;
        this.inventoryBuilder = inventoryBuilder;
        this.reachability = reachability;
        this.reports = reports;
    }

    /// Returns the outcome of the latest uncertain migration, unless a later operation has settled it.
    public Optional<MigrationConclusion> conclusion(Primitive resource) {
        Optional<MigrationConclusion> inferred = find(resource);
        if (!reports.areNeededFor(resource)) return inferred;
        return new ReportedLocation(
                        inventoryBuilder, status, reports, reachability, resource, inferred)
                .conclusion();
    }

    /// Whether a migration's entry no longer shows where the resource runs. That is so if the migration failed, or if
    /// both nodes have reported something newer.
    public boolean isOutdated(HistoryEntry entry, String host) {
        return status.migrations(subject.name()).stream()
                .filter(it -> it.entry() == entry && it.host().equals(host) && !isUntraceable(it))
                .anyMatch(it ->
                        it.hasFailed() || (isSuccessfulDeparture(it) && haveBothEndsReported(it)));
    }

    /// Returns the sources and targets of uncertain migrations that have left the cluster while the resource may have run on
    /// them. They may have crashed: a node that is lost during its shutdown looks as if it had shut down cleanly.
    public List<Node> vanishedEnds() {
        var ends = new ArrayList<Node>();
        for (RecordedMigration attempt : status.migrations(subject.name()))
            if (isUncertain(attempt))
                for (String end : List.of(attempt.source(), attempt.target()))
                    if (reachabilityOf(end) == NodeReachability.DOWN
                            && mayHaveResource(attempt, end))
                        inventoryBuilder.node(end).ifPresent(ends::add);
        return ends;
    }

    /// Whether the resource may be on this end of the migration. Without a later answer, only the node that recorded the
    /// attempt counts. The other end may have no history, and then runs nothing, because fencing deletes the history.
    private boolean mayHaveResource(RecordedMigration attempt, String end) {
        return switch (nodeReport(attempt, end).answer()) {
            case RUNS, FAILED, LOST -> true;
            case ABSENT -> false;
            case OPEN -> attempt.host().equalsIgnoreCase(end);
        };
    }

    private static boolean isSuccessfulDeparture(RecordedMigration attempt) {
        return attempt.isDeparture() && attempt.namesBothNodes() && attempt.entry().succeeded();
    }

    /// Whether the resource runs on one end of a half-finished migration, according to that node's later results; empty if the
    /// node has no later result.
    public Optional<Boolean> runsOn(Node end, Node source, Node target) {
        return status.migrations(subject.name()).stream()
                .filter(attempt -> attempt.host().equals(source.name().value()))
                .filter(attempt ->
                        attempt.isDeparture()
                                && attempt.namesBothNodes()
                                && attempt.goesTo(target.name().value()))
                .findFirst()
                .flatMap(attempt ->
                        switch (nodeReport(attempt, end).answer()) {
                            case RUNS, FAILED -> Optional.of(true);
                            case ABSENT -> Optional.of(false);
                            case OPEN, LOST -> Optional.empty();
                        });
    }

    /// Whether both ends have a state that is newer than this successful `migrate_to`, so that its entry is irrelevant. A
    /// new start or migration on the source is enough. Any other result there needs a target that is down or has a newer
    /// result too, unless the resource has run again since.
    private boolean haveBothEndsReported(RecordedMigration departure) {
        var source = nodeReport(departure, departure.host());
        if (source.isSettled()) return true;
        String target = departure.target();
        return source.hasNewerResult()
                && (reachabilityOf(target) == NodeReachability.DOWN
                        || nodeReport(departure, target).hasNewerResult()
                        || hasRunAgainSince(departure));
    }

    private NodeReport nodeReport(RecordedMigration attempt, String host) {
        return new NodeReport(attempt, host, status);
    }

    /// Handles a migration that is still under way first, then the newest uncertain one, then the leftovers of earlier
    /// ones.
    private Optional<MigrationConclusion> find(Primitive resource) {
        var attempts =
                status.migrations(subject.name()).stream().filter(subject::isAffectedBy).toList();
        for (RecordedMigration attempt : attempts) {
            if (isBeingCleanedUp(attempt))
                return Optional.of(runningOn(attempt.target(), attempt.source(), Place.LEFTOVER));
            if (isArriving(attempt))
                return Optional.of(runningOn(attempt.source(), attempt.target(), Place.NOT_HERE));
        }
        RecordedMigration latest = null;
        for (RecordedMigration attempt : attempts)
            if (isUncertain(attempt)
                    && (latest == null
                            || latest.entry().lastChange() <= attempt.entry().lastChange()))
                latest = attempt;
        return latest == null ? leftoverOfEarlierMigration(attempts) : decide(latest, resource);
    }

    /// Handles a resource that has left the source, and has since migrated again or been started. Its arrival was never recorded.
    /// No node needs to be probed. What may be left on the source is stopped.
    private Optional<MigrationConclusion> leftoverOfEarlierMigration(
            List<RecordedMigration> attempts) {
        return attempts.stream()
                .filter(it ->
                        isSuccessfulDeparture(it) && !nodeReport(it, it.source()).hasNewerResult())
                .filter(it -> hasRunAgainWithoutArrival(it) || hasArrivedFromTarget(it, attempts))
                .flatMap(it -> inventoryBuilder.node(it.source()).stream())
                .findFirst()
                .map(source -> new MigrationConclusion(Map.of(source, Place.LEFTOVER)));
    }

    /// Whether the resource has run again since a `migrate_to` whose arrival was never recorded, but not on the source. The
    /// source may then look as if it had never stopped the resource, because a pending probe replaces the record of the
    /// stop.
    private boolean hasRunAgainWithoutArrival(RecordedMigration departure) {
        String target = departure.target();
        return status.arrivalOf(departure).filter(HistoryEntry::succeeded).isEmpty()
                && !nodeReport(departure, departure.source()).isSettled()
                && hasRunAgainSince(departure)
                && (reachabilityOf(target) == NodeReachability.DOWN
                        || nodeReport(departure, target).hasNewerResult());
    }

    /// Whether a third host shows that the migration has succeeded. For example, db has left node1 for node2. Both nodes are
    /// gone, and so is node2's history. But node3 has recorded a later arrival of db from node2.
    private boolean hasArrivedFromTarget(
            RecordedMigration departure, List<RecordedMigration> attempts) {
        return subject.isSingle()
                && reachabilityOf(departure.source()) != NodeReachability.REACHABLE
                && status.isUnknownOn(departure.target(), subject.name())
                && attempts.stream()
                        .filter(it ->
                                !it.isDeparture()
                                        && it.entry().succeeded()
                                        && it.leaves(departure.target())
                                        && !departure.involves(it.host()))
                        .anyMatch(it ->
                                HistoryOrder.compareAcrossNodes(it.entry(), departure.entry()) > 0);
    }

    /// Whether the resource has arrived, and what is left on the source is being stopped right now. The source then does not
    /// count as a second node on which the resource runs.
    private boolean isBeingCleanedUp(RecordedMigration attempt) {
        if (!isSuccessfulDeparture(attempt)) return false;
        String source = attempt.source();
        String target = attempt.target();
        boolean isStopping =
                status.entries(source, subject.name()).stream()
                        .anyMatch(entry -> entry.is(Task.STOP) && entry.isPending());
        if (!isStopping
                || reachabilityOf(source) != NodeReachability.REACHABLE
                || reachabilityOf(target) != NodeReachability.REACHABLE) return false;
        var onTarget = nodeReport(attempt, target);
        return onTarget.hasArrived()
                && !onTarget.isSettled()
                && onTarget.answer() == ProbeAnswer.RUNS;
    }

    /// Whether `migrate_to` is still running, and a probe has already found the resource on the target. This happens when the DC
    /// that ordered the migration is gone. Agents report the domain on the target as running although it is still paused.
    private boolean isArriving(RecordedMigration attempt) {
        return attempt.isDeparture()
                && attempt.namesBothNodes()
                && attempt.entry().isPending()
                && reachabilityOf(attempt.source()) == NodeReachability.REACHABLE
                && reachabilityOf(attempt.target()) == NodeReachability.REACHABLE
                && answer(attempt, attempt.target()) == ProbeAnswer.RUNS;
    }

    /// Returns the conclusion that the resource runs on the node `here`, and has the state `there` on the node `other`.
    private MigrationConclusion runningOn(String here, String other, Place there) {
        var places = new LinkedHashMap<Node, Place>();
        inventoryBuilder.node(here).ifPresent(node -> places.put(node, Place.HERE));
        inventoryBuilder.node(other).ifPresent(node -> places.put(node, there));
        return new MigrationConclusion(places);
    }

    /// Whether probes must show where the resource runs. Unless later operations have settled the attempt, that is so if:
    ///
    /// - the migration has failed;
    /// - `migrate_to` is pending on a source that is gone;
    /// - `migrate_to` has succeeded, `migrate_from` has no result, and one end is gone, the target has no history, or the
    ///   source has reported the resource absent or failed.
    private boolean isUncertain(RecordedMigration attempt) {
        HistoryEntry entry = attempt.entry();
        if (isUntraceable(attempt) || hasRunAgainSince(attempt)) return false;
        if (entry.hasFailed()) return true;
        if (!attempt.isDeparture() || !attempt.namesBothNodes()) return false;
        String source = attempt.source();
        String target = attempt.target();
        boolean oneEndIsGone =
                reachabilityOf(source) != NodeReachability.REACHABLE
                        || reachabilityOf(target) != NodeReachability.REACHABLE;
        if (entry.isPending()) return reachabilityOf(source) != NodeReachability.REACHABLE;
        boolean arrivalIsUnknown =
                status.arrivalOf(attempt)
                        .filter(arrival -> arrival.exitCode() != ExitCode.NONE_YET)
                        .isEmpty();
        // A target without any history has lost it since, for example together with its controller.
        return arrivalIsUnknown
                && (oneEndIsGone
                        || status.isUnknownOn(target, subject.name())
                        || answer(attempt, source) == ProbeAnswer.ABSENT
                        || answer(attempt, source) == ProbeAnswer.FAILED);
    }

    /// Whether the entry doesn't say which nodes to probe, and the node that recorded it is down.
    private boolean isUntraceable(RecordedMigration attempt) {
        return !attempt.namesBothNodes() && reachabilityOf(attempt.host()) == NodeReachability.DOWN;
    }

    /// Whether the attempt no longer matters: the resource has since been started, migrated again, or found on a third
    /// host.
    private boolean hasRunAgainSince(RecordedMigration attempt) {
        return runsElsewhere(attempt)
                || status.nodes().stream()
                        .filter(node -> subject.isAffectedBy(attempt, node))
                        .anyMatch(node -> nodeReport(attempt, node).isSettled());
    }

    /// Whether the resource has since been found running on a third host, and is on neither end of the migration. The source must
    /// be down or have reported it absent. The target must be down, or have no history of the resource and so be probed anyway.
    /// After a successful `migrate_to` it is enough that the target has reported the resource absent.
    private boolean runsElsewhere(RecordedMigration attempt) {
        if (!subject.isSingle() || !attempt.namesBothNodes()) return false;
        String target = attempt.target();
        boolean mayBeThere =
                switch (reachabilityOf(target)) {
                    case DOWN -> false;
                    case REACHABLE -> !status.isUnknownOn(target, subject.name());
                    case LOST -> true;
                };
        boolean isOnNeitherEnd =
                (!mayBeThere && answer(attempt, attempt.source()) == ProbeAnswer.ABSENT)
                        || (isSuccessfulDeparture(attempt)
                                && answer(attempt, target) == ProbeAnswer.ABSENT);
        return isOnNeitherEnd
                && status.nodes().stream()
                        .filter(node -> !attempt.involves(node))
                        .anyMatch(node -> answer(attempt, node) == ProbeAnswer.RUNS);
    }

    private NodeReachability reachabilityOf(String name) {
        return inventoryBuilder.node(name).map(reachability).orElse(NodeReachability.DOWN);
    }

    /// Returns the node's answer, given its reachability. Nothing runs on a node that is down. On a lost node the resource
    /// may run, unless the node has reported it absent.
    private ProbeAnswer answer(RecordedMigration attempt, String host) {
        NodeReachability state = reachabilityOf(host);
        if (state == NodeReachability.DOWN) return ProbeAnswer.ABSENT;
        // The history of a removed resource is deleted after its stop. A probe would write a new
        // history, which would be deleted again.
        if (subject.removed() && status.entries(host, subject.name()).isEmpty())
            return ProbeAnswer.ABSENT;
        ProbeAnswer reported = nodeReport(attempt, host).answer();
        return state == NodeReachability.LOST && reported != ProbeAnswer.ABSENT
                ? ProbeAnswer.LOST
                : reported;
    }

    /// Concludes where the resource runs: by [EvidenceRules] if the answers mislead, otherwise by [LocationDecision].
    private Optional<MigrationConclusion> decide(RecordedMigration attempt, Primitive resource) {
        var rules = evidenceRules(attempt, resource);
        var misleading = rules.flatMap(EvidenceRules::conclusion);
        if (misleading.isPresent()) return misleading;
        var source = inventoryBuilder.node(attempt.source());
        var others = new LinkedHashMap<Node, ProbeAnswer>();
        for (Node node : nodesBesideSource(attempt))
            others.put(node, answer(attempt, node.name().value()));
        ProbeAnswer atSource = answer(attempt, attempt.source());
        var nodesToProbe = new ArrayList<Node>();
        if (atSource == ProbeAnswer.OPEN) source.ifPresent(nodesToProbe::add);
        others.forEach((node, answer) -> {
            if (answer == ProbeAnswer.OPEN) nodesToProbe.add(node);
        });
        var decision = new LocationDecision(source, atSource, others);
        // While probes are due, the places are provisional. Afterwards the table in the class
        // comment applies, unless each end has a clone instance of its own.
        Map<Node, Place> places;
        if (!nodesToProbe.isEmpty()) places = decision.untilAnswered();
        else if (subject.isSameOnBothEnds(attempt))
            places = decision.ofSingleResource(arrival(attempt));
        else places = decision.ofInstances();
        if (places.isEmpty() && nodesToProbe.isEmpty()) return Optional.empty();
        if (nodesToProbe.isEmpty() && needsStopOnSource(attempt, resource))
            source.ifPresent(node -> places.replace(node, Place.NOT_HERE, Place.LEFTOVER));
        return Optional.of(
                new MigrationConclusion(
                        places,
                        nodesToProbe.isEmpty() ? Gap.NONE : Gap.ANSWER,
                        nodesToProbe,
                        /* attempt= */ Optional.empty(),
                        unconfirmedTarget(attempt, places),
                        /* suspectCopy= */ rules.flatMap(EvidenceRules::suspectCopy)
                                .filter(_ -> atSource == ProbeAnswer.OPEN),
                        /* isDamaged= */ false));
    }

    /// Whether the source has sent the resource away, but has yet to record a stop. The watchdog daemon SBD judges its host
    /// with Pacemaker's library, which sees the resource there until that stop. SBD would then reset the source when it
    /// shuts down.
    private boolean needsStopOnSource(RecordedMigration attempt, Primitive resource) {
        return subject.isSingle()
                && !subject.removed()
                && !resource.options().unmanaged()
                && reachabilityOf(attempt.source()) == NodeReachability.REACHABLE
                && nodeReport(attempt, attempt.source()).lacksStop();
    }

    /// Returns the exceptions to the table in the class comment. They apply only to a single resource whose migration has
    /// two known, different nodes.
    private Optional<EvidenceRules> evidenceRules(RecordedMigration attempt, Primitive resource) {
        if (!subject.isSingle() || !attempt.namesBothNodes()) return Optional.empty();
        var ends =
                Stream.of(attempt.source(), attempt.target())
                        .flatMap(name -> inventoryBuilder.node(name).stream())
                        .distinct()
                        .map(node ->
                                new EvidenceRules.End(
                                        node,
                                        reachability.apply(node),
                                        nodeReport(attempt, node),
                                        reports.wasLast(resource, node, DomainState.RUNNING)))
                        .toList();
        if (ends.size() < 2) return Optional.empty();
        var all = status.nodes().stream().map(it -> nodeReport(attempt, it)).toList();
        return Optional.of(
                new EvidenceRules(
                        inventoryBuilder, resource, attempt, ends.getFirst(), ends.getLast(), all));
    }

    /// Returns the target if the resource counts as running there although no arrival was recorded.
    private Optional<Node> unconfirmedTarget(RecordedMigration attempt, Map<Node, Place> places) {
        if (!subject.isSingle() || !attempt.namesBothNodes()) return Optional.empty();
        return inventoryBuilder
                .node(attempt.target())
                .filter(target -> places.get(target) == Place.HERE)
                .filter(target -> nodeReport(attempt, target).isUnconfirmedArrival());
    }

    private NodeReport nodeReport(RecordedMigration attempt, Node node) {
        return nodeReport(attempt, node.name().value());
    }

    /// Returns what the agents have reported: an arrival on the target, that the resource did not leave the source, or
    /// neither.
    private ArrivalEvidence arrival(RecordedMigration attempt) {
        if (nodeReport(attempt, attempt.target()).hasArrived()) return ArrivalEvidence.CERTAIN;
        return attempt.isDenied() ? ArrivalEvidence.DENIED : ArrivalEvidence.UNKNOWN;
    }

    /// Returns where the resource may be apart from the source: the target, or any other node if the target is unknown.
    private List<Node> nodesBesideSource(RecordedMigration attempt) {
        if (attempt.namesBothNodes())
            return inventoryBuilder.node(attempt.target()).stream().toList();
        if (!subject.isSingle()) return List.of();
        return inventoryBuilder.nodes().stream()
                .filter(node -> !node.name().isSame(attempt.host()))
                .filter(node -> reachability.apply(node) != NodeReachability.DOWN)
                .toList();
    }
}
