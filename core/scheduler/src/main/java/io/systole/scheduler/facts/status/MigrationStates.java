package io.systole.scheduler.facts.status;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.MemoryReport;
import io.systole.cib.status.OperationHistories;
import io.systole.model.Behavior;
import io.systole.model.Role;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.migrationhistory.ChangeMonitor;
import io.systole.scheduler.facts.migrationhistory.HiddenOperation;
import io.systole.scheduler.facts.migrationhistory.MigrationAttempt;
import io.systole.scheduler.facts.migrationhistory.MigrationConclusion;
import io.systole.scheduler.facts.migrationhistory.MigrationConclusion.Place;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.migrationhistory.MigrationStatus;
import io.systole.scheduler.facts.migrationhistory.NodeReachability;
import io.systole.scheduler.facts.transfer.AvoidedTarget;
import io.systole.scheduler.facts.transfer.MigrationBackoff;
import io.systole.scheduler.facts.transfer.MigrationOptions;
import io.systole.scheduler.facts.transfer.ShutdownDeadline;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/// Derives the [MigrationState] and the leftovers of each resource, after all histories have been read. No other class makes a
/// state. The first row that applies decides:
///
/// | finding | state |
/// |---|---|
/// | a hypervisor runs the VM, and neither the histories nor the rows below explain that ([StrayGuests]) | `Stray` |
/// | evidence about a failed migration is still missing | `Uncertain`, `AwaitingReports`, `AwaitingArrival`, `StillCopying` or `Unseen` |
/// | a DC election may have erased a pending `migrate_to` | `PossiblyCopying` |
/// | `migrate_to` has succeeded, and `migrate_from` has no result | `AwaitingArrival` |
/// | the resource is not active on exactly one node | `None` |
/// | `migrate_to` is pending | `Copying` |
/// | a stop is due on another node | `Arrived` |
/// | `migration-attempts` have failed | `GivenUp` |
/// | `migrate_from` is pending | `ArrivingUnprobed` |
///
/// [ProbedMigrations] supplies the evidence, as a *conclusion* about where the resource runs and what is still unknown.
/// [MigrationState] has the state diagram.
final class MigrationStates {
    static final MigrationStatus NO_MIGRATION =
            new MigrationStatus(
                    new MigrationState.None(),
                    /* leftovers= */ List.of(),
                    /* decidesNode= */ false,
                    /* failedTargets= */ List.of(),
                    /* uncheckedOn= */ Optional.empty());

    private final SituationBuilder builder;
    private final OperationHistories histories;
    private final ProbedMigrations evidence;
    private final MigrationBackoff backoff;
    private final StrayGuests strays;

    MigrationStates(SituationBuilder builder, ProbedMigrations evidence) {
        this.builder = builder;
        this.histories = builder.histories;
        this.evidence = evidence;
        this.strays = new StrayGuests(builder);
        this.backoff = new MigrationBackoff(histories, builder.inventoryBuilder);
    }

    /// Whether a migration of the resource had an uncertain result, and nodes will be probed for it.
    boolean isBeingSearched(Primitive resource) {
        return evidence.outcome(resource)
                .map(MigrationStates::stateOf)
                .filter(this::isStillInDoubt)
                .isPresent();
    }

    /// Returns the status for a resource inside a VM that is in doubt.
    static MigrationStatus waitingOn(Node node, MigrationStatus own) {
        var state = new MigrationState.Uncertain(node, /* toProbe= */ List.of());
        return new MigrationStatus(
                state,
                own.leftovers(),
                /* decidesNode= */ true,
                own.failedTargets(),
                own.uncheckedOn());
    }

    /// Derives the resource's status. Also corrects the resource's [ActivityBuilder], such as where it counts as active.
    MigrationStatus of(Primitive resource) {
        MigrationStatus known = fromHistories(resource);
        var stray = strays.find(resource, known).orElse(null);
        if (stray == null) return known;
        var toProbe = new LinkedHashSet<>(known.state().toProbe());
        toProbe.addAll(stray.toProbe());
        var state = new MigrationState.Stray(stray.host(), stray.reports(), List.copyOf(toProbe));
        return status(builder.of(resource), state, /* decidesNode= */ true, known.failedTargets());
    }

