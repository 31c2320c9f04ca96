package io.systole.random.simulation;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.OperationHistories;
import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.assessment.risk.Protection;
import io.systole.control.assessment.status.HostStatus;
import io.systole.control.assessment.status.PlacedResource;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.InstanceName;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.random.VerdictJudge;
import io.systole.random.promise.Exemption;
import io.systole.random.promise.Promise;
import io.systole.scheduler.placement.observe.PrimitiveState;
import io.systole.scheduler.result.explain.ResourceChange.Verb;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Holds the status against what really runs, and takes its promises at their word.
final class StatusJudge {
    private static final Duration RECOVERY = Duration.ofMinutes(20);
    private static final int MOST_TRANSITIONS = 100;

    private final SimulatedCluster cluster;
    private final Layout layout;
    private final Health health;
    private final Consumer<Duration> pass;
    private final Consumer<String> broken;

    /// @param pass lets time go by
    StatusJudge(
            SimulatedCluster cluster,
            Layout layout,
            Health health,
            Consumer<Duration> pass,
            Consumer<String> broken) {
        this.pass = pass;
        this.cluster = cluster;
        this.layout = layout;
        this.health = health;
        this.broken = broken;
    }

    void atRest() {
        for (PlacedResource resource : status().resources())
            checkAtRest(resource.id(), resource.state(), resource.hosts());
    }

    /// An audit costs dozens of plans, so a walk asks for this only now and then.
    void compareVerdicts() {
        VerdictJudge.contradictions(snapshot(), cluster).forEach(broken);
    }

    void checkAtRest(String resource, PlacedResource.State state, List<NodeName> hosts) {
        List<NodeName> really = cluster.running().hosts(resource);
        boolean isFaulty = health.faulty.contains(resource);
        boolean isTrue =
                switch (state) {
                    case RUNNING -> really.containsAll(hosts);
                    case UNHEALTHY ->
                            !cluster.services().isUp(resource)
                                    || health.everFailed.contains(resource);
                    case DOWN, DISABLED -> really.isEmpty();
                    case FAILED ->
                            really.isEmpty()
                                    || isFaulty
                                    || layout.blocksOnFailure()
                                    || really.stream()
                                            .anyMatch(it -> endsWithFailedPromotion(resource, it))
                                    || (health.alarms.containsKey(resource) && !hasQuorum());
                    case MIGRATING, STARTING, STOPPING -> false;
                    case UNKNOWN ->
                            isFaulty
                                    || health.everFailed.contains(resource)
                                    || hosts.stream().anyMatch(it -> !cluster.host(it).isUp());
                };
        boolean seemsToRun = state == PlacedResource.State.RUNNING;
        health.tally
                .judge(Promise.TRUE_STATUS, isTrue)
                .unless(Exemption.STALE_FACTS, () -> seemsToRun && isFaulty && health.hasStaleFacts)
                .unless(
                        Exemption.UNNOTICED_CRASH,
                        () -> seemsToRun && isFaulty && !isWatched(resource))
                .unless(Exemption.PAUSED_COPY, () -> seemsToRun && mayShowCopy(resource, hosts))
                .orElse(() ->
                        broken.accept(
                                "%s is shown as %s on %s, but runs on %s"
                                        .formatted(resource, state, hosts, really)));
    }

    private boolean endsWithFailedPromotion(String resource, NodeName host) {
        return OperationHistories.of(cluster.document()).entries(host.value(), resource).stream()
                .max(Comparator.comparingLong(HistoryEntry::callId))
                .filter(it -> it.task().equals(Task.PROMOTE) && !it.succeeded())
                .isPresent();
    }

    private boolean mayShowCopy(String vm, List<NodeName> hosts) {
        List<NodeName> really = cluster.running().hosts(vm);
        return health.mayBeFrozen(vm)
                || (health.mayBeConfused(vm)
                        && !really.isEmpty()
                        && (hosts.containsAll(really)
                                || hosts.stream()
                                        .allMatch(it -> cluster.running().isThere(vm, it))));
    }

    /// Always watched: the monitors of what runs really run. `docs/reference/limits.md` lists the exceptions.
    void checkMonitors() {
        for (SimulatedHost host : cluster.hosts())
            for (String resource : cluster.running().on(host.name()))
                if (layout.monitored().contains(resource)
                        && !host.watches(resource)
                        && !isMigrating(resource, host)
                        // Only a monitor for that role watches a promoted instance.
                        && cluster.running().role(resource, host.name()) != Role.PROMOTED
                        && !health.unclean.contains(host.name())
                        && hasQuorum()
                        && isTakenForHealthy(resource, host.name())
                        && !awaitsStop(resource))
                    broken.accept(
                            "%s runs on %s without its monitor".formatted(resource, host.name()));
    }

