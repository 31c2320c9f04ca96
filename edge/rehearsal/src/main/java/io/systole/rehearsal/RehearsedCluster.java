package io.systole.rehearsal;

import io.systole.cib.config.RemoteNodes;
import io.systole.cib.document.Element;
import io.systole.cib.status.FailedCheck;
import io.systole.cib.status.MigrationReport;
import io.systole.cib.status.OperationHistories;
import io.systole.cib.status.RecordedMigration;
import io.systole.control.CibDocument;
import io.systole.control.Cluster;
import io.systole.control.ConfiguredResources;
import io.systole.control.FenceAction;
import io.systole.control.HostChecks;
import io.systole.control.MigrationProgress;
import io.systole.control.PastFencing;
import io.systole.control.Reported;
import io.systole.control.RunCommand;
import io.systole.control.Snapshot;
import io.systole.control.migration.AbortReason;
import io.systole.control.quorum.Votes;
import io.systole.model.ExitCode;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.simulator.NodeRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;

/// The whole cluster in one process. Time passes only in [#runTo] and [#step].
///
/// Any thread may read the time and the document. Everything else is for one thread at a time.
public final class RehearsedCluster implements Cluster {
    private static final Duration BOOT = Duration.ofSeconds(30);
    private static final Duration FENCING = Duration.ofSeconds(6);
    private static final Duration ELECTION = Duration.ofSeconds(3);

    /// Time until the other hosts notice that a host is silent.
    private static final Duration TOKEN_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration LEAVING = Duration.ofSeconds(1);

    /// @param faults     failures of agents
    /// @param scheduling makes the decisions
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
    private final LiveDocument document;
    private final SequencedMap<NodeName, Host> hosts = new LinkedHashMap<>();
    private final List<NodeName> remoteNodes;
    private final RunningResources running;
    private final ConfiguredResources resources;
    private final OrphanedMigrations orphans;
    private final Agents agents;
    private final AgentAttributes attributes;
    private final Controller controller;
    private final SimulatedFacts facts;

    /// Booting hosts, with the number of the attempt: a loss of power cancels it.
    private final Map<NodeName, Integer> booting = new LinkedHashMap<>();

    private final List<PastFencing> fencings = new ArrayList<>();
    private final Set<NodeName> rebooting = new HashSet<>();
    private volatile RunCommand runCommand = RunCommand.GONE;
    private Optional<SimulatedDaemons> daemons = Optional.empty();
    private final SimulatedLoad load = new SimulatedLoad(this);
    private final SimulatedServices services;
    private boolean isFencingBroken;
    private int boots;

    /// Starts with all hosts off.
    ///
    /// @param configuration a whole document; its status is dropped, but for [AgentAttributes]
    public RehearsedCluster(Element configuration, Setup setup) {
        document =
                new LiveDocument(
                        CibDocument.withStatus(configuration, Element.of("status"))
                                .with("have-quorum", "0"));
        time = new SimulatedTime(setup.start());
        resources = ConfiguredResources.of(configuration);
        remoteNodes = RemoteNodes.in(configuration);
        attributes = new AgentAttributes(configuration);
        running = new RunningResources(Set.copyOf(resources.single()), () -> facts().wake());
        orphans =
                new OrphanedMigrations(
                        running,
                        time,
                        (resource, host) -> noticeSoon(host, resource, Optional.empty()));
        services = new SimulatedServices(this, time);
        agents =
                new Agents(
                        running,
                        orphans,
                        host -> host(host).isUp(),
                        remoteNodes,
                        services,
                        setup.seed());
        for (NodeName name : CibDocument.hosts(document.now()).keySet())
            hosts.put(name, new Host(name, time, agents, setup.faults()));
        var operations = new HostOperations(this::host, document, time, resources, attributes);
        controller = new Controller(this, operations, time, setup.scheduling());
        facts = new SimulatedFacts(this, time, agents);
    }

    // ---- Time.

    public Instant now() {
        return time.now();
    }

    /// The time of the next event, or now if there is none.
    public Instant nextEvent() {
        return time.next().orElse(time.now());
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
        return document.now();
    }

    @Override
    public void watch(Consumer<Element> newListener) {
        document.watch(newListener);
    }

    /// From now on migrations are checked and supervised, as by `systoled`.
    public void startDaemons() {
        var started =
                new SimulatedDaemons(
                        hosts(),
                        time,
                        agents,
                        this::document,
                        (host, value) -> report(host, MigrationReport.ATTRIBUTE, value));
        daemons = Optional.of(started);
        watch(_ -> {
            load.notice();
            started.wake();
        });
        started.wake();
        facts.start(Duration.ofSeconds(1));
        services.keepNotes();
    }

    void report(NodeName host, String attribute, String value) {
        document.change(host, it -> it.setAttribute(attribute, value));
        controller.changed();
    }

