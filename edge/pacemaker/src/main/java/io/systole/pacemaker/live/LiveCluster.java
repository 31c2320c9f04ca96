package io.systole.pacemaker.live;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.cib.status.ClusterShutdown;
import io.systole.control.Cluster;
import io.systole.control.ClusterReply;
import io.systole.control.DaemonReportsCache;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.quorum.Votes;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.FenceAction;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.report.HostSignals;
import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.control.cluster.report.MigrationProgress;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.report.RunCommandState;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.view.UnfinishedMigrations;
import io.systole.control.cluster.workflow.ShutdownSteps;
import io.systole.control.guest.definition.DomainHosts;
import io.systole.control.past.history.CibUpdate;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.pacemaker.tools.CorosyncVotes;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.ToolException;
import io.systole.pacemaker.watch.CibWatch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/// The [Cluster] for the real Pacemaker cluster of this host. It reads a live copy of the CIB, and makes changes through
/// Pacemaker's command-line tools. Thread-safe.
public final class LiveCluster implements Cluster, AutoCloseable {
    private static final Duration FIRST_CIB_TIMEOUT = Duration.ofSeconds(10);

    /// How long to wait for the first CIB on a slow host.
    private static final Duration SLOW_HOST_TIMEOUT = Duration.ofMinutes(2);

    /// How long a change may take to reach this host's copy of the CIB.
    private static final Duration ARRIVAL_TIMEOUT = Duration.ofSeconds(5);

    /// How long [#confirmState] waits for this host's copy to reach the cluster's version.
    private static final Duration CATCH_UP_TIMEOUT = Duration.ofMillis(200);

    private final LatestCib latest = new LatestCib();
    private final PacemakerTools tools = new PacemakerTools(Programs.ofThisHost());
    private final ConfigurationWriter writer =
            new ConfigurationWriter(tools, latest, ARRIVAL_TIMEOUT);
    private final ReportReader reader = new ReportReader(tools, InstantSource.system());

    /// Calls the listeners. They may be slow or change the cluster, so the watch's thread does not wait for them.
    private final ExecutorService listenerExecutor =
            Executors.newSingleThreadExecutor(Thread.ofVirtual().factory());

    private final Consumer<CibUpdate> recorder;
    private final List<Consumer<Element>> listeners = new CopyOnWriteArrayList<>();
    private final DaemonReportsCache reports = new DaemonReportsCache();
    private final CibWatch watch;
    private volatile Runnable guard = () -> {};
    private volatile Optional<Function<Optional<NodeName>, DomainHosts>> hosts = Optional.empty();

    private LiveCluster(Consumer<CibUpdate> recorder) {
        this.recorder = recorder;
        watch = CibWatch.start(CibWatch.SERVICE, tools.installedVersion(), this::updated);
    }

    /// @throws ToolException if no cluster answers on this host
    public static LiveCluster connect() throws ToolException {
        return connect(_ -> {});
    }

    /// @param recorder gets each update in order. It must return quickly, because it blocks later updates
    /// @throws ToolException if no cluster answers on this host
    public static LiveCluster connect(Consumer<CibUpdate> recorder) throws ToolException {
        var cluster = new LiveCluster(recorder);
        try {
            cluster.latest.awaitFirst(cluster.watch, FIRST_CIB_TIMEOUT, SLOW_HOST_TIMEOUT);
            return cluster;
        } catch (ToolException none) {
            cluster.close();
            throw none;
        }
    }

    /// @param check runs before each change, fencing and clean-up, and throws to prevent it
    public LiveCluster guardedBy(Runnable check) {
        guard = check;
        return this;
    }

    /// @param access given this host's name if it is known, returns the [#domainHosts]
    public LiveCluster reachingHostsBy(Function<Optional<NodeName>, DomainHosts> access) {
        hosts = Optional.of(access);
        return this;
    }