    /// Derives the status without regard to stray guests. Under the policy `pacemaker` only the recorded state counts.
    private MigrationStatus fromHistories(Primitive resource) {
        var activity = builder.of(resource);
        if (!builder.follows(Behavior.PROBE_AFTER_FAILED_MIGRATION))
            return status(
                    activity,
                    recorded(resource, /* failures= */ 0),
                    /* decidesNode= */ false,
                    /* failedTargets= */ List.of());
        Optional<MigrationState> inDoubt = applyEvidence(resource);
        List<AvoidedTarget> failedTargets =
                resource.isMigratable() && !activity.active.isEmpty()
                        ? backoff.of(resource, activity.name())
                        : List.of();
        // The resource has reached its own host since, so the failures on the way there are past.
        if (inDoubt.isEmpty() && activity.active.size() == 1)
            failedTargets =
                    failedTargets.stream()
                            .filter(it -> !activity.active.contains(it.target()))
                            .toList();
        var maybeCopying = possiblyCopying(resource).filter(_ -> inDoubt.isEmpty());
        if (maybeCopying.isPresent()) {
            // The target of the hidden migration is unknown. So no leftover is stopped, because
            // that stop might hit the arriving guest.
            activity.leftovers.clear();
            return status(activity, maybeCopying.get(), /* decidesNode= */ true, failedTargets);
        }
        int failures = failuresInBackoff(failedTargets, activity.active);
        boolean isManagedAndActive = activity.managed && !activity.active.isEmpty();
        // A resource that has to stop is stopped wherever it may run. That does not work if the
        // target's agent can't see the guest, because its stop would leave the guest running.
        boolean mustStop =
                (activity.requestedRole == Role.STOPPED || resource.isRemoved())
                        && !(inDoubt.orElse(null) instanceof MigrationState.Unseen);
        if (isManagedAndActive && mustStop)
            inDoubt.ifPresent(it -> stopOnPossibleNodes(activity, it));
        if (!isManagedAndActive || mustStop)
            return status(
                    activity,
                    recorded(resource, failures),
                    /* decidesNode= */ false,
                    failedTargets);

        MigrationState state = inDoubt.or(() -> afterLoss(resource)).orElse(null);
        // The evidence does not say whether a `migrate_from` is pending, so that is added here.
        if (state instanceof MigrationState.Uncertain it)
            state =
                    new MigrationState.Uncertain(
                            it.likely(), it.toProbe(), arriving(activity.name()));
        if (state == null) state = recorded(resource, failures);
        if (state.isInDoubt() || activity.failed)
            return status(activity, state, /* decidesNode= */ state.isInDoubt(), failedTargets);
        if (givesWayToShutdown(activity, state, failedTargets)) {
            activity.migratable = false;
            return status(
                    activity, state, /* decidesNode= */ false, /* failedTargets= */ List.of());
        }
        // A migration binds the resource to a node only if that node is online and will not be
        // fenced.
        boolean decidesNode =
                state.node().map(builder::of).filter(it -> it.isClean() && !it.pending).isPresent();
        return status(activity, state, decidesNode, failedTargets);
    }

    /// The failures to a node on which the resource has been started since don't count.
    private static int failuresInBackoff(List<AvoidedTarget> failedTargets, List<Node> active) {
        int failures = 0;
        for (AvoidedTarget target : failedTargets)
            if (!target.isOver() && !active.contains(target.target()))
                failures += target.failures();
        return failures;
    }

    /// @param decidesNode whether the resource must be on the state's node for now, whatever its scores are
    private static MigrationStatus status(
            ActivityBuilder activity,
            MigrationState state,
            boolean decidesNode,
            List<AvoidedTarget> failedTargets) {
        return new MigrationStatus(
                state, activity.leftovers, decidesNode, failedTargets, activity.uncheckedOn);
    }

