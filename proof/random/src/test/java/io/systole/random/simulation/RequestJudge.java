package io.systole.random.simulation;

import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.random.promise.Exemption;
import io.systole.random.promise.Promise;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// Requests end: once the faults have stopped, each VM that can leave a drained host does so, and the status names those that stay.
/// No migration outlasts the deadline of a shutdown.
final class RequestJudge {
    /// Time for several long attempts and backoffs for each target.
    private static final Duration DRAIN = Duration.ofHours(3);

    private static final Duration SHUTDOWN = Duration.ofMinutes(15).plusSeconds(10);
    private static final Duration ESCALATION = Duration.ofMinutes(20);
    private static final Duration LAST_ATTEMPT = Duration.ofSeconds(70);

    private final SimulatedCluster cluster;
    private final Layout layout;
    private final Health health;
    private final Hardware hardware;
    private final DeclaredRoom room;
    private final Consumer<String> broken;

    /// The VMs that have been seen on a drained host.
    private final Set<Health.Place> toLeave = new HashSet<>();

    /// The requests of the shutdowns that have been counted, and of those that have been excused.
    private final Set<Instant> shutdowns = new HashSet<>();

    private final Set<Instant> excused = new HashSet<>();

    RequestJudge(
            SimulatedCluster cluster,
            Layout layout,
            Health health,
            Hardware hardware,
            DeclaredRoom room,
            Consumer<String> broken) {
        this.cluster = cluster;
        this.layout = layout;
        this.health = health;
        this.hardware = hardware;
        this.room = room;
        this.broken = broken;
    }

    /// To be called whenever time has passed.
    void update() {
        for (NodeName host : health.drained)
            for (String vm : layout.machines())
                if (cluster.running().runs(vm, host) && toLeave.add(new Health.Place(vm, host)))
                    health.tally.count(Promise.DRAIN_ENDS);
        if (health.isSupervised) health.shutdowns.forEach(this::checkShutdown);
    }

    private void checkShutdown(NodeName leaving, Instant since) {
        if (shutdowns.add(since)) health.tally.count(Promise.SHUTDOWN_DEADLINE);
        if (!health.leaving.contains(leaving)
                || !cluster.host(leaving).isUp()
                || cluster.now().isBefore(since.plus(SHUTDOWN))) return;
        for (SimulatedHost host : cluster.hosts())
            for (SimulatedHost.Call running : host.calls()) {
                boolean isOwn = host.name().equals(leaving);
                if (!isOverdue(running, isOwn, since)) continue;
                String vm = running.call().resource();
                Optional<Exemption> exemption = Optional.empty();
                if (!running.began().isAfter(health.lastControllerLoss)
                        || health.hanging.contains(vm))
                    exemption = Optional.of(Exemption.MIGRATION_CANNOT_BE_ABORTED);
                else if (!isOwn && isHeldByUnmanaged(leaving))
                    exemption = Optional.of(Exemption.UNMANAGED);
                if (exemption.isEmpty() || excused.add(since))
                    health.tally
                            .broken(Promise.SHUTDOWN_DEADLINE)
                            .unless(exemption)
                            .orElse(() ->
                                    broken.accept(
                                            "%s still migrates after the deadline of %s"
                                                    .formatted(vm, leaving)));
            }
    }

    /// The migrations of other hosts count if the shutdown has found them running.
    private boolean isOverdue(SimulatedHost.Call running, boolean isOwn, Instant since) {
        Instant began = running.began();
        return running.call().is(Task.MIGRATE_TO)
                && (isOwn
                        ? began.isBefore(since.plus(ESCALATION))
                                && cluster.now().isAfter(began.plus(LAST_ATTEMPT))
                        : began.isBefore(since));
    }

    private boolean isHeldByUnmanaged(NodeName host) {
        return cluster.running().on(host).stream()
                .anyMatch(it -> health.isKeptByUnmanaged(it, layout));
    }