    private void updated(CibUpdate update) {
        recorder.accept(update);
        latest.set(update.document());
        Element document = document();
        listenerExecutor.execute(() -> listeners.forEach(listener -> listener.accept(document)));
    }

    /// Returns why the CIB may be out of date, or empty if there is no problem.
    public Optional<String> problem() {
        return watch.problem();
    }

    @Override
    public void checkMayChange() {
        guard.run();
    }

    @Override
    public Element document() {
        return latest.applied().orElseThrow();
    }

    @Override
    public void watch(Consumer<Element> newListener) {
        listeners.add(newListener);
    }

    @Override
    public ClusterReply change(Element basis, Element changed) {
        guard.run();
        return writer.write(basis, changed, /* user= */ Optional.empty());
    }

    @Override
    public ClusterReply change(Element basis, Element changed, String user) {
        guard.run();
        return writer.write(basis, changed, Optional.of(user));
    }

    /// Waits for a change that is being written, and completes it if its writer has been killed, unless that would break a migration.
    public void completeChange() throws ToolException {
        writer.awaitEndOfLog(document -> {
            var now = new Snapshot(document, Instant.now(), it -> it.orElse(Policy.PACEMAKER));
            return new UnfinishedMigrations(now).endangers(document).isEmpty();
        });
    }

    @Override
    public ClusterReply cleanUp(String resource) {
        return reply(() -> tools.refresh(resource));
    }

    @Override
    public ClusterReply cleanUp(String resource, NodeName host) {
        return reply(() -> tools.refresh(resource, host.value()));
    }

    @Override
    public Reported<List<String>> fenceDevices(NodeName host, Element document) {
        try {
            return new Reported.Known<>(tools.fenceDevices(host.value()));
        } catch (ToolException unknown) {
            return new Reported.Unknown<>(unknown.getMessage());
        }
    }

    @Override
    public ClusterReply fence(NodeName host, FenceAction action) {
        return reply(() -> tools.fence(host.value(), action));
    }