    /// A new DC is idle while a migration of the former one still runs.
    private static boolean isMigrating(String resource, SimulatedHost host) {
        return host.calls().stream()
                .map(SimulatedHost.Call::call)
                .anyMatch(it -> it.is(Task.MIGRATE_TO) && it.resource().equals(resource));
    }

    /// It has no host, but something blocks its stop.
    private boolean awaitsStop(String resource) {
        return snapshot().schedule().explanation().summary().changes().stream()
                .anyMatch(it ->
                        InstanceName.base(it.resource()).equals(resource)
                                && it.verb() == Verb.STOP);
    }

    private boolean isTakenForHealthy(String resource, NodeName host) {
        return snapshot().observe().primitives().stream()
                .filter(it -> it.id().equals(resource) && it.nodes().contains(host))
                .anyMatch(it -> it.managed() && !it.failed() && !it.migration().isInDoubt());
    }

    void expectService() {
        List<PrimitiveState> observed = snapshot().observe().primitives();
        boolean isExcused =
                observed.stream().anyMatch(it -> it.failed() || it.migration().isInDoubt());
        if (isExcused || !hasQuorum()) return;
        for (PrimitiveState state : observed)
            if (layout.machines().contains(state.id()) && !state.nodes().isEmpty())
                checkAtRest(state.id(), PlacedResource.State.RUNNING, state.nodes());
        for (String machine : layout.machines())
            if (cluster.running().hosts(machine).isEmpty() && !health.mayBeFrozen(machine))
                broken.accept(machine + " stays down");
        for (SimulatedHost host : cluster.hosts())
            if (host.isUp() && health.leaving.contains(host.name()))
                broken.accept(host.name() + " can't shut down");
    }

    void expectControl(String vm) {
        List<NodeName> really = cluster.running().hosts(vm);
        boolean isControlled =
                snapshot().observe().primitives().stream()
                        .anyMatch(it ->
                                it.id().equals(vm)
                                        && it.nodes().equals(really)
                                        && !it.migration().isInDoubt());
        if (really.size() != 1 || !isControlled) broken.accept(vm + " is not under control");
    }

    private boolean hasQuorum() {
        return cluster.document().attribute("have-quorum", "").equals("1");
    }

    private Snapshot snapshot() {
        return new Snapshot(
                cluster.document(), cluster.now(), _ -> Policy.CONTINUITY, cluster.reports());
    }

    /// No monitor begins without quorum, or while a failed stop blocks that of the resource.
    private boolean isWatched(String resource) {
        return hasQuorum()
                && layout.askedAgain().contains(resource)
                && (health.unclean.isEmpty() || !awaitsStop(resource));
    }

    private ClusterStatus status() {
        var snapshot = snapshot();
        return ClusterStatus.of(snapshot, ClusterView.withoutAdvice(snapshot), Map.of());
    }

    // ---- Promises.

    /// The hosts whose loss the cluster survives, according to the status.
    List<NodeName> mayLose() {
        ClusterStatus status = status();
        return status.protection().level() == Protection.Level.PROTECTED
                        && !status.protection().reason().endsWith("changes are under way")
                ? status.hosts().stream().map(HostStatus::name).toList()
                : status.protection().mayLose();
    }

    void tryLoss(NodeName host) {
        if (!mayLose().contains(host)) return;
        // The forecast can't know that a VM has died which is to make room, or for which a partner
        // stays.
        List<String> dead = layout.machines().stream().filter(this::hasDiedUnnoticed).toList();
        List<String> running = running();
        cluster.membership().breakDown(host);
        recover();
        List<String> down = running.stream().filter(it -> !running().contains(it)).toList();
        health.tally
                .judge(Promise.LOSS_FORECAST, down.isEmpty())
                .unless(
                        Exemption.UNNOTICED_CRASH,
                        () ->
                                dead.stream()
                                        .anyMatch(vm ->
                                                layout.hasUtilization()
                                                        || down.stream()
                                                                .allMatch(it ->
                                                                        layout.withNeeded(it)
                                                                                        .contains(
                                                                                                vm)
                                                                                || layout.withNeeded(
                                                                                                vm)
                                                                                        .contains(
                                                                                                it))))
                .unless(
                        Exemption.FAILING_MIGRATION,
                        () -> layout.hasUtilization() && !health.incompatible.isEmpty())
                .orElse(() ->
                        broken.accept(
                                "%s may be lost, but %s stays down"
                                        .formatted(host, down.getFirst())));
    }

    private boolean hasDiedUnnoticed(String vm) {
        return health.faulty.contains(vm)
                && !layout.monitored().contains(vm)
                && cluster.running().hosts(vm).isEmpty();
    }