    /// @param pass lets time go by
    void expectEnd(Consumer<Duration> pass) {
        Instant end = cluster.now().plus(DRAIN);
        while (!overdue().isEmpty()
                || (!cluster.migrations().isEmpty() && health.incompatible.isEmpty())) {
            if (cluster.now().isAfter(end))
                broken.accept(
                        overdue().isEmpty()
                                ? "the migrations do not end"
                                : overdue().getFirst()
                                        + " could leave its drained host, but stays");
            pass.accept(Duration.ofMinutes(1));
        }
        for (String vm : couldLeave())
            health.tally.broken(Promise.DRAIN_ENDS).unless(exemption(vm));
    }

    /// @param view of a cluster at rest
    void checkReport(ClusterView view) {
        for (NodeName host : health.drained) {
            List<String> left =
                    layout.machines().stream()
                            .filter(it -> cluster.running().runs(it, host))
                            .toList();
            if (left.isEmpty() || !view.isSettled() || health.leaving.contains(host)) continue;
            HostState state = view.host(host);
            if (!(state instanceof HostState.Blocked blocked)
                    || !blocked.remaining().stream()
                            .map(HostState.Remaining::resource)
                            .toList()
                            .containsAll(left))
                broken.accept(
                        "the drain of %s does not report that %s stays"
                                .formatted(host, left.getFirst()));
        }
    }

    private List<String> overdue() {
        return couldLeave().stream().filter(it -> exemption(it).isEmpty()).toList();
    }

    /// Returns the VMs that are meant to leave their drained hosts, and that another host could take.
    private List<String> couldLeave() {
        if (!cluster.document().attribute("have-quorum", "").equals("1")) return List.of();
        return layout.machines().stream()
                .filter(vm ->
                        cluster.running().host(vm).filter(health.drained::contains).isPresent())
                .filter(vm -> !layout.staying().contains(vm))
                .filter(vm -> cluster.hosts().stream().anyMatch(it -> canTake(it, vm)))
                .toList();
    }

    /// Where the configuration or an earlier failure may keep it, only the report is judged.
    private Optional<Exemption> exemption(String vm) {
        if (health.needsUnmanaged(vm, layout)) return Optional.of(Exemption.UNMANAGED);
        if (health.isKeptByFailedStop(vm, layout, cluster.running()))
            return Optional.of(Exemption.FAILED_STOP);
        if (cluster.hosts().stream().filter(it -> canTake(it, vm)).allMatch(this::seemsFuller))
            return Optional.of(Exemption.UNNOTICED_CRASH);
        if (layout.hasPartner(vm)) return Optional.of(Exemption.PARTNER);
        if (layout.blocksOnFailure()
                || layout.withNeeded(vm).stream()
                        .filter(it -> it.equals(vm) || !layout.machines().contains(it))
                        .anyMatch(health.everFaulty::contains))
            return Optional.of(Exemption.OWN_FAILURE);
        boolean lacksDependency =
                layout.redundantDependencies().stream()
                                .filter(it -> it.then().equals(vm))
                                .anyMatch(it -> it.firsts().stream().allMatch(this::isDown))
                        || layout.dependencies().stream()
                                .anyMatch(it -> it.then().equals(vm) && isDown(it.first()));
        return lacksDependency ? Optional.of(Exemption.DEPENDENCY_DOWN) : Optional.empty();
    }

    /// The cluster keeps room there for a resource that has died, and has no monitor.
    private boolean seemsFuller(SimulatedHost host) {
        return (hardware.isMeasured() || room.isInForce())
                && ActiveOnHost.on(cluster.document(), host.name()).stream()
                        .anyMatch(it ->
                                !cluster.running().runs(it, host.name())
                                        && health.faulty.contains(it)
                                        && !layout.monitored().contains(it));
    }

    private boolean isDown(String resource) {
        return cluster.running().hosts(resource).isEmpty();
    }

    private boolean canTake(SimulatedHost host, String vm) {
        NodeName name = host.name();
        return health.isOpen(host, vm)
                && (room.isInForce() ? room.surelyFits(vm, name) : hardware.fits(vm, name))
                && hardware.isCompatible(vm, name)
                && !health.incompatible.contains(new Health.Place(vm, name))
                && layout.disks().stream()
                        .allMatch(it ->
                                !it.machine().equals(vm)
                                        || (!it.promoted()
                                                && cluster.running().runs(it.resource(), name)));
    }
}
