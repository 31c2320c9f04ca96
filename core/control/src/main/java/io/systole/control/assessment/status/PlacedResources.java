package io.systole.control.assessment.status;

import io.systole.cib.config.Configuration;
import io.systole.cib.config.NameValue;
import io.systole.cib.config.ResourceDefinition;
import io.systole.cib.config.ResourceDefinition.GroupDefinition;
import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.cib.config.ResourceTree;
import io.systole.cib.document.Element;
import io.systole.cib.secret.Secrets;
import io.systole.cib.status.ClusterShutdown;
import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.OperationHistories;
import io.systole.control.assessment.status.PlacedResource.Kind;
import io.systole.control.assessment.status.PlacedResource.Migration;
import io.systole.control.assessment.status.PlacedResource.State;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.PlacementPin;
import io.systole.control.cluster.edit.RequestedStops;
import io.systole.control.cluster.report.MigrationProgress;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.CheckSettings;
import io.systole.model.NameList;
import io.systole.model.NaturalOrder;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.facts.hostfact.StrayGuest;
import io.systole.scheduler.facts.migrationhistory.BlockedMigration;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.service.ServiceHealth;
import io.systole.scheduler.facts.storage.StorageOutage;
import io.systole.scheduler.placement.observe.Observation;
import io.systole.scheduler.placement.observe.PrimitiveState;
import io.systole.scheduler.placement.observe.PrimitiveState.FailedMigration;
import io.systole.scheduler.placement.observe.UnconfirmedFailureState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Builds the [PlacedResource] of each primitive.
final class PlacedResources {
    private final Element document;
    private final Map<String, List<PlacementPin>> pins;
    private final Instant now;
    private final List<NodeName> lost;
    private final Map<String, MigrationProgress> progress;
    private final Set<String> vms;
    private final Configuration configuration;
    private final Map<String, List<PrimitiveState>> observed = new HashMap<>();
    private final Map<String, UnconfirmedFailureState.Open> unconfirmedFailures = new HashMap<>();
    private final Map<String, FailedCheck> failedChecks = new HashMap<>();

    /// By resource, the boot that its start waits for, as a phrase.
    private final Map<String, String> startWaits = new HashMap<>();

    private final Map<String, String> sharedHosts = new HashMap<>();
    private final List<StorageOutage> outages;
    private final boolean isShutDown;

    private final ClusterView view;
    private final CommandAdvice advice;

    /// The host that each resource has left for a drain.
    private final Map<String, NodeName> homes = new HashMap<>();

    private final PastOperations past;
    private final RequestedStops stops;
    private final List<StrayGuest> strays;
    private final List<PlacedResource> found = new ArrayList<>();

    PlacedResources(ClusterView view, Map<String, MigrationProgress> progress) {
        Snapshot snapshot = view.snapshot();
        Observation observation = snapshot.observe();
        this.view = view;
        this.advice = new CommandAdvice(view::snapshot);
        this.document = snapshot.document();
        this.now = snapshot.now();
        this.pins = PlacementPin.all(document, now);
        var cib = snapshot.cib();
        this.progress = progress;
        this.lost =
                snapshot.hosts().stream()
                        .filter(it -> view.host(it) instanceof HostState.Lost)
                        .toList();
        this.outages = observation.storageOutages();
        this.isShutDown = ClusterShutdown.isInForce(document);
        if (!view.isSettled()) findStartWaits(observation);
        this.vms = new HashSet<>(observation.configured().vms());
        this.configuration = cib.configuration();
        this.stops = new RequestedStops(cib);
        this.strays = observation.strays();
        this.past = new PastOperations(new OperationHistories(cib.status()));
        for (UnconfirmedFailureState failure : observation.unconfirmedFailures())
            if (failure instanceof UnconfirmedFailureState.Open open)
                unconfirmedFailures.put(open.resource(), open);
        observation.failedChecks().forEach(it -> failedChecks.put(it.resource(), it));
        for (PrimitiveState state : observation.primitives())
            observed.computeIfAbsent(state.id(), _ -> new ArrayList<>()).add(state);
        for (NodeName host : snapshot.hosts())
            Drain.ran(document, host).forEach(resource -> homes.put(resource, host));
        SharedHost.find(
                        cib,
                        vm ->
                                observed.getOrDefault(vm, List.of()).stream()
                                        .filter(it -> vms.contains(vm) && it.nodes().size() == 1)
                                        .map(it -> it.nodes().getFirst())
                                        .findFirst())
                .forEach(it -> sharedHosts.putIfAbsent(it.vm(), it.describe()));
    }