    // ---- After a failed migration.

    /// Updates the resource's leftovers and active nodes with the conclusions that need the histories of all nodes.
    ///
    /// @return the state, if the resource remains in doubt
    private Optional<MigrationState> applyEvidence(Primitive resource) {
        var activity = builder.of(resource);
        // A node with a failed probe or a third copy needs a stop, but not while a migration is
        // half done: `migrate_to` has succeeded and `migrate_from` has no result.
        if (activity.halfDone.isEmpty())
            evidence.failedProbes(resource).forEach(activity.leftovers::addFirst);
        else activity.leftovers.retainAll(activity.active);
        // On a host that is down there is nothing left to stop.
        activity.leftovers.removeIf(node -> evidence.reachability(node) == NodeReachability.DOWN);

        var outcome = evidence.outcome(resource);
        outcome.ifPresent(it -> adopt(activity, it));
        // The doubt ends if a stop of the target's suspect domain takes the place of the probes.
        var unresolved =
                outcome.filter(it -> isStillInDoubt(stateOf(it)) && suspectCopy(it).isEmpty());
        if (resource.isUnique())
            unresolved
                    .flatMap(MigrationConclusion::likelyNode)
                    .ifPresent(node -> assumeActive(resource, node));
        if (resource.options().unmanaged()) {
            // The cluster won't finish the migration of an unmanaged resource, so probes must show
            // how far it has come. A node is probed if it is not in `knownOn`.
            unresolved.ifPresent(it -> it.toProbe().forEach(activity.knownOn::remove));
            activity.halfDone.ifPresent(
                    it -> List.of(it.source(), it.target()).forEach(activity.knownOn::remove));
        }
        return unresolved.map(MigrationStates::stateOf);
    }

    /// Returns the state for the kind of evidence that the conclusion still lacks, its *gap*.
    private static MigrationState stateOf(MigrationConclusion conclusion) {
        List<Node> toProbe = conclusion.toProbe();
        Optional<MigrationAttempt> attempt = conclusion.attempt();
        return switch (conclusion.gap()) {
            case NONE -> NO_MIGRATION.state();
            case ANSWER ->
                    new MigrationState.Uncertain(
                            conclusion.likelyNode().orElseGet(toProbe::getFirst), toProbe);
            case REPORT ->
                    new MigrationState.AwaitingReports(
                            conclusion.likelyNode().orElseThrow(),
                            conclusion.possibleNodes(),
                            toProbe);
            case ARRIVAL -> awaitingArrival(attempt.orElseThrow());
            case END_OF_COPY ->
                    new MigrationState.StillCopying(
                            attempt.orElseThrow().source(),
                            attempt.orElseThrow().target(),
                            toProbe);
            case SIGHT_OF_TARGET ->
                    new MigrationState.Unseen(
                            attempt.orElseThrow().source(),
                            attempt.orElseThrow().target(),
                            toProbe);
        };
    }

    private static MigrationState awaitingArrival(MigrationAttempt attempt) {
        return new MigrationState.AwaitingArrival(
                attempt.source(), attempt.target(), attempt.since());
    }

    /// Whether the doubt still counts: at least one node on which the resource may run is online and will not be fenced.
    private boolean isStillInDoubt(MigrationState state) {
        return state instanceof MigrationState.Unseen unseen
                ? isClean(unseen.target())
                : state.possibleNodes().stream().anyMatch(this::isClean);
    }

    /// Copies the conclusion about an uncertain migration into the state of its resource.
    private void adopt(ActivityBuilder activity, MigrationConclusion conclusion) {
        if (conclusion.unconfirmed().isPresent()) activity.uncheckedOn = conclusion.unconfirmed();
        if (conclusion.gap() == MigrationConclusion.Gap.ARRIVAL)
            activity.halfDone = conclusion.attempt();
        if (conclusion.isDamaged()) activity.failToStop();
        suspectCopy(conclusion).ifPresent(activity.leftovers::addFirst);
    }

