package io.systole.simulated;

import io.systole.cib.status.MigrationReport;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.guest.migration.AbortReason;
import io.systole.model.ExitCode;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.util.List;
import java.util.Optional;

/// Injects faults into the simulated cluster between operations: crashes, missing definitions and disks, and wrong monitor
/// results. For faults of single operations, see [Faults].
///
/// A fault that a host would report calls `cluster.facts().wake()`, so that the simulated hosts publish their host facts
/// again.
public final class ResourceFaults {
    private final SimulatedCluster cluster;
    private final ActualResources running;
    private final SimulatedAgents agents;
    private final OrphanedMigrations orphans;

    ResourceFaults(SimulatedCluster cluster, SimulatedAgents agents, OrphanedMigrations orphans) {
        this.cluster = cluster;
        this.running = cluster.running();
        this.agents = agents;
        this.orphans = orphans;
    }

    /// Kills the resource on its host.
    ///
    /// @return the host, and whether a monitor will notice; empty if the resource runs nowhere
    public Optional<Crash> crash(String resource) {
        return running.host(resource).map(host -> crash(resource, host));
    }

    /// Kills the resource on this host, as `virsh destroy` does.
    public Crash crash(String resource, NodeName host) {
        running.crash(resource, host, cluster.now());
        // A migration that has outlived its agent ends with its guest.
        orphans.notice();
        SimulatedHost source = cluster.host(host);
        // Abort a slow migration, or the dead guest would seem to be copied for minutes.
        var migration =
                source.outgoingMigration(resource)
                        .filter(it -> source.fault(it).orElse(null) instanceof Fault.Slow);
        if (migration.isPresent()) {
            source.abort(migration.get());
            return new Crash(host, /* isNoticed= */ true);
        }
        boolean isWatched = cluster.host(host).watches(resource);
        if (isWatched) noticeSoon(host, resource, /* exitCode= */ Optional.empty());
        return new Crash(host, isWatched);
    }

    /// Starts a guest outside the cluster's control, as `virsh start` or libvirt's autostart does.
    public void startByHand(String vm, NodeName host) {
        var observed =
                new Snapshot(cluster.document(), cluster.now(), _ -> Policy.CONTINUITY).observe();
        String guest =
                observed.agent(vm)
                        .flatMap(it -> it.guest(observed.parameters(vm, host)))
                        .orElse("");
        running.startByHand(vm, guest, host, cluster.now());
    }

    /// The host on which a resource was killed, and whether a monitor or a migration will notice that.
    public record Crash(NodeName host, boolean isNoticed) {}

    /// Removes the resource's agent from this host. Each call there fails, also a stop.
    public void removeAgent(String resource, NodeName host) {
        agents.removeAgent(resource, host);
    }

    /// Removes the VM's domain XML from this host. A guest can still arrive there, but the agent does not see it.
    public void removeDefinition(String resource, NodeName host) {
        agents.removeDefinition(resource, host);
        cluster.facts().wake();
        if (running.runs(resource, host))
            noticeSoon(host, resource, /* exitCode= */ Optional.empty());
    }

    public void restoreDefinition(String resource, NodeName host) {
        agents.restoreDefinition(resource, host);
        cluster.facts().wake();
        if (running.runs(resource, host))
            noticeSoon(host, resource, /* exitCode= */ Optional.empty());
    }

    /// Reports the running migration as aborted, as `systoled` does before it aborts one.
    ///
    /// @param hasEffect false if the abort comes too late, during the final pause
    public void abortMigration(String resource, boolean hasEffect) {
        for (RecordedMigration it :
                OperationHistories.of(cluster.document()).migrations(resource)) {
            if (!it.isDeparture() || !it.isPending()) continue;
            SimulatedHost source = cluster.host(new NodeName(it.host()));
            cluster.report(
                    source.name(),
                    MigrationReport.ATTRIBUTE,
                    MigrationReport.format(
                            List.of(new AbortReason.Cancelled().report(it.transitionKey()))));
            if (hasEffect) source.outgoingMigration(resource).ifPresent(source::abort);
        }
    }

    /// Removes the VM's disk from this host, so that a migration to it fails at once.
    public void removeDisk(String resource, NodeName host) {
        agents.removeDisk(resource, host);
        cluster.facts().wake();
    }

    public void restoreDisk(String resource, NodeName host) {
        agents.restoreDisk(resource, host);
        cluster.facts().wake();
    }

    /// Begins a backup of the running VM, during which each migration fails.
    public void beginBackup(String resource) {
        agents.beginBackup(resource);
        cluster.facts().wake();
    }

    public void endBackup(String resource) {
        agents.endBackup(resource);
        cluster.facts().wake();
    }

    /// Lets the next monitor report a failure although the resource runs.
    public void misreport(String resource) {
        running.host(resource)
                .ifPresent(name -> noticeSoon(name, resource, Optional.of(ExitCode.ERROR)));
    }

    /// Lets the next monitor say "not running" although the resource runs.
    public void falseAlarm(String resource) {
        running.host(resource)
                .ifPresent(name -> noticeSoon(name, resource, Optional.of(ExitCode.NOT_RUNNING)));
    }

    /// Lets the next monitors time out although the resource runs.
    public void hangMonitor(String resource, int times) {
        agents.hangMonitors(resource, times);
        running.host(resource)
                .ifPresent(name -> noticeSoon(name, resource, /* exitCode= */ Optional.empty()));
    }

    /// Lets each monitor of the running resource fail until it is restarted. A probe doesn't notice this.
    public void makeUnhealthy(String resource) {
        agents.makeUnhealthy(resource);
        running.host(resource)
                .ifPresent(name -> noticeSoon(name, resource, /* exitCode= */ Optional.empty()));
    }

    /// Makes the resource's monitors on the host report soon.
    ///
    /// @param exitCode the result to report instead of the true one, if any
    private void noticeSoon(NodeName host, String resource, Optional<Integer> exitCode) {
        cluster.host(host).reportSoon(resource, exitCode);
    }
}