    /// This needs a run of the scheduler, so it is done only if a start may wait.
    private void findStartWaits(Observation observation) {
        if (!observation.limitsStarts()
                && observation.primitives().stream().allMatch(it -> it.serviceWait().isEmpty()))
            return;
        Schedule plan = view.snapshot().schedule();
        plan.bootWaits().forEach((resource, wait) -> startWaits.put(resource, wait.describe()));
        plan.serviceWaits().forEach((resource, wait) -> startWaits.put(resource, wait.describe()));
    }

    private Optional<String> outageNote(String resource) {
        return outages.stream()
                .filter(it -> it.storage().equals(resource) || it.users().contains(resource))
                .findFirst()
                .map(it ->
                        "%s does not answer on %s"
                                .formatted(it.storage(), NameList.and(it.silent())));
    }

    /// Builds the resources in the order of the configuration. Call it only once for each instance.
    List<PlacedResource> all() {
        ResourceTree tree = view.snapshot().cib().resources();
        for (ResourceDefinition top : configuration.resources())
            for (PrimitiveDefinition primitive : tree.primitives(top.id()))
                if (tree.isCloned(top.id())) addInstances(primitive, top.id());
                else
                    addSingle(
                            primitive,
                            Optional.of(top.id()).filter(_ -> top instanceof GroupDefinition));
        return List.copyOf(found);
    }

    /// Adds the entry of a primitive that is not cloned.
    private void addSingle(PrimitiveDefinition primitive, Optional<String> group) {
        String id = primitive.id();
        List<PrimitiveState> states = observed.get(id);
        if (states == null) return;
        PrimitiveState status = states.getFirst();
        Kind kind =
                primitive.agent().isFenceDevice()
                        ? Kind.FENCE_DEVICE
                        : vms.contains(id) ? Kind.VM : Kind.SERVICE;
        List<NodeName> hosts = shownHosts(id, status);
        // With `on-fail=block` a failed migration blocks the resource. Its host is then the source
        // or the target, whichever probably runs it.
        Optional<NodeName> host =
                status.blockedMigration()
                        .map(BlockedMigration::likely)
                        .or(() -> hosts.stream().findFirst());
        State stateWithoutCheck = state(status, hosts);
        var failedCheck =
                Optional.ofNullable(failedChecks.get(id))
                        .filter(_ ->
                                stateWithoutCheck == State.RUNNING
                                        || stateWithoutCheck == State.FAILED);
        State state =
                stateWithoutCheck == State.RUNNING && failedCheck.isPresent()
                        ? State.UNHEALTHY
                        : stateWithoutCheck;
        Optional<Migration> migration =
                state == State.MIGRATING ? migration(status) : Optional.empty();
        Optional<NodeName> home =
                Optional.ofNullable(homes.get(group.orElse(id))).filter(it -> !hosts.contains(it));
        // The resource that is stopped on request, and so keeps this one from starting.
        Optional<String> awaited = state == State.DOWN ? stops.awaitedBy(id) : Optional.empty();
        // A kept change of parameters is shown until the next start.
        // Adding a service check changes a parameter, too, but needs no restart.
        boolean isChanged =
                status.keptAfterChange()
                        && host.filter(it -> CheckSettings.isOnlyChange(view.snapshot(), id, it))
                                .isEmpty();
        Optional<String> note =
                failedCheck
                        .map(FailedCheck::because)
                        .or(() -> note(status, state))
                        .or(() -> outageNote(id))
                        .or(() ->
                                awaited.map("waits for %s, which is stopped on request"::formatted))
                        .or(() -> skippedMoveNote(id).filter(_ -> state == State.RUNNING))
                        .or(() -> Optional.ofNullable(sharedHosts.get(id)))
                        .or(() -> changeNote(states).filter(_ -> isChanged));
        found.add(
                new PlacedResource(
                        id,
                        kind,
                        state,
                        host,
                        hosts,
                        home,
                        Memory.of(primitive, view.snapshot().observe().memory()),
                        /* since= */ host.flatMap(it -> past.arrival(id, it)),
                        group,
                        migration,
                        pins.getOrDefault(group.orElse(id), List.of()),
                        note,
                        isChanged,
                        twiceOn(id),
                        awaited,
                        status.managed(),
                        meta(primitive, ServiceHealth.CHECK)
                                .map(it -> Secrets.withMaskedParts(it, Secrets.MASK))));
    }