    /// Returns the target if its possibly incomplete domain must be stopped. That is so if the resource does not count as
    /// running there, and its likely node, the source, is not clean and so can't be probed.
    private Optional<Node> suspectCopy(MigrationConclusion conclusion) {
        return conclusion
                .suspectCopy()
                .filter(target -> !conclusion.at(target).equals(Optional.of(Place.HERE)))
                .filter(_ -> conclusion.likelyNode().filter(this::isClean).isEmpty());
    }

    /// Handles a half-finished migration of which one end turned out to need fencing while the histories were read. The other end
    /// is probed, unless it has already reported.
    private Optional<MigrationState> afterLoss(Primitive resource) {
        var activity = builder.of(resource);
        if (activity.halfDone.isEmpty() || activity.failed) return Optional.empty();
        MigrationAttempt attempt = activity.halfDone.get();
        boolean sourceIsLost = builder.of(attempt.source()).isLost();
        if (sourceIsLost == builder.of(attempt.target()).isLost()) return Optional.empty();
        Node lost = sourceIsLost ? attempt.source() : attempt.target();
        Node remaining = sourceIsLost ? attempt.target() : attempt.source();
        var runs = evidence.runsOn(resource, remaining, attempt);
        activity.halfDone = Optional.empty();
        // Without a report, the resource is assumed to run on the remaining end.
        activity.active.remove(runs.orElse(true) ? lost : remaining);
        return runs.isPresent()
                ? Optional.empty()
                : Optional.of(
                        new MigrationState.Uncertain(remaining, /* toProbe= */ List.of(remaining)));
    }

    /// Records the resource as running on a host that has no history of it.
    private void assumeActive(Primitive resource, Node node) {
        var activity = builder.of(resource);
        if (activity.active.contains(node)) return;
        activity.role = activity.activeRole();
        builder.recorder.add(resource, builder.of(node), /* failed= */ false);
    }

    /// Requests a stop on every node where the resource may run. The resource must stop anyway, so no node needs to be probed.
    private static void stopOnPossibleNodes(ActivityBuilder activity, MigrationState doubt) {
        for (Node node : doubt.possibleNodes())
            if (!activity.active.contains(node) && !activity.leftovers.contains(node))
                activity.leftovers.addFirst(node);
    }

    /// Whether to stop migrating the resource, because its host shuts down and its migrations keep failing. That is so when
    /// its attempts are used up, or when there is no time for another before the [ShutdownDeadline]. The resource is then
    /// stopped, and can start on any node.
    private boolean givesWayToShutdown(
            ActivityBuilder activity, MigrationState state, List<AvoidedTarget> failedTargets) {
        boolean isGivenUp = state instanceof MigrationState.GivenUp;
        boolean isNotMigrating = state.node().isEmpty() && activity.active.size() == 1;
        Node host = activity.active.getFirst();
        if (!(isGivenUp || isNotMigrating) || !builder.of(host).shuttingDown) return false;
        if (isGivenUp) return true;
        // The deadline matters only if a migration to a remaining host has failed, and none has
        // succeeded since.
        if (failedTargets.stream()
                .allMatch(it -> it.hasMigratedSince() || !builder.of(it.target()).online))
            return false;
        Instant lastRetry =
                ShutdownDeadline.of(host, builder.inventoryBuilder.options()).lastRetry();
        if (!builder.inventoryBuilder.now().isBefore(lastRetry)) return true;
        builder.inventoryBuilder.changes().at(lastRetry);
        return false;
    }

    private boolean isClean(Node node) {
        return builder.of(node).isClean();
    }

    // ---- As recorded.