    void tryShutdown() {
        recover();
        // The probes after the shutdown find that out, and stop what has stayed for its sake.
        boolean hasUnnoticedCrash = layout.machines().stream().anyMatch(this::hasDiedUnnoticed);
        // A VM with `on-drain=stop` starts after the shutdown, and lower priorities give way.
        boolean mayDisplace =
                layout.hasUtilization()
                        && layout.stopsOnDrain()
                        && !running().containsAll(layout.singles());
        List<NodeName> hosts =
                status().hosts().stream()
                        .filter(HostStatus::mayShutDown)
                        .map(HostStatus::name)
                        .filter(host -> cluster.host(host).isUp())
                        .toList();
        if (hosts.isEmpty()) return;
        var before = new LinkedHashMap<String, Integer>();
        running().stream()
                .filter(this::hasItsDependencies)
                .filter(it -> !isOnLeavingHost(it))
                .forEach(resource -> before.put(resource, interruptions(resource)));
        hosts.forEach(cluster.membership()::shutDown);
        recover();
        List<String> stopped =
                before.keySet().stream()
                        .filter(it -> interruptions(it) > before.getOrDefault(it, 0))
                        .toList();
        health.tally
                .judge(Promise.SHUTDOWN_FORECAST, stopped.isEmpty())
                .unless(Exemption.UNNOTICED_CRASH, () -> hasUnnoticedCrash)
                .unless(Exemption.STOPPED_BY_DRAIN, () -> mayDisplace)
                .orElse(() ->
                        broken.accept(
                                "a host may be shut down, but that stops " + stopped.getFirst()));
    }

    void recover() {
        int before = cluster.transitions();
        // The last steps of a migration may follow in the minute after its copying.
        boolean wasMigrating = false;
        for (int minute = 0;
                minute < RECOVERY.toMinutes() || wasMigrating || isMigratingLong();
                minute++) {
            wasMigrating = isMigratingLong();
            pass.accept(Duration.ofMinutes(1));
            if (cluster.transitions() - before > MOST_TRANSITIONS)
                broken.accept("the cluster does not come to rest");
        }
        health.tally
                .judge(
                        Promise.COMES_TO_REST,
                        cluster.isIdle() || cluster.transitions() - before <= MOST_TRANSITIONS / 4)
                .unless(Exemption.FAILING_MIGRATION, this::isOnlyRetrying)
                .orElse(() -> broken.accept("the cluster does not come to rest"));
    }

    /// Nothing is under way but a further attempt to migrate to a host that always refuses the VM.
    private boolean isOnlyRetrying() {
        var calls =
                cluster.hosts().stream()
                        .flatMap(it -> it.calls().stream())
                        .map(SimulatedHost.Call::call)
                        .filter(it -> !it.recurs())
                        .toList();
        return !calls.isEmpty()
                && calls.stream()
                        .allMatch(it ->
                                it.is(Task.MIGRATE_TO)
                                        && it.partner()
                                                .filter(target ->
                                                        health.incompatible.contains(
                                                                new Health.Place(
                                                                        it.resource(), target)))
                                                .isPresent());
    }

    private boolean isMigratingLong() {
        return health.isSupervised
                && cluster.migrations().keySet().stream()
                        .anyMatch(
                                it -> health.incompatible.isEmpty() || health.hanging.contains(it));
    }

    /// A dependency that has died unnoticed restarts its dependants whenever the cluster finds that out. A partner that is down
    /// may stop the resource likewise, or move it in order to start.
    private boolean hasItsDependencies(String resource) {
        return layout.dependencies().stream()
                        .filter(it -> it.then().equals(resource) && it.restarts())
                        .map(Dependency::first)
                        .allMatch(it ->
                                !cluster.running().hosts(it).isEmpty()
                                        && !isOnLeavingHost(it)
                                        && hasItsDependencies(it))
                && layout.redundantDependencies().stream()
                        .filter(it -> it.then().equals(resource))
                        .allMatch(it ->
                                it.firsts().stream()
                                        .anyMatch(first ->
                                                !cluster.running().hosts(first).isEmpty()
                                                        && !health.faulty.contains(first)))
                && layout.singles().stream()
                        .filter(it -> layout.arePartners(resource, it))
                        .allMatch(running()::contains);
    }

    /// Its host was told to shut down earlier, which is consent to its stop.
    private boolean isOnLeavingHost(String resource) {
        return cluster.running().hosts(resource).stream().anyMatch(health.leaving::contains);
    }

    private int interruptions(String resource) {
        var counters = cluster.running().counters(resource, cluster.now());
        return counters.stops() + counters.crashes();
    }

    private List<String> running() {
        return layout.singles().stream()
                .filter(it -> !cluster.running().hosts(it).isEmpty())
                .toList();
    }
}
