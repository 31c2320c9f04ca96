package io.systole.simulated;

import io.systole.cib.config.RemoteNodes;
import io.systole.cib.document.Element;
import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.MigrationReport;
import io.systole.cib.xml.CibReader;
import io.systole.control.Cluster;
import io.systole.control.ClusterReply;
import io.systole.control.DaemonReportsCache;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.quorum.Votes;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.FenceAction;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.report.JobLimit;
import io.systole.control.cluster.report.LeftoverDomain;
import io.systole.control.cluster.report.LoadReport;
import io.systole.control.cluster.report.MigrationProgress;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.report.ReportAttributes;
import io.systole.control.cluster.report.Reported;
import io.systole.control.cluster.report.RunCommandState;
import io.systole.control.cluster.report.ServiceReport;
import io.systole.control.cluster.workflow.ShutdownSteps;
import io.systole.control.guest.migration.PrecheckResult;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.scheduler.Scheduler;
import io.systole.scheduler.placement.observe.ConfiguredResources;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A simulated Pacemaker cluster in one process, used by `systole dev` and by tests. Simulated time passes only in [#runTo] and
/// [#step].
///
/// Any thread may read the time and the CIB. Everything else is for one thread at a time.
public final class SimulatedCluster implements Cluster {
    /// @param faults     failures of agents
    /// @param scheduling the scheduler to call
    public record Setup(Instant start, long seed, Faults faults, SchedulerCall scheduling) {
        public static Setup usual(long seed) {
            return new Setup(
                    Instant.parse("2026-01-05T08:00:00Z"),
                    seed,
                    Faults.NONE,
                    SchedulerCall.live(Policy.CONTINUITY));
        }

        public Setup with(Faults newFaults) {
            return new Setup(start, seed, newFaults, scheduling);
        }

        public Setup with(SchedulerCall newScheduling) {
            return new Setup(start, seed, faults, newScheduling);
        }
    }

    private final SimulatedTime time;
    private final SimulatedCibManager cibManager;
    private final SequencedMap<NodeName, SimulatedHost> hosts = new LinkedHashMap<>();
    private final List<NodeName> remoteNodes;

    /// Where resources really run, whatever the CIB says.
    private final ActualResources running;

    private final ConfiguredResources resources;

    /// The migrations that libvirt continues after their resource agent was killed.
    private final OrphanedMigrations orphans;

    private final SimulatedAgents agents;

    private final SimulatedController controller;
    private final SimulatedFacts facts;

    private final SimulatedMembership membership;
    private final ResourceFaults resourceFaults;

    /// Whether the command that drives a maintenance run is alive. It holds a lease to show that ([#leaseRun]).
    private volatile RunCommandState runCommand = RunCommandState.GONE;

    private Optional<SimulatedDaemons> daemons = Optional.empty();
    private final SimulatedLoad load = new SimulatedLoad(this);
    private final SimulatedServices services;
    private final SimulatedChecks checks;
    private final SimulatedNetwork network = new SimulatedNetwork(this);
    private final SimulatedStorage storage;

    /// Creates a cluster with all hosts off.
    ///
    /// @param configuration a whole CIB; its status is dropped, except for the transient attributes that resource
    ///     agents set, such as promotion scores ([AgentAttributes])
    public SimulatedCluster(Element configuration, Setup setup) {
        cibManager =
                new SimulatedCibManager(
                        CibValues.withStatus(configuration, Element.of("status"))
                                .with("have-quorum", "0"));
        time = new SimulatedTime(setup.start());
        resources =
                Scheduler.observe(CibReader.fromTree(configuration), setup.start()).configured();
        remoteNodes = RemoteNodes.in(configuration);
        var attributes = new AgentAttributes(configuration);
        running = new ActualResources(Set.copyOf(resources.single()), () -> facts().wake());
        orphans =
                new OrphanedMigrations(
                        running,
                        time,
                        (resource, host) -> {
                            host(host).reportSoon(resource, /* exitCode= */ Optional.empty());
                            facts().wake();
                        });
        services = new SimulatedServices(this, time);
        checks = new SimulatedChecks(this, time);
        storage = new SimulatedStorage(this, time);
        agents =
                new SimulatedAgents(
                        running,
                        orphans,
                        host -> host(host).isUp(),
                        remoteNodes,
                        services,
                        setup.seed());
        for (NodeName name : CibValues.hosts(cibManager.current()).keySet())
            hosts.put(name, new SimulatedHost(name, time, agents, storage, setup.faults()));
        var operations = new HostOperations(this::host, cibManager, time, resources, attributes);
        controller = new SimulatedController(this, operations, time, setup.scheduling());
        facts = new SimulatedFacts(this, time, agents, orphans);
        membership =
                new SimulatedMembership(this, time, cibManager, controller, orphans, attributes);
        resourceFaults = new ResourceFaults(this, agents, orphans);
    }

    // ---- Time.

    public SimulatedTime time() {
        return time;
    }

    public Instant now() {
        return time.now();
    }

    /// Returns the time of the next event, or the current time if there is none.
    public Instant nextEvent() {
        return time.next().orElse(time.now());
    }

    /// Returns whether an event is due at this time or earlier. A cluster whose hosts are all off has none.
    public boolean hasEventUntil(Instant end) {
        return time.next().filter(it -> !it.isAfter(end)).isPresent();
    }

    /// Advances to the next event and runs everything due then.
    public void step() {
        time.runTo(nextEvent());
    }

    public void runTo(Instant when) {
        time.runTo(when);
    }

    // ---- State.

    @Override
    public Element document() {
        return cibManager.current();
    }

    @Override
    public void watch(Consumer<Element> newListener) {
        cibManager.watch(newListener);
    }

    /// Starts simulating what `systoled` does for VMs on each host: it reports load, runs prechecks, supervises migrations,
    /// publishes host facts, and checks services.
    public void startDaemons() {
        watch(_ -> load.notice());
        superviseMigrations();
        facts.start(Duration.ofSeconds(1));
        services.keepNotes();
        checks.start();
    }

    /// Starts simulating the prechecks and the supervision of migrations.
    public void superviseMigrations() {
        superviseMigrations(Policy.CONTINUITY);
    }

    /// @param policy by which the daemons plan, unless the CIB names one
    public void superviseMigrations(Policy policy) {
        var started =
                new SimulatedDaemons(
                        hosts(),
                        time,
                        agents,
                        this::document,
                        (host, value) -> report(host, MigrationReport.ATTRIBUTE, value),
                        membership::shutDown,
                        policy);
        daemons = Optional.of(started);
        watch(started::changed);
        started.wake();
    }

    /// Lets the host's daemon read the CIB now, between its ticks.
    void updateDaemon(SimulatedHost host) {
        daemons.ifPresent(it -> it.update(host));
    }

    /// Sets a transient attribute of the host, which aborts a running transition.
    public void report(NodeName host, String attribute, String value) {
        cibManager.change(host, it -> it.setAttribute(attribute, value));
        controller.changed();
    }

    public void withdraw(NodeName host, String attribute) {
        cibManager.change(host, it -> it.removeAttribute(attribute));
        controller.changed();
    }

    public SimulatedMembership membership() {
        return membership;
    }

    public ResourceFaults resourceFaults() {
        return resourceFaults;
    }

    public SimulatedFacts facts() {
        return facts;
    }

    public List<SimulatedHost> hosts() {
        return List.copyOf(hosts.values());
    }

    public SimulatedHost host(NodeName name) {
        SimulatedHost host = hosts.get(name);
        if (host == null) throw new IllegalArgumentException("there is no host " + name);
        return host;
    }

    public ActualResources running() {
        return running;
    }

    public SimulatedServices services() {
        return services;
    }

    public SimulatedChecks checks() {
        return checks;
    }

    public SimulatedNetwork network() {
        return network;
    }

    public SimulatedStorage storage() {
        return storage;
    }

    public SimulatedLoad load() {
        return load;
    }

    public ConfiguredResources resources() {
        return resources;
    }

    /// Returns the DC, if there is one.
    public Optional<NodeName> coordinator() {
        return controller.coordinator();
    }

    /// Returns how often the scheduler has been called.
    public int transitions() {
        return controller.transitions();
    }

    /// Whether no transition is running, and the cluster has noticed every change.
    public boolean isIdle() {
        return controller.isIdle()
                && !orphans.exist()
                && !facts.isBusy()
                && !services.isAnyAwaited()
                && hosts.values().stream().noneMatch(SimulatedHost::hasPendingMonitorResult)
                && hosts.values().stream().allMatch(membership::isStateNoticed);
    }

    /// Returns when the scheduler wants to be called again even if nothing changes.
    public Optional<Instant> recheck() {
        return controller.recheck();
    }

    boolean isRemote(NodeName host) {
        return remoteNodes.contains(host);
    }

    // ---- The operator's changes.

    @Override
    public ClusterReply change(Element basis, Element changed) {
        if (!CibValues.hasSameConfiguration(basis, cibManager.current()))
            return new ClusterReply.Outdated();
        if (CibValues.hasSameConfiguration(cibManager.current(), changed))
            return ClusterReply.accepted();
        Element status = cibManager.current().child("status").orElseGet(() -> Element.of("status"));
        cibManager.configure(
                cibManager
                        .current()
                        .withChildren(CibValues.withStatus(changed, status).children()));
        controller.changed();
        return ClusterReply.accepted();
    }

    @Override
    public ClusterReply cleanUp(String resource) {
        hosts.keySet().forEach(host -> forget(resource, host));
        controller.changed();
        return ClusterReply.accepted();
    }

    @Override
    public ClusterReply cleanUp(String resource, NodeName host) {
        forget(resource, host);
        controller.changed();
        return ClusterReply.accepted();
    }

    /// Cleans up the resource on one host. The history of a host that is not a member stays.
    void forget(String resource, NodeName host) {
        host(host).forget(resource);
        cibManager.change(host, it -> it.removeFailures(resource));
        if (membership.isMember(host)) cibManager.change(host, it -> it.removeHistory(resource));
    }

    /// Begins the fencing, which completes as simulated time passes.
    @Override
    public ClusterReply fence(NodeName host, FenceAction action) {
        if (!resources.hasFenceDevice())
            return new ClusterReply.Refused("there is no fence device");
        membership.fenceOnRequest(host, action.name().toLowerCase(Locale.ROOT));
        return ClusterReply.accepted();
    }

    @Override
    public ClusterReply confirmOff(NodeName host) {
        if (membership.isMember(host)) return new ClusterReply.Refused(host + " is online");
        membership.confirmOff(host);
        return ClusterReply.accepted();
    }

    @Override
    public Optional<Votes> votes() {
        return Optional.of(membership.votes());
    }

    @Override
    public Reported<List<PastFencing>> fencings() {
        return new Reported.Known<>(membership.fencings());
    }

    @Override
    public Reported<Map<String, MigrationProgress>> migrationProgress() {
        return new Reported.Known<>(migrations());
    }

    public Map<String, MigrationProgress> migrations() {
        var progress = new LinkedHashMap<String, MigrationProgress>();
        for (SimulatedHost host : hosts.values())
            for (SimulatedHost.Call call : host.calls())
                if (call.call().action().equals(Task.MIGRATE_TO))
                    call.progress(now()).ifPresent(it -> progress.put(call.call().resource(), it));
        return progress;
    }

    @Override
    public HostPrechecks prechecks() {
        return daemons.map(it -> it.prechecks(resources.vms(), this::precheck))
                .orElse(HostPrechecks.NONE);
    }

    @Override
    public DaemonReports reports() {
        return DaemonReportsCache.uncached(this, reportAttributes(), /* failures= */ List.of());
    }

    List<PrecheckResult> precheck(String vm, NodeName host) {
        return Stream.concat(agents.precheck(vm, host).stream(), checks.findings(vm, host))
                .toList();
    }

    public ReportAttributes reportAttributes() {
        if (daemons.isEmpty()) return ReportAttributes.NONE;
        List<LoadReport> loads = load.reports();
        var jobLimits = new LinkedHashMap<NodeName, JobLimit>();
        for (LoadReport it : loads)
            jobLimits.put(it.host(), new JobLimit((int) it.capacity().cores(), /* override= */ 0));
        return ReportAttributes.ofLoads(loads)
                .with(JobLimit.TYPE, jobLimits)
                .with(ServiceReport.TYPE, checks.reports());
    }

    /// Returns none: only Xen leaves such domains behind, and that is not simulated.
    @Override
    public Reported<List<LeftoverDomain>> leftoverDomains() {
        return new Reported.Known<>(List.of());
    }

    @Override
    public void repeatPrechecks() {
        checks.testNetworks();
        facts.scanNow();
    }

    @Override
    public Reported<Optional<FailedCheck>> runServiceCheck(String vm, NodeName host, Instant now) {
        return new Reported.Known<>(services.checkNow(vm, host));
    }

    @Override
    public RunCommandState runCommand() {
        return runCommand;
    }

    @Override
    public boolean leaseRun(boolean isHeld) {
        runCommand = isHeld ? RunCommandState.RUNNING : RunCommandState.GONE;
        return true;
    }

    /// Switches all hosts on; they are up at once.
    public void powerOn() {
        hosts.keySet().forEach(membership::join);
    }

    @Override
    public ClusterReply markHosts(String mark) {
        ShutdownSteps.markedHosts(document()).forEach(it -> report(it, mark, "1"));
        return ClusterReply.accepted();
    }

    @Override
    public ClusterReply reboot(NodeName host) {
        membership.reboot(host);
        return ClusterReply.accepted();
    }
}
