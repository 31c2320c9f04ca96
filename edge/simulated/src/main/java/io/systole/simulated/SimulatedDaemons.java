package io.systole.simulated;

import io.systole.cib.document.Element;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.ShutdownSteps;
import io.systole.control.guest.migration.MigrationSupervisor;
import io.systole.control.guest.migration.PrecheckPolicy;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.control.guest.migration.VmFindings;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Simulates tasks of `systoled` on each host that is up: runs the real [MigrationSupervisor], reports precheck results, and
/// powers the host off after a shutdown.
final class SimulatedDaemons {
    private static final Duration TICK = Duration.ofSeconds(1);

    /// @param boot the number of the host's boot in which the daemon was started
    private record Daemon(int boot, MigrationSupervisor supervisor) {}

    private final List<SimulatedHost> hosts;
    private final SimulatedTime time;
    private final SimulatedAgents agents;
    private final Supplier<Element> document;
    private final BiConsumer<NodeName, String> reports;
    private final Consumer<NodeName> powerOff;
    private final Policy policy;
    private final Map<NodeName, Daemon> daemons = new HashMap<>();

    /// The final pause of each busy guest's last migration, which the hypervisors of all hosts share.
    private final Map<String, Duration> pauses = new HashMap<>();

    private boolean isTicking;

    /// @param reports sets the attribute with the reports of a host
    /// @param policy by which the daemons plan, unless the CIB names one
    SimulatedDaemons(
            List<SimulatedHost> hosts,
            SimulatedTime time,
            SimulatedAgents agents,
            Supplier<Element> document,
            BiConsumer<NodeName, String> reports,
            Consumer<NodeName> powerOff,
            Policy policy) {
        this.powerOff = powerOff;
        this.policy = policy;
        this.hosts = hosts;
        this.time = time;
        this.agents = agents;
        this.document = document;
        this.reports = reports;
    }

    void changed(Element changed) {
        for (SimulatedHost host : hosts) if (host.isUp()) supervisor(host).notice(changed);
        wake();
    }

    /// Schedules the next tick. The daemons tick only while they have work, so that an idle cluster has no events.
    void wake() {
        if (isTicking) return;
        isTicking = true;
        time.after(TICK, this::tick);
    }

    private void tick() {
        isTicking = false;
        Snapshot snapshot = snapshot();
        for (SimulatedHost host : hosts) update(host, snapshot);
        if (ShutdownSteps.isPowerOffDue(snapshot)) snapshot.clusterNodes().forEach(powerOff);
    }

    void update(SimulatedHost host) {
        update(host, snapshot());
    }

    private void update(SimulatedHost host, Snapshot snapshot) {
        if (!host.isUp()) return;
        MigrationSupervisor supervisor = supervisor(host);
        supervisor.update(snapshot);
        if (supervisor.isBusy()) wake();
    }

    private Snapshot snapshot() {
        return new Snapshot(document.get(), time.now(), named -> named.orElse(policy));
    }

    /// Returns the host's supervisor. Each boot gets a new one, because a daemon loses its memory with its host.
    private MigrationSupervisor supervisor(SimulatedHost host) {
        Daemon known = daemons.get(host.name());
        if (known != null && known.boot() == host.boots()) return known.supervisor();
        var supervisor =
                new MigrationSupervisor(
                        host.name(),
                        new SimulatedHypervisor(host, time, agents, pauses),
                        /* writer= */ value -> {
                            reports.accept(host.name(), value);
                            return true;
                        },
                        /* log= */ _ -> {});
        daemons.put(host.name(), new Daemon(host.boots(), supervisor));
        return supervisor;
    }

    HostPrechecks prechecks(
            List<String> vms, BiFunction<String, NodeName, List<PrecheckResult>> precheck) {
        var results = new LinkedHashMap<NodeName, List<PrecheckResult>>();
        var boots = new TreeMap<String, String>();
        for (SimulatedHost host : hosts) {
            if (!host.isUp()) continue;
            boots.put(host.name().value(), Integer.toString(host.boots()));
            List<PrecheckResult> found =
                    vms.stream().flatMap(vm -> precheck.apply(vm, host.name()).stream()).toList();
            if (!found.isEmpty()) results.put(host.name(), found);
        }
        return new HostPrechecks(
                PrecheckPolicy.problems(results, document.get()),
                boots,
                /* schedulers= */ List.of(),
                results.entrySet().stream()
                        .flatMap(it -> PrecheckPolicy.missed(it.getKey(), it.getValue()).stream())
                        .toList(),
                /* autostarts= */ List.of(),
                VmFindings.reported(results, document.get()),
                /* migrationMillis= */ Map.of());
    }
}