    /// Returns the hosts on which a resource is shown. One that is not active yet is shown on the host of its pending
    /// operation, unless that is a monitor. A host on which it is being stopped is left out if there is another: after a
    /// live migration, a stop only cleans up on the source.
    private List<NodeName> shownHosts(String id, PrimitiveState status) {
        if (!status.nodes().isEmpty()) return past.withoutStopping(id, status.nodes());
        var pending =
                status.pending()
                        .filter(it -> !it.task().equals(Task.MONITOR))
                        .filter(it -> lost.contains(it.node()) || !isOff(it.node()));
        return past.withoutStopping(
                id, pending.map(PrimitiveState.Pending::node).stream().toList());
    }

    /// Returns the operation that is running. A host that was lost during its shutdown is not fenced, and keeps the record of
    /// its last operation.
    private Optional<PrimitiveState.Pending> pending(PrimitiveState status) {
        return status.pending().filter(it -> !isOff(it.node()));
    }

    private boolean isOff(NodeName host) {
        return CibValues.clusterNodes(document).containsKey(host)
                && !CibValues.isMember(document, host);
    }

    /// Returns the hosts of a VM that runs more than once; empty for any other.
    private List<NodeName> twiceOn(String vm) {
        return strays.stream()
                .filter(it -> it.resource().equals(vm) && it.runsTwice())
                .flatMap(it -> Stream.concat(it.hosts().stream(), it.recorded().stream()))
                .toList();
    }

    private static Optional<String> meta(PrimitiveDefinition primitive, String name) {
        return primitive.metaAttributes().stream()
                .flatMap(block -> block.pairs().stream())
                .filter(pair -> pair.name().equals(name))
                .map(NameValue::value)
                .findFirst();
    }

    private Optional<Migration> migration(PrimitiveState status) {
        MigrationState state = status.migration();
        return state.began()
                .flatMap(began -> Migration.of(state.route(), began, status.migrationLimit()))
                .map(it -> Optional.ofNullable(progress.get(status.id())).map(it::with).orElse(it));
    }

    /// Returns a note if the scheduler skips a move of the resource, because it would interrupt a service for a mere
    /// preference.
    private Optional<String> skippedMoveNote(String id) {
        return view.skippedMoves().stream()
                .filter(it -> it.resource().equals(id))
                .findFirst()
                .map(it ->
                        "prefers %s, but the move would restart %s. %s"
                                .formatted(
                                        it.target(),
                                        it.spared().equals(id) ? "it" : it.spared(),
                                        advice.toMove(
                                                it.movable(),
                                                it.target(),
                                                it.isLive(),
                                                it.spared())));
    }

    /// Returns the state to display, regardless of the service check.
    private State state(PrimitiveState status, List<NodeName> hosts) {
        if (!hosts.isEmpty() && lost.containsAll(hosts)) return State.UNKNOWN;
        // The resource has migrated, but the agent on the target can't look for it.
        if (status.migration() instanceof MigrationState.Unseen) return State.UNKNOWN;
        // A hypervisor reports the guest as running, whatever the histories say.
        if (status.migration() instanceof MigrationState.Stray) return State.RUNNING;
        if (status.failed()) return State.FAILED;
        // Without a pending operation, the default branch applies.
        return switch (pending(status).map(PrimitiveState.Pending::task).orElse(Task.MONITOR)) {
            case Task.MIGRATE_TO, Task.MIGRATE_FROM -> State.MIGRATING;
            case Task.START -> State.STARTING;
            // A stop elsewhere only cleans up after a migration.
            case Task.STOP -> past.isStopping(status.id(), hosts) ? State.STOPPING : State.RUNNING;
            default -> {
                if (status.migration().isInDoubt()) yield State.MIGRATING;
                if (status.serviceWait().isPresent()) yield State.STARTING;
                // `missedAfterChange`: the host can't find the resource with its changed
                // parameters, but it may still run with the old ones.
                if (!hosts.isEmpty())
                    yield status.missedAfterChange() ? State.UNKNOWN : State.RUNNING;
                // During a shutdown, the scheduler counts a failed stop as done.
                if (isShutDown
                        && status.failures().stream().anyMatch(it -> it.task().equals(Task.STOP)))
                    yield State.FAILED;
                if (status.disabled() || (isShutDown && (status.probed() || view.isSettled())))
                    yield State.DISABLED;
                // A resource counts as down only once the hosts have been probed for it.
                yield status.probed() || view.isSettled() ? State.DOWN : State.UNKNOWN;
            }
        };
    }

