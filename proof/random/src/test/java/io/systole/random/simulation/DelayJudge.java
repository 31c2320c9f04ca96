package io.systole.random.simulation;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.OperationHistories;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.random.promise.Exemption;
import io.systole.random.promise.Promise;
import io.systole.simulated.AgentCall;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Recoveries are timely, and no wait of our own blocks the cluster.
///
/// An idle cluster spends no time on migrations. So the delay of a recovery is the time in which the VM was down while nothing but
/// migrations ran. It counts once the VM starts, because only then is it certain that it could be recovered.
/// `docs/reference/continuity.md` lists the migrations that a recovery may wait for.
final class DelayJudge {
    private static final Duration ALLOWANCE = Duration.ofMinutes(1);

    /// For the agent's own work, and the repetition of a check after a migration.
    private static final Duration LONGEST_WITH_SCRIPT = Duration.ofSeconds(20);

    /// A VM that is started more often within that time keeps failing, and must not hold up a drain.
    private static final int MOST_STARTS = 3;

    private static final Duration MEMORY = Duration.ofHours(1);

    private static final Duration REPORT_DELAY = Duration.ofSeconds(2);

    private final SimulatedCluster cluster;
    private final Layout layout;
    private final Health health;
    private final Consumer<String> broken;
    private final DeclaredRoom room;

    /// By VM: the time in which it has waited without an excuse, and for each exemption.
    private final Map<String, Map<Optional<Exemption>, Duration>> delays = new HashMap<>();

    private final Map<String, List<Instant>> starts = new HashMap<>();
    private final Map<String, Instant> deathsInMigration = new HashMap<>();
    private final Map<Health.Place, Instant> endsOfResyncs = new HashMap<>();

    /// When storage was last seen to hang. No recovery is possible then, and each agent is slow.
    private Instant lastHang = Instant.EPOCH;

    /// The drained hosts that were up at the last look.
    private List<NodeName> drained = List.of();

    DelayJudge(
            SimulatedCluster cluster,
            Layout layout,
            Health health,
            DeclaredRoom room,
            Consumer<String> broken) {
        this.room = room;
        this.cluster = cluster;
        this.layout = layout;
        this.health = health;
        this.broken = broken;
    }

    /// Something has happened that may make a VM recoverable which was not.
    void reset() {
        delays.clear();
    }

    void before(Event event) {
        if (event.kind() != Event.Kind.WAIT && event.kind() != Event.Kind.SETTLE) reset();
        // A clean-up cancels the monitors, so a crash that they have yet to report goes unnoticed.
        if (event.kind() == Event.Kind.CLEAN_UP
                && (awaitsMonitor(event.text(0)) || hasJustDiedInMigration(event.text(0))))
            health.unwatched.add(event.text(0));
        if (event.kind() == Event.Kind.CRASH && cluster.migrations().containsKey(event.text(0)))
            deathsInMigration.put(event.text(0), cluster.now());
        if (event.kind() == Event.Kind.RESYNC)
            endsOfResyncs.put(
                    new Health.Place(event.text(0), event.host(1)),
                    cluster.now().plus(event.duration(2)));
    }

    /// A migrating VM has no monitor. Only its failed `migrate_to` shows the crash, and `systoled` has yet to report why.
    private boolean hasJustDiedInMigration(String vm) {
        Instant death = deathsInMigration.get(vm);
        return death != null && cluster.now().isBefore(death.plus(REPORT_DELAY));
    }

    private boolean awaitsMonitor(String vm) {
        var histories = OperationHistories.of(cluster.document());
        return cluster.running().hosts(vm).isEmpty()
                && cluster.hosts().stream()
                        .anyMatch(host ->
                                host.watches(vm)
                                        && histories.entries(host.name().value(), vm).stream()
                                                .filter(it -> it.interval().isRecurring())
                                                .max(
                                                        Comparator.comparingLong(
                                                                HistoryEntry::lastChange))
                                                .filter(HistoryEntry::succeeded)
                                                .isPresent());
    }

    /// To be called before time passes in which nothing changes.
    void passes(Duration time) {
        if (cluster.storage().isAway()) {
            lastHang = cluster.now();
            reset();
        }
        followDrainedHosts();
        var migrations = new ArrayList<AgentCall>();
        Optional<Exemption> ofAll = Optional.empty();
        boolean isOnlyMigrating = true;
        for (SimulatedHost host : cluster.hosts())
            for (SimulatedHost.Call running : host.calls()) {
                checkScript(running);
                if (running.call().is(Task.MIGRATE_TO)) {
                    migrations.add(running.call());
                    ofAll = ofAll.or(() -> whyItGoesOn(running, host.name()));
                } else isOnlyMigrating = false;
            }
        if (!health.isSupervised || !isOnlyMigrating || migrations.isEmpty()) return;
        for (String vm : layout.machines())
            if (cluster.running().hosts(vm).isEmpty() && layout.monitored().contains(vm))
                delays.computeIfAbsent(vm, _ -> new LinkedHashMap<>())
                        .merge(ofAll.or(() -> whyItWaits(vm, migrations)), time, Duration::plus);
    }