    /// Counts a fencing that is still under way after the timeout as accepted.
    @Override
    public ClusterReply fence(NodeName host, FenceAction action, Duration timeout) {
        checkMayChange();
        return CompletableFuture.supplyAsync(() -> fence(host, action), Thread::startVirtualThread)
                .completeOnTimeout(ClusterReply.accepted(), timeout.toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    @Override
    public ClusterReply confirmOff(NodeName host) {
        return reply(() -> tools.confirmOff(host.value()));
    }

    @Override
    public Optional<Votes> votes() {
        return CorosyncVotes.ask(Programs.ofThisHost(), CibValues.clusterNodes(document()));
    }

    @Override
    public DaemonReports reports() {
        return reports.of(this, Instant.now(), () -> reader.reports(document(), problem()));
    }

    /// Reads the hosts' reports anew, and returns whether this copy of the CIB is current, so that a command may rely on
    /// this connection instead of opening its own.
    @Override
    public boolean confirmState() {
        reports.clear();
        // In parallel, because both the reports and the version wait for programs.
        Thread.startVirtualThread(this::reports);
        try {
            CibVersion present = tools.version();
            // A change may be on its way here.
            if (CibVersion.of(document()).compareTo(present) < 0)
                latest.await(it -> CibVersion.of(it).compareTo(present) >= 0, CATCH_UP_TIMEOUT);
            return problem().isEmpty()
                    && CibVersion.of(document()).compareTo(present) >= 0
                    && !isPolicyIgnored();
        } catch (ToolException unknown) {
            return false;
        }
    }

    /// Returns whether the DC runs Pacemaker's own scheduler, which ignores the policy. Then [#confirmState] fails, so that a
    /// command connects by itself and plans accordingly.
    private boolean isPolicyIgnored() {
        return CibValues.option(document(), "scheduling-policy")
                        .filter(it -> !it.equals("pacemaker"))
                        .isPresent()
                && CibValues.dc(document())
                        .filter(it -> !reports().prechecks().schedulers().contains(it))
                        .isPresent();
    }

    @Override
    public Reported<List<PastFencing>> fencings() {
        try {
            return new Reported.Known<>(tools.fencings());
        } catch (ToolException unknown) {
            return new Reported.Unknown<>(unknown.getMessage());
        }
    }

    @Override
    public Reported<Map<String, MigrationProgress>> migrationProgress() {
        return reader.migrations(document());
    }

    @Override
    public HostPrechecks prechecks() {
        return reader.prechecks(document());
    }

    @Override
    public void repeatPrechecks() throws InterruptedException {
        reader.repeatPrechecks(this::document);
        reports.clear();
    }

    @Override
    public RunCommandState runCommand() {
        try {
            Instant renewed =
                    tools.reports(HostSignals.RUN_COMMAND).values().stream()
                            .max(Instant::compareTo)
                            .orElse(Instant.EPOCH);
            return RunCommandState.of(renewed, Instant.now());
        } catch (ToolException unknown) {
            return RunCommandState.UNKNOWN;
        }
    }

    /// Publishes the time at which the lease of the maintenance run was renewed. To give the lease up, it publishes a time
    /// that is long past.
    @Override
    public boolean leaseRun(boolean isHeld) {
        try {
            tools.publish(HostSignals.RUN_COMMAND, isHeld ? Instant.now() : Instant.EPOCH);
            return true;
        } catch (ToolException notAllowed) {
            return false;
        } finally {
            reports.clear();
        }
    }

    @Override
    public Reported<Optional<NodeName>> thisHost() {
        try {
            return new Reported.Known<>(Optional.of(new NodeName(tools.thisNode())));
        } catch (ToolException unknown) {
            return new Reported.Unknown<>(unknown.getMessage());
        }
    }

    @Override
    public ClusterReply reboot(NodeName host) {
        return reply(() -> tools.reboot(host.value()));
    }

    @Override
    public ClusterReply markHosts(String mark) {
        List<NodeName> online = ShutdownSteps.markedHosts(document());
        Optional<NodeName> stock =
                CibValues.dc(document())
                        .filter(it ->
                                online.contains(it) && !prechecks().schedulers().contains(it));
        if (stock.isPresent())
            return new ClusterReply.Refused(
                    "Pacemaker's own scheduler runs on the DC %s, and would ignore the shutdown. Use `pcs cluster stop --all`, or first `systole scheduler use systole` on each host"
                            .formatted(stock.get()));
        ClusterReply reply =
                reply(() -> {
                    for (NodeName host : online) tools.setAttribute(host, mark, "1");
                });
        if (!reply.isAccepted()) return reply;
        // The attributes reach the CIB late if their writer has just been lost.
        latest.await(it -> !ClusterShutdown.marked(it, mark).isEmpty(), SLOW_HOST_TIMEOUT);
        return ClusterShutdown.marked(document(), mark).isEmpty()
                ? new ClusterReply.Refused(
                        "Pacemaker does not write node attributes. Check its log")
                : reply;
    }

    @Override
    public Optional<DomainHosts> domainHosts() {
        return hosts.map(it -> it.apply(thisHost().orElse(Optional.empty())));
    }

    @Override
    public Reported<List<LeftoverDomain>> leftoverDomains() {
        return reader.leftovers(document());
    }

    @FunctionalInterface
    private interface Request {
        void make() throws ToolException;
    }

    /// Runs the guard and then the request, and converts a failure of the tool to a refusal.
    private ClusterReply reply(Request request) {
        guard.run();
        try {
            request.make();
            return ClusterReply.accepted();
        } catch (ToolException problem) {
            return new ClusterReply.Refused(problem.getMessage());
        } finally {
            // Even after a failure, because the fence history lists failed attempts too.
            reports.clear();
        }
    }

    @Override
    public void close() {
        watch.close();
        listenerExecutor.shutdown();
    }
}