    public SimulatedFacts facts() {
        return facts;
    }

    public List<Host> hosts() {
        return List.copyOf(hosts.values());
    }

    public Host host(NodeName name) {
        Host host = hosts.get(name);
        if (host == null) throw new IllegalArgumentException("there is no host " + name);
        return host;
    }

    public RunningResources running() {
        return running;
    }

    public SimulatedServices services() {
        return services;
    }

    public SimulatedLoad load() {
        return load;
    }

    public ConfiguredResources resources() {
        return resources;
    }

    public Optional<NodeName> coordinator() {
        return controller.coordinator();
    }

    /// How often the scheduler has been called.
    public int transitions() {
        return controller.transitions();
    }

    /// No transition is running, and the cluster has noticed every change.
    public boolean isIdle() {
        return controller.isIdle()
                && !orphans.exist()
                && !facts.isBusy()
                && hosts.values().stream().noneMatch(Host::hasNews)
                && hosts.values().stream().allMatch(this::isKnown);
    }

    /// When the scheduler wants to be called again even if nothing changes.
    public Optional<Instant> recheck() {
        return controller.recheck();
    }

    boolean isRemote(NodeName host) {
        return remoteNodes.contains(host);
    }

    private List<NodeName> clusterNodes() {
        return hosts.keySet().stream().filter(it -> !isRemote(it)).toList();
    }

    private boolean isKnown(Host host) {
        if (isRemote(host.name()) && host.isUp()) return true;
        return host.isUp() ? isMember(host.name()) : !isMember(host.name()) && !isBooting(host);
    }

    private boolean isBooting(Host host) {
        return booting.containsKey(host.name());
    }

    // ---- The operator's changes.

    @Override
    public Optional<String> change(Element basis, Element changed) {
        if (!CibDocument.isSame(basis, document.now()))
            return Optional.of("the configuration has changed meanwhile");
        if (CibDocument.isSame(document.now(), changed)) return Optional.empty();
        Element status = document.now().child("status").orElseGet(() -> Element.of("status"));
        document.configure(
                document.now().withChildren(CibDocument.withStatus(changed, status).children()));
        controller.changed();
        return Optional.empty();
    }

    @Override
    public Optional<String> cleanUp(String resource) {
        hosts.keySet().forEach(host -> forget(resource, host));
        controller.changed();
        return Optional.empty();
    }

    @Override
    public Optional<String> cleanUp(String resource, NodeName host) {
        forget(resource, host);
        controller.changed();
        return Optional.empty();
    }

    private void forget(String resource, NodeName host) {
        host(host).forget(resource);
        document.change(host, it -> it.removeFailures(resource));
        if (isMember(host)) document.change(host, it -> it.removeHistory(resource));
    }

    /// It begins now, and ends while time passes.
    @Override
    public Optional<String> fence(NodeName host, FenceAction action) {
        if (!resources.hasFenceDevice()) return Optional.of("there is no fence device");
        fence(host, action.name().toLowerCase(Locale.ROOT), _ -> {});
        return Optional.empty();
    }

    @Override
    public Optional<String> confirmOff(NodeName host) {
        if (isMember(host)) return Optional.of(host + " is online");
        fencings.add(new PastFencing(host, FenceAction.OFF, Optional.empty(), now(), true));
        document.change(host, it -> setDown(host, it));
        controller.changed();
        return Optional.empty();
    }

    @Override
    public Optional<Votes> votes() {
        return Optional.of(
                Votes.oneEach(
                        clusterNodes().stream().filter(this::isMember).toList(),
                        clusterNodes().size()));
    }

    @Override
    public Reported<List<PastFencing>> fencings() {
        return new Reported.Known<>(List.copyOf(fencings.reversed()));
    }

    @Override
    public Map<String, MigrationProgress> migrations() {
        var progress = new LinkedHashMap<String, MigrationProgress>();
        for (Host host : hosts.values())
            for (Host.Call call : host.calls())
                if (call.call().action().equals(Task.MIGRATE_TO))
                    progress.put(call.call().resource(), call.progress(now()));
        return progress;
    }

    @Override
    public HostChecks checks() {
        return daemons.map(it -> it.checks(resources.machines(), load.reports()))
                .orElse(HostChecks.NONE);
    }

    @Override
    public void repeatChecks() {
        facts.lookNow();
    }

    @Override
    public Reported<Optional<FailedCheck>> runCheck(String vm, NodeName host, Instant now) {
        return new Reported.Known<>(services.checkNow(vm, host));
    }

    @Override
    public RunCommand runCommand() {
        return runCommand;
    }

    @Override
    public boolean leaseRun(boolean isHeld) {
        runCommand = isHeld ? RunCommand.RUNNING : RunCommand.GONE;
        return true;
    }