    private Optional<Exemption> whyItWaits(String vm, List<AgentCall> migrations) {
        if (!isNoticeablyDown(vm)) return Optional.of(Exemption.UNNOTICED_CRASH);
        if (awaitsStrandedPartner(vm)) return Optional.of(Exemption.PARTNER);
        if (awaitsService(vm) || awaitsLink(vm) || awaitsResync(vm))
            return Optional.of(Exemption.DEPENDENCY_DOWN);
        return migrations.stream()
                .flatMap(it -> need(vm, it).stream())
                .findFirst()
                .or(() ->
                        Optional.of(Exemption.QUEUED)
                                .filter(_ -> migrations.stream().anyMatch(this::isAheadInQueue)));
    }

    /// A VM with `on-drain=stop`, and what depends on it, can't be recovered before its host has shut down.
    private void followDrainedHosts() {
        if (drained.stream().anyMatch(it -> !cluster.host(it).isUp()) && layout.stopsOnDrain())
            reset();
        drained = health.drained.stream().filter(it -> cluster.host(it).isUp()).toList();
    }

    void called(AgentCall call) {
        if (!call.is(Task.START)) return;
        health.unwatched.remove(call.resource());
        followDrainedHosts();
        var waited =
                Objects.requireNonNullElse(
                        delays.remove(call.resource()), Map.<Optional<Exemption>, Duration>of());
        boolean isFirst = !starts.containsKey(call.resource());
        List<Instant> earlier = starts.computeIfAbsent(call.resource(), _ -> new ArrayList<>());
        earlier.removeIf(it -> it.plus(MEMORY).isBefore(cluster.now()));
        earlier.add(cluster.now());
        if (!health.isSupervised
                || !layout.machines().contains(call.resource())
                || (isFirst && waited.isEmpty())) return;
        Duration total = waited.values().stream().reduce(Duration.ZERO, Duration::plus);
        Duration unexcused = waited.getOrDefault(Optional.<Exemption>empty(), Duration.ZERO);
        health.tally
                .judge(Promise.TIMELY_RECOVERY, total.compareTo(ALLOWANCE) <= 0)
                .unless(
                        waited.entrySet().stream()
                                .filter(it -> it.getKey().isPresent())
                                .max(Map.Entry.comparingByValue())
                                .flatMap(Map.Entry::getKey)
                                .filter(_ -> unexcused.compareTo(ALLOWANCE) <= 0))
                .unless(Exemption.KEEPS_FAILING, () -> earlier.size() > MOST_STARTS)
                .orElse(() ->
                        broken.accept(
                                "%s was down for %d s longer than in an idle cluster"
                                        .formatted(call.resource(), unexcused.toSeconds())));
    }

    private void checkScript(SimulatedHost.Call running) {
        AgentCall call = running.call();
        Duration length = Duration.between(running.began(), running.due());
        if (call.hasScript()
                && running.began().isAfter(lastHang)
                && !call.is(Task.MIGRATE_TO)
                && !call.is(Task.STOP)
                && length.compareTo(LONGEST_WITH_SCRIPT) > 0)
            broken.accept(
                    "the %s of %s blocks the cluster for %d s"
                            .formatted(call.action(), call.resource(), length.toSeconds()));
    }

    /// A migration gives way if it copies, its host has no deadline, and the DC that began it still waits for it.
    private Optional<Exemption> whyItGoesOn(SimulatedHost.Call migration, NodeName source) {
        // With capacities, it may make room for a VM of such a host.
        if (cannotWait(source)
                || (room.isInForce()
                        && layout.machines().stream()
                                .flatMap(it -> cluster.running().hosts(it).stream())
                                .anyMatch(this::cannotWait)))
            return Optional.of(Exemption.MIGRATION_CANNOT_WAIT);
        return health.hanging.contains(migration.call().resource())
                        || !migration.began().isAfter(health.lastControllerLoss)
                ? Optional.of(Exemption.MIGRATION_CANNOT_BE_ABORTED)
                : Optional.empty();
    }

    private boolean cannotWait(NodeName host) {
        return health.leaving.contains(host) || health.unclean.contains(host);
    }

    private boolean isNoticeablyDown(String vm) {
        return cluster.running().hosts(vm).isEmpty()
                && layout.monitored().contains(vm)
                && !health.unwatched.contains(vm);
    }

    /// With `start-limit`, a VM waits for the turn of another that may need the migration.
    private boolean isAheadInQueue(AgentCall migration) {
        return health.hasStartLimit
                && layout.singles().stream()
                        .anyMatch(it ->
                                cluster.running().hosts(it).isEmpty()
                                        && need(it, migration).isPresent());
    }

