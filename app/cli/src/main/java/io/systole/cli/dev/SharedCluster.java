package io.systole.cli.dev;

import io.systole.cib.document.Element;
import io.systole.control.Cluster;
import io.systole.control.ClusterReply;
import io.systole.control.DaemonReportsCache;
import io.systole.control.cluster.quorum.Votes;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.FenceAction;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.control.cluster.report.MigrationProgress;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.report.RunCommandState;
import io.systole.model.NodeName;
import io.systole.simulated.SimulatedCluster;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Shares the simulated cluster between the session's thread and the HTTP server's threads. The session holds a lock and releases
/// it only while it sleeps, so the other threads run in those pauses.
final class SharedCluster implements Cluster, InstantSource, DevSession.Clock {
    private final SimulatedCluster cluster;
    private final DevSession.Clock clock;
    private final ReentrantLock lock = new ReentrantLock(true);

    /// When the command that drives a maintenance run last renewed its lease, to show that it is alive. This is real time,
    /// because the command runs in another process.
    private volatile Instant leaseRenewed = Instant.EPOCH;

    SharedCluster(SimulatedCluster cluster, DevSession.Clock clock) {
        this.cluster = cluster;
        this.clock = clock;
    }

    // ---- For the session.

    /// Takes the lock for the session. Call it before advancing the time.
    void begin() {
        lock.lock();
    }

    void end() {
        lock.unlock();
    }

    @Override
    public void pause(Duration real) throws InterruptedException {
        lock.unlock();
        try {
            clock.pause(real);
        } finally {
            lock.lock();
        }
    }

    // ---- For the server's threads. The time and the CIB are volatile, so reading them and
    // watching the CIB needs no lock.

    private <T> T withLock(Supplier<T> use) {
        lock.lock();
        try {
            return use.get();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public Instant instant() {
        return cluster.now();
    }

    @Override
    public Element document() {
        return cluster.document();
    }

    @Override
    public void watch(Consumer<Element> listener) {
        cluster.watch(listener);
    }

    @Override
    public ClusterReply change(Element basis, Element changed) {
        return withLock(() -> cluster.change(basis, changed));
    }

    @Override
    public ClusterReply fence(NodeName host, FenceAction action) {
        return withLock(() -> cluster.fence(host, action));
    }

    @Override
    public ClusterReply confirmOff(NodeName host) {
        return withLock(() -> cluster.confirmOff(host));
    }

    @Override
    public Optional<Votes> votes() {
        return cluster.votes();
    }

    @Override
    public Reported<List<PastFencing>> fencings() {
        return withLock(cluster::fencings);
    }

    @Override
    public DaemonReports reports() {
        return DaemonReportsCache.uncached(this, withLock(cluster::reportAttributes), List.of());
    }

    @Override
    public Reported<List<LeftoverDomain>> leftoverDomains() {
        return withLock(cluster::leftoverDomains);
    }

    @Override
    public void repeatPrechecks() {
        withLock(() -> {
            cluster.repeatPrechecks();
            return true;
        });
    }

    @Override
    public HostPrechecks prechecks() {
        return withLock(cluster::prechecks);
    }

    @Override
    public Reported<Map<String, MigrationProgress>> migrationProgress() {
        return withLock(cluster::migrationProgress);
    }

    @Override
    public RunCommandState runCommand() {
        return RunCommandState.of(leaseRenewed, Instant.now());
    }

    @Override
    public boolean leaseRun(boolean isHeld) {
        leaseRenewed = isHeld ? Instant.now() : Instant.EPOCH;
        return true;
    }

    @Override
    public ClusterReply markHosts(String mark) {
        return withLock(() -> cluster.markHosts(mark));
    }

    @Override
    public ClusterReply cleanUp(String resource) {
        return withLock(() -> cluster.cleanUp(resource));
    }

    @Override
    public ClusterReply cleanUp(String resource, NodeName host) {
        return withLock(() -> cluster.cleanUp(resource, host));
    }
}