    // ---- Power and membership.

    /// Switches all hosts on; they are up at once.
    public void powerOn() {
        hosts.keySet().forEach(this::join);
    }

    /// The host breaks down with everything on it, and stays down until it is repaired.
    public void breakDown(NodeName host) {
        host(host).setBroken(true);
        losePower(host);
    }

    public void losePower(NodeName name) {
        Host host = host(name);
        booting.remove(name);
        if (!host.isUp()) return;
        host.powerOff();
        running.losePower(name, time.now());
        orphans.notice();
        boolean wasCoordinator = controller.coordinator().filter(name::equals).isPresent();
        if (wasCoordinator) controller.coordinatorLost();
        time.after(TOKEN_TIMEOUT, () -> noticeLoss(name));
    }

    private void noticeLoss(NodeName name) {
        if (host(name).isUp() || !isMember(name)) return;
        document.change(name, it -> setOnline(name, it, false));
        if (isRemote(name)) crash(name.value());
        updateQuorum();
        controller.lost(name);
        electSoon();
    }

    public void repair(NodeName host) {
        host(host).setBroken(false);
        boot(host);
    }

    public void boot(NodeName name) {
        if (host(name).isUp() || host(name).isBroken() || booting.containsKey(name)) return;
        int number = ++boots;
        booting.put(name, number);
        time.after(
                BOOT,
                () -> {
                    if (booting.getOrDefault(name, 0) == number) join(name);
                });
    }

    private void join(NodeName name) {
        booting.remove(name);
        host(name).powerOn();
        // The failed starts of a remote node's connection are cleaned up, as its administrator
        // would do.
        if (isRemote(name))
            clusterNodes().stream().filter(this::isMember).forEach(it -> forget(name.value(), it));
        else recordJoin(name);
        updateQuorum();
        controller.changed();
        electSoon();
    }

    private void recordJoin(NodeName name) {
        document.change(
                name,
                it ->
                        attributes.restore(
                                name, setOnline(name, it.forget(), true).setExpected(true)));
        controller.hostJoined();
    }

    private NodeRecord setDown(NodeName name, NodeRecord state) {
        return setOnline(name, state.forget(), false).setExpected(false);
    }

    /// A remote node has no controller that joins.
    private NodeRecord setOnline(NodeName name, NodeRecord state, boolean isOnline) {
        boolean isRemote =
                CibDocument.nodeState(document.now(), name)
                        .flatMap(it -> it.attribute("remote_node"))
                        .isPresent();
        return isRemote
                ? state.set("in_ccm", Boolean.toString(isOnline))
                : state.setOnline(isOnline);
    }

    /// Requests a clean shutdown; the host is off after it has left the cluster.
    public void shutDown(NodeName host) {
        if (!isMember(host)) return;
        String now = Long.toString(time.now().getEpochSecond());
        document.change(host, it -> it.setAttribute("shutdown", now));
        controller.changed();
        if (isRemote(host)) leaveWhenDisconnected(host);
    }

    /// No step shuts a remote node down: it goes when its connection has stopped.
    private void leaveWhenDisconnected(NodeName host) {
        if (isMember(host)) time.after(LEAVING, () -> leaveWhenDisconnected(host));
        else leave(host, () -> {});
    }

    @Override
    public Optional<String> reboot(NodeName host) {
        rebooting.add(host);
        shutDown(host);
        return Optional.empty();
    }

    void leave(NodeName name, Runnable whenDone) {
        time.after(
                LEAVING,
                () -> {
                    if (!host(name).isUp()) {
                        whenDone.run();
                        return;
                    }
                    host(name).powerOff();
                    running.losePower(name, time.now());
                    orphans.notice();
                    // Unlike after fencing, the section for its histories stays.
                    document.change(name, it -> setDown(name, it).addHistorySection());
                    if (rebooting.remove(name)) boot(name);
                    updateQuorum();
                    if (controller.coordinator().filter(name::equals).isPresent()) {
                        controller.coordinatorLost();
                        electSoon();
                    } else {
                        controller.left(name);
                        whenDone.run();
                    }
                });
    }

    /// Kills the host's controller, which restarts. Agents and resources on the host keep running.
    public void killController(NodeName name) {
        if (!host(name).isUp()) return;
        host(name).forgetCallers();
        boolean wasCoordinator = controller.coordinator().filter(name::equals).isPresent();
        if (wasCoordinator) controller.coordinatorLost();
        else controller.lost(name);
        recordJoin(name);
        controller.changed();
        electSoon();
    }

    private void electSoon() {
        if (controller.coordinator().isPresent()) return;
        time.after(
                ELECTION,
                () -> {
                    if (controller.coordinator().isPresent()) return;
                    clusterNodes().stream()
                            .filter(this::isMember)
                            .filter(name -> host(name).isUp())
                            .findFirst()
                            .ifPresent(this::elect);
                });
    }