    /// Returns the state that the histories show by themselves: the last six rows of the table above.
    ///
    /// @param failures the number of failed migrations to targets that are still avoided
    private MigrationState recorded(Primitive resource, int failures) {
        var activity = builder.of(resource);
        if (activity.halfDone.isPresent()) return awaitingArrival(activity.halfDone.get());
        if (activity.active.size() != 1) return NO_MIGRATION.state();
        Node host = activity.active.getFirst();
        var copying = copying(activity.name(), host);
        if (copying.isPresent()) return copying.get();
        if (!activity.leftovers.isEmpty())
            return new MigrationState.Arrived(
                    host,
                    activity.leftovers,
                    /* hasMigrated= */ involves(activity.name(), activity.leftovers)
                            || evidence.failedProbes(resource).isEmpty());
        return failures > 0 && failures >= MigrationOptions.of(resource).attempts()
                ? new MigrationState.GivenUp(host)
                : arriving(activity.name())
                        .map(MigrationState.class::cast)
                        .orElse(NO_MIGRATION.state());
    }

    /// Returns a state if a [HiddenOperation] on its host may be a `migrate_to`.
    private Optional<MigrationState> possiblyCopying(Primitive resource) {
        var activity = builder.of(resource);
        boolean canHaveBegun =
                resource.isMigratable() && resource.isUnique() && !resource.isConnection();
        if (!canHaveBegun
                || resource.isRemoved()
                || !activity.managed
                || activity.halfDone.isPresent()) return Optional.empty();
        for (Node host : activity.active)
            if (builder.of(host).isClean()
                    && HiddenOperation.mayBeDeparture(builder.entries(host, activity.name()))
                    && isWorthAProbe(resource))
                return Optional.of(
                        new MigrationState.PossiblyCopying(host, cleanNodesExcept(host)));
        return Optional.empty();
    }

    /// Whether a possible hidden operation puts the VM in doubt. A VM without a recurring monitor seems to have one after every
    /// rewrite of its history. So such a VM is in doubt only if it would be stopped on some node, if a drain may be taking it to
    /// measured memory that another VM would get, or if a [ChangeMonitor]
    /// might be queued behind its migration, and then miss it.
    private boolean isWorthAProbe(Primitive resource) {
        var activity = builder.of(resource);
        return activity.failed
                || activity.active.size() > 1
                || !activity.leftovers.isEmpty()
                || activity.active.stream()
                        .anyMatch(it ->
                                builder.of(it).standby
                                        && it.attribute(MemoryReport.ATTRIBUTE).isPresent())
                || ChangeMonitor.isWantedFor(resource)
                || resource.operations().stream()
                        .anyMatch(it -> it.interval().isRecurring() && it.isEnabled());
    }

    private List<Node> cleanNodesExcept(Node host) {
        return builder.inventoryBuilder.nodes().stream()
                .filter(it -> it != host && builder.of(it).isClean())
                .toList();
    }

    /// Returns a state if a `migrate_from` of the resource is pending.
    private Optional<MigrationState.ArrivingUnprobed> arriving(String name) {
        for (var attempt : histories.migrations(name))
            if (attempt.isDeparture()
                    && histories.arrivalOf(attempt).filter(HistoryEntry::isPending).isPresent())
                return attempt.route()
                        .map(it ->
                                new MigrationState.ArrivingUnprobed(it, attempt.entry().began()));
        return Optional.empty();
    }

    /// Returns a state if a `migrate_to` of the resource is pending on `source`.
    private Optional<MigrationState> copying(String name, Node source) {
        for (var attempt : histories.migrations(name)) {
            boolean isUnderWay =
                    attempt.isDeparture()
                            && attempt.namesBothNodes()
                            && attempt.entry().isPending()
                            && attempt.leaves(source.name().value());
            if (isUnderWay)
                return builder.inventoryBuilder
                        .node(attempt.target())
                        .map(target ->
                                new MigrationState.Copying(
                                        source, target, attempt.entry().began()));
        }
        return Optional.empty();
    }

    /// Whether a recorded migration of the resource has one of these nodes as its source or target.
    private boolean involves(String name, List<Node> nodes) {
        return histories.migrations(name).stream()
                .anyMatch(it ->
                        nodes.stream()
                                .map(node -> node.name().value())
                                .anyMatch(node -> it.leaves(node) || it.goesTo(node)));
    }
}
