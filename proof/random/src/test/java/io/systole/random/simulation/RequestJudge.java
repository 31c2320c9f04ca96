package io.systole.random.simulation;

import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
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
    private final Consumer<String> broken;

    RequestJudge(
            SimulatedCluster cluster,
            Layout layout,
            Health health,
            Hardware hardware,
            Consumer<String> broken) {
        this.cluster = cluster;
        this.layout = layout;
        this.health = health;
        this.hardware = hardware;
        this.broken = broken;
    }

    /// To be called whenever time has passed.
    void checkShutdowns() {
        if (!health.isSupervised) return;
        health.shutdowns.forEach((leaving, since) -> {
            if (!health.leaving.contains(leaving)
                    || !cluster.host(leaving).isUp()
                    || cluster.now().isBefore(since.plus(SHUTDOWN))) return;
            for (SimulatedHost host : cluster.hosts())
                for (SimulatedHost.Call running : host.calls())
                    if (isOverdue(running, host.name(), leaving, since))
                        broken.accept(
                                "%s still migrates after the deadline of %s"
                                        .formatted(running.call().resource(), leaving));
        });
    }

    /// The migrations of other hosts count if the shutdown has found them running.
    private boolean isOverdue(
            SimulatedHost.Call running, NodeName source, NodeName leaving, Instant since) {
        Instant began = running.began();
        return running.call().is(Task.MIGRATE_TO)
                && began.isAfter(health.lastControllerLoss)
                && !health.hanging.contains(running.call().resource())
                && (source.equals(leaving)
                        ? began.isBefore(since.plus(ESCALATION))
                                && cluster.now().isAfter(began.plus(LAST_ATTEMPT))
                        : began.isBefore(since) && !health.hasUnmanaged);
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
        if (!cluster.document().attribute("have-quorum", "").equals("1")
                || !health.unclean.isEmpty()) return List.of();
        return layout.machines().stream()
                .filter(vm ->
                        cluster.running().host(vm).filter(health.drained::contains).isPresent())
                .filter(vm ->
                        isFree(vm) && cluster.hosts().stream().anyMatch(it -> canTake(it, vm)))
                .toList();
    }

    /// Where the configuration or an earlier failure may keep it, only the report is judged.
    private boolean isFree(String vm) {
        return !layout.hasUtilization()
                && !layout.blocksOnFailure()
                && !health.hasUnmanaged
                && !layout.hasPartner(vm)
                && !layout.staying().contains(vm)
                && layout.redundantDependencies().stream()
                        .filter(it -> it.then().equals(vm))
                        .allMatch(it ->
                                it.firsts().stream()
                                        .anyMatch(
                                                first -> !cluster.running().hosts(first).isEmpty()))
                && health.everFaulty.stream()
                        .allMatch(it -> layout.machines().contains(it) && !it.equals(vm))
                && layout.dependencies().stream()
                        .noneMatch(it ->
                                it.then().equals(vm)
                                        && (!layout.machines().contains(it.first())
                                                || cluster.running().hosts(it.first()).isEmpty()));
    }

    private boolean canTake(SimulatedHost host, String vm) {
        NodeName name = host.name();
        return host.isUp()
                && hardware.fits(vm, name)
                && hardware.isCompatible(vm, name)
                && !health.drained.contains(name)
                && !health.leaving.contains(name)
                && !health.banned.contains(new Health.Place(vm, name))
                && !health.incompatible.contains(new Health.Place(vm, name))
                && layout.disks().stream()
                        .allMatch(it ->
                                !it.machine().equals(vm)
                                        || (!it.promoted()
                                                && cluster.running().runs(it.resource(), name)));
    }
}