    /// Returns the most important detail of the resource's state, if there is any.
    private Optional<String> note(PrimitiveState status, State state) {
        if (status.migration() instanceof MigrationState.Stray it) return Optional.of(it.brief());
        if (status.blockedMigration().isPresent())
            return status.blockedMigration().map(BlockedMigration::because);
        // `doubt` describes to an operator why it is unclear where or whether the VM runs.
        if (status.doubt().isPresent() && !lost.containsAll(status.nodes()))
            return status.doubt().map(it -> it.because() + ". " + it.advice());
        if (state == State.UNKNOWN
                && status.missedAfterChange()
                && !lost.containsAll(status.nodes()))
            return Optional.of("not found with its changed parameters, and not restarted yet");
        if (state == State.UNKNOWN)
            return Optional.of(
                    status.nodes().isEmpty() ? "the hosts are being probed" : "its host is lost");
        if (status.migration() instanceof MigrationState.AwaitingReports it)
            return Optional.of(it.describe());
        if (status.migration().isInDoubt() && pending(status).isEmpty())
            return Optional.of("the hosts are being probed for it");
        if (unconfirmedFailures.containsKey(status.id()))
            return Optional.of(unconfirmedFailures.get(status.id()).describe());
        if (status.serviceWait().isPresent())
            return status.serviceWait()
                    .map(it ->
                            "waits for its service, until %s at the latest".formatted(it.until()));
        if (state == State.DOWN && startWaits.containsKey(status.id()))
            return Optional.of("waits for " + startWaits.get(status.id()));
        if (!status.managed()) return Optional.of("unmanaged: the cluster may not act on it");
        return state == State.RUNNING ? failedMigrationsNote(status) : Optional.empty();
    }

    /// Mentions failed migrations only while they matter: the resource has to leave its host, or a backoff has not ended.
    /// The next attempt is named only if a drain has nothing else to wait for.
    private Optional<String> failedMigrationsNote(PrimitiveState status) {
        boolean isOnDrainedHost =
                status.nodes().stream().anyMatch(host -> Drain.isOn(document, host));
        var failures = status.failedMigrations();
        if (failures.stream().noneMatch(it -> isOnDrainedHost || it.nextTry().isAfter(now)))
            return Optional.empty();
        Optional<Instant> next =
                failures.stream()
                        .map(PrimitiveState.FailedMigration::nextTry)
                        .filter(it -> isOnDrainedHost && view.isSettled() && it.isAfter(now))
                        .min(Comparator.naturalOrder());
        return Optional.of(
                FailedMigration.describe(failures)
                        + next.map(it -> "; next attempt at " + it).orElse(""));
    }

    private static Optional<String> changeNote(List<PrimitiveState> states) {
        return states.stream().anyMatch(PrimitiveState::keptAfterChange)
                ? Optional.of("not started since its parameters were changed")
                : Optional.empty();
    }

    /// Adds one entry for all instances of a cloned primitive.
    private void addInstances(PrimitiveDefinition primitive, String clone) {
        List<PrimitiveState> copies = observed.getOrDefault(primitive.id(), List.of());
        // The clone has the best state of any instance. `State` lists the best first.
        State state =
                copies.stream()
                        .map(copy -> state(copy, copy.nodes()))
                        .min(Comparator.naturalOrder())
                        .orElse(State.DOWN);
        // Like any other resource, a clone that is unknown because of lost hosts is shown on them.
        List<NodeName> hosts =
                copies.stream()
                        .filter(copy -> state == State.UNKNOWN || !copy.failed())
                        .flatMap(copy -> copy.nodes().stream())
                        .filter(host -> state == State.UNKNOWN || !lost.contains(host))
                        .distinct()
                        .sorted(Comparator.comparing(NodeName::value, NaturalOrder.INSTANCE))
                        .toList();
        found.add(
                new PlacedResource(
                        primitive.id(),
                        Kind.CLONE,
                        state,
                        /* host= */ Optional.empty(),
                        hosts,
                        /* home= */ Optional.empty(),
                        Memory.in(primitive.utilization()),
                        /* since= */ Optional.empty(),
                        /* group= */ Optional.of(clone),
                        /* migration= */ Optional.empty(),
                        pins.getOrDefault(clone, List.of()),
                        Optional.ofNullable(unconfirmedFailures.get(primitive.id()))
                                .map(UnconfirmedFailureState.Open::describe)
                                .or(() -> outageNote(primitive.id()))
                                .or(() -> changeNote(copies)),
                        /* changedSinceStart= */ changeNote(copies).isPresent(),
                        /* twiceOn= */ List.of(),
                        /* waitsFor= */ Optional.empty(),
                        copies.stream().allMatch(PrimitiveState::managed),
                        /* check= */ Optional.empty()));
    }
}