    private void elect(NodeName host) {
        document.write(document.now().with("dc-uuid", document.node(host).id()));
        controller.elected(host);
    }

    private boolean isMember(NodeName name) {
        return CibDocument.isOnline(document.now(), name);
    }

    /// As with Corosync's `two_node`, one of two hosts has quorum alone.
    private void updateQuorum() {
        long members = clusterNodes().stream().filter(this::isMember).count();
        int all = clusterNodes().size();
        boolean hasQuorum = all <= 2 ? members > 0 : members * 2 > all;
        document.write(document.now().with("have-quorum", hasQuorum ? "1" : "0"));
    }

    /// From now on each attempt to fence a host fails.
    public void breakFencing() {
        isFencingBroken = true;
    }

    /// Fails if the configuration has no fence device.
    void fence(NodeName target, String action, Consumer<Boolean> whenEnded) {
        time.after(
                FENCING,
                () -> {
                    boolean works = resources.hasFenceDevice() && !isFencingBroken;
                    fencings.add(
                            new PastFencing(
                                    target,
                                    FenceAction.valueOf(action.toUpperCase(Locale.ROOT)),
                                    hosts.keySet().stream()
                                            .filter(host -> !host.equals(target))
                                            .findFirst(),
                                    time.now(),
                                    works));
                    if (!works) {
                        whenEnded.accept(false);
                        return;
                    }
                    Host host = hosts.get(target);
                    if (host != null) {
                        losePower(target);
                        if (!action.equals("off")) boot(target);
                    }
                    document.change(target, it -> setDown(target, it));
                    updateQuorum();
                    whenEnded.accept(true);
                });
    }

    // ---- Failing resources.

    /// Kills the resource on its host.
    ///
    /// @return the host, and whether a monitor will notice; empty if the resource runs nowhere
    public Optional<Crash> crash(String resource) {
        return running.host(resource).map(host -> crash(resource, host));
    }

    /// Kills one copy, as `virsh destroy` does.
    public Crash crash(String resource, NodeName host) {
        running.crash(resource, host, time.now());
        orphans.notice();
        boolean isWatched = host(host).watches(resource);
        if (isWatched) noticeSoon(host, resource, Optional.empty());
        return new Crash(host, isWatched);
    }

    /// As `virsh start` or libvirt's autostart does.
    public void startByHand(String vm, NodeName host) {
        var observed = new Snapshot(document(), now(), _ -> Policy.CONTINUITY).observe();
        String guest =
                observed.agent(vm)
                        .flatMap(it -> it.guest(observed.parameters(vm, host)))
                        .orElse("");
        running.startByHand(vm, guest, host, now());
    }

    public record Crash(NodeName host, boolean isNoticed) {}

    /// The XML of the VM is missing on this host: a guest can arrive there, but the agent does not see it.
    public void removeDefinition(String resource, NodeName host) {
        agents.removeDefinition(resource, host);
        facts.wake();
        if (running.runs(resource, host)) noticeSoon(host, resource, Optional.empty());
    }

    public void restoreDefinition(String resource, NodeName host) {
        agents.restoreDefinition(resource, host);
        facts.wake();
        if (running.runs(resource, host)) noticeSoon(host, resource, Optional.empty());
    }

    /// Reports the running migration as aborted, as `systoled` does first.
    ///
    /// @param hasEffect false if it comes in the final pause
    public void abortMigration(String resource, boolean hasEffect) {
        for (RecordedMigration it : OperationHistories.of(document()).migrations(resource)) {
            if (!it.isDeparture() || !it.isPending()) continue;
            Host source = host(new NodeName(it.host()));
            report(
                    source.name(),
                    MigrationReport.ATTRIBUTE,
                    MigrationReport.format(
                            List.of(new AbortReason.Cancelled().report(it.transitionKey()))));
            if (hasEffect) source.departure(resource).ifPresent(source::abort);
        }
    }

    /// A migration to this host fails at once.
    public void removeDisk(String resource, NodeName host) {
        agents.removeDisk(resource, host);
        facts.wake();
    }

    public void restoreDisk(String resource, NodeName host) {
        agents.restoreDisk(resource, host);
        facts.wake();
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
        running.host(resource).ifPresent(name -> noticeSoon(name, resource, Optional.empty()));
    }

    /// The resource runs, but each monitor fails until it is restarted. A probe sees nothing.
    public void sicken(String resource) {
        agents.sicken(resource);
        running.host(resource).ifPresent(name -> noticeSoon(name, resource, Optional.empty()));
    }

    private void noticeSoon(NodeName host, String resource, Optional<Integer> exitCode) {
        host(host).reportSoon(resource, exitCode);
    }
}