    /// An idle cluster waits as long for the service of a dependency.
    private boolean awaitsService(String vm) {
        return layout.dependencies().stream()
                        .anyMatch(it ->
                                it.then().equals(vm) && cluster.services().isAwaited(it.first()))
                || layout.redundantDependencies().stream()
                        .filter(it -> it.then().equals(vm))
                        .anyMatch(
                                it -> it.firsts().stream().anyMatch(cluster.services()::isAwaited));
    }

    /// The copies of its disk are disconnected, and it may start only on the one that has its writes. Or a dependency is down for that.
    private boolean awaitsLink(String vm) {
        if (layout.dependencies().stream()
                .anyMatch(
                        it -> it.then().equals(vm) && isDown(it.first()) && awaitsLink(it.first())))
            return true;
        return layout.disks().stream()
                .filter(it -> it.machine().equals(vm) && it.promoted())
                .map(Layout.Disk::resource)
                .anyMatch(disk -> {
                    List<NodeName> copies = cluster.running().hosts(disk);
                    return copies.stream()
                            .anyMatch(it -> cluster.storage().isCut(disk, copies.getFirst(), it));
                });
    }

    /// On each host that is open to it, the copy of its disk is behind.
    private boolean awaitsResync(String vm) {
        var open = cluster.hosts().stream().filter(it -> health.isOpen(it, vm)).toList();
        return !open.isEmpty()
                && layout.disks().stream()
                        .filter(it -> it.machine().equals(vm) && it.promoted())
                        .anyMatch(disk ->
                                open.stream().allMatch(it -> isBehind(disk.resource(), it.name())));
    }

    private boolean isBehind(String disk, NodeName host) {
        return cluster.now()
                .isBefore(endsOfResyncs.getOrDefault(new Health.Place(disk, host), Instant.EPOCH));
    }

    /// It can't start on a drained or banned host, where a VM that it may have to run with stays after a failed migration.
    private boolean awaitsStrandedPartner(String vm) {
        return health.failedDepartures.entrySet().stream()
                .filter(it ->
                        health.drained.contains(it.getValue())
                                || health.banned.contains(new Health.Place(vm, it.getValue())))
                .filter(it ->
                        cluster.running().runs(it.getKey(), it.getValue())
                                || (cluster.running().hosts(it.getKey()).isEmpty()
                                        && !isNoticeablyDown(it.getKey())))
                .anyMatch(it -> layout.arePartners(vm, it.getKey()));
    }

    private Stream<Dependency> orders() {
        return Stream.concat(layout.dependencies().stream(), layout.optionalOrders().stream());
    }

    private boolean isOrderedAfter(String vm, String first) {
        return orders().anyMatch(it -> it.then().equals(vm) && it.first().equals(first))
                || layout.redundantDependencies().stream()
                        .anyMatch(it -> it.then().equals(vm) && it.firsts().contains(first));
    }

    /// The migration may make room for the VM, or take another VM off storage that has failed. A VM also waits for as long as
    /// a mandatory dependency does that is down. One whose start has failed holds up no request for its dependency.
    private Optional<Exemption> need(String vm, AgentCall migration) {
        String migrating = migration.resource();
        if (room.isInForce() && cluster.hosts().stream().noneMatch(it -> canStartOn(it, vm)))
            return Optional.of(Exemption.NO_ROOM);
        if (health.failedStarts.contains(vm) && isOrderedAfter(vm, migrating))
            return Optional.of(Exemption.KEEPS_FAILING);
        if (layout.arePartners(vm, migrating)) return Optional.of(Exemption.PARTNER);
        if (layout.disks().stream()
                .anyMatch(it ->
                        it.machine().equals(migrating)
                                && health.everFailed.contains(it.resource())))
            return Optional.of(Exemption.MIGRATION_CANNOT_WAIT);
        return Stream.concat(
                        layout.dependencies().stream()
                                .filter(it -> it.then().equals(vm))
                                .map(Dependency::first),
                        layout.redundantDependencies().stream()
                                .filter(it -> it.then().equals(vm))
                                .filter(it -> it.firsts().stream().allMatch(this::isDown))
                                .flatMap(it -> it.firsts().stream()))
                .filter(this::isDown)
                .flatMap(it -> need(it, migration).stream())
                .findFirst();
    }

    private boolean isDown(String resource) {
        return cluster.running().hosts(resource).isEmpty();
    }

    /// Whether the host could start the resource now: it has the room and the storage, and nothing there speaks against it.
    private boolean canStartOn(SimulatedHost host, String resource) {
        NodeName name = host.name();
        return health.welcomes(host, resource)
                && room.surelyFits(resource, name)
                && !layout.hasPartner(resource)
                && layout.disks().stream()
                        .filter(it -> it.machine().equals(resource))
                        .allMatch(it -> it.serves(name, cluster.running()));
    }
}
