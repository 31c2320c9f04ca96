package io.systole.random.simulation;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.CibWriter;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.PublishedFacts;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.PendingChanges;
import io.systole.model.Behavior;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.random.continuity.Invariants;
import io.systole.scheduler.LiveScheduler;
import io.systole.simulated.AgentCall;
import io.systole.simulated.Fault;
import io.systole.simulated.Faults;
import io.systole.simulated.SchedulerCall;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import io.systole.transition.TransitionGraph;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// A simulated cluster under `continuity` in which each plan, each operation and each statement is judged. Every method throws
/// a [Finding] at the first broken promise.
final class JudgedCluster {
    /// An undisturbed cluster settles within so many transitions.
    private static final int TRANSITIONS_TO_SETTLE = 150;

    private static final int MAX_STEPS_IN_PLACE = 1000;
    private static final Fault LONG_MIGRATION = new Fault.Slow(Duration.ofMinutes(10));

    private static final Duration SOON = Duration.ofSeconds(61);

    /// A plan that is the first of several asks for the next one within this time.
    private static final Duration NEXT_PLAN = Duration.ofSeconds(3);

    /// A plan that has passed.
    ///
    /// @param verdict empty if the scheduler has nothing to do
    record Plan(TransitionGraph graph, Optional<Invariants> verdict) {}

    private final Element configuration;
    private final long pace;
    private final Faults faults;
    private final Layout layout;
    private final SimulatedCluster cluster;
    private final Health health = new Health();
    private final OperationJudge operations;
    private final EventJudge events;
    private final StatusJudge status;
    private final TimelineJudge timeline;
    private final CheckJudge checks;
    private final DependencyJudge dependencies;
    private final DelayJudge delays;
    private final CrashJudge crashes;
    private final RequestJudge requests;
    private final StorageJudge storage;
    private final PowerJudge power;
    private final FencingJudge fencings;
    private final ForeignGuestJudge foreignGuests;
    private final Hardware hardware;
    private final DeclaredRoom room;
    private final HardwareJudge sizes;
    private final EventPlayer player;
    private final ScriptRecorder recorder;
    private final EventLog log = new EventLog();

    private final List<Plan> plans = new ArrayList<>();
    private Optional<Invariants> lastCheck = Optional.empty();
    private Element planned = Element.of("cib");
    private Instant plannedAt = Instant.EPOCH;
    private Optional<NodeName> coordinator = Optional.empty();
    private int transitionsAtRest;
    private int stepsInPlace;
    private Optional<Event> misreading = Optional.empty();

    /// Switches all hosts on.
    JudgedCluster(Element configuration, long pace, Faults faults) {
        this.configuration = configuration;
        this.pace = pace;
        this.faults = faults;
        layout = Layout.of(TrueStorage.withAllConstraints(configuration));
        cluster =
                new SimulatedCluster(
                        configuration,
                        SimulatedCluster.Setup.usual(pace).with(this::called).with(this::decide));
        TrueStorage.in(configuration).forEach((vm, it) -> cluster.storage().putDisks(vm, it.id()));
        room = new DeclaredRoom(cluster, layout, configuration);
        operations = new OperationJudge(layout, cluster.running(), health, this::broken);
        events = new EventJudge(cluster, health, this::broken);
        status = new StatusJudge(cluster, layout, health, this::pass, this::broken);
        timeline = new TimelineJudge(cluster, layout, health, this::broken);
        dependencies = new DependencyJudge(cluster, layout, health, this::broken);
        delays = new DelayJudge(cluster, layout, health, room, this::broken);
        crashes = new CrashJudge(cluster, layout, health, this::broken);
        hardware = new Hardware(cluster, layout);
        sizes = new HardwareJudge(cluster, layout, health, hardware, room, this::broken);
        requests = new RequestJudge(cluster, layout, health, hardware, room, this::broken);
        storage = new StorageJudge(cluster, health, this::broken);
        power = new PowerJudge(cluster, layout, room, health, this::broken);
        fencings = new FencingJudge(cluster, health, this::broken);
        foreignGuests = new ForeignGuestJudge(cluster, health, this::broken);
        checks = new CheckJudge(cluster, this::broken);
        player = new EventPlayer(cluster, layout, health, events, checks);
        recorder = new ScriptRecorder(cluster.now());
        cluster.powerOn();
    }

    SimulatedCluster cluster() {
        return cluster;
    }

    Layout layout() {
        return layout;
    }

    DeclaredRoom room() {
        return room;
    }

    Health health() {
        return health;
    }

    StatusJudge status() {
        return status;
    }

    List<Plan> plans() {
        return List.copyOf(plans);
    }

    /// Takes over the first plans of another run that begins alike, to save their time.
    void reuse(List<Plan> known) {
        plans.addAll(known);
    }

    /// What has happened so far.
    Script script() {
        return new Script(configuration, pace, recorder.events());
    }

    // ---- Time.

    enum Progress {
        BUSY,
        /// The operator's daemon has continued a request.
        FOLLOWED_UP,
        AT_REST
    }

    /// Advances to the next thing that happens.
    Progress step() {
        var leaving = operations.machinesOnLeavingHosts();
        stepsInPlace =
                cluster.nextEvent().isAfter(cluster.now()) || cluster.isIdle()
                        ? 0
                        : stepsInPlace + 1;
        if (stepsInPlace > MAX_STEPS_IN_PLACE) broken("the controller is stuck");
        var carriedOut = lastCheck;
        advance(cluster.nextEvent());
        leaving.forEach((vm, host) -> {
            if (!cluster.host(host).isUp() && carriedOut.filter(it -> it.isGone(host)).isEmpty())
                operations.leftBehind(vm, host);
        });
        recorder.stepped();
        operations.checkEffects(cluster.now());
        if (isIdleFor(NEXT_PLAN)) status.checkMonitors();
        if (!isSettled()) {
            if (transitionsSinceRest() > TRANSITIONS_TO_SETTLE)
                broken("the cluster does not settle");
            return Progress.BUSY;
        }
        if (followUp()) {
            recorder.reached(cluster.now());
            recorder.add(Event.of(Event.Kind.FOLLOW_UP), cluster.now());
            return Progress.FOLLOWED_UP;
        }
        checks.atRest();
        dependencies.atRest();
        power.atRest();
        fencings.atRest();
        health.atRest();
        transitionsAtRest = cluster.transitions();
        recorder.add(Event.of(Event.Kind.SETTLE), cluster.now());
        return Progress.AT_REST;
    }

    private void pass(Duration time) {
        Instant end = cluster.now().plus(time);
        advance(cluster.now());
        // With nothing to come, the next event is now.
        for (int inPlace = 0; inPlace < 2 && cluster.nextEvent().isBefore(end); ) {
            inPlace = cluster.nextEvent().isAfter(cluster.now()) ? 0 : inPlace + 1;
            advance(cluster.nextEvent());
        }
        advance(end);
    }

    /// A drain stops at a service that it has broken, until an operator cleans that up.
    private void passWithoutSuspicions(Duration time) {
        if (cluster.isIdle() && cluster.migrations().isEmpty())
            for (var it :
                    new Snapshot(cluster.document(), cluster.now(), _ -> Policy.CONTINUITY)
                            .observe()
                            .suspectedHosts()) {
                cluster.services().repair(it.vm());
                player.perform(Event.of(Event.Kind.CLEAN_UP, it.vm()));
            }
        pass(time);
    }

    /// A new DC may call an agent at the instant of its election.
    private void noticeElection() {
        if (!cluster.coordinator().equals(coordinator)) health.lastControllerLoss = cluster.now();
        coordinator = cluster.coordinator();
    }

    /// @param next not after the next event
    private void advance(Instant next) {
        delays.passes(Duration.between(cluster.now(), next));
        crashes.passesUntil(next);
        health.everFaulty.addAll(health.faulty);
        coordinator = cluster.coordinator();
        long members = members();
        List<SimulatedHost.Call> calls =
                cluster.hosts().stream().flatMap(it -> it.calls().stream()).toList();
        fencings.update();
        cluster.runTo(next);
        fencings.update();
        noticeElection();
        if (members() > members) delays.reset();
        if (health.isSupervised) calls.forEach(this::noticeAbort);
        hardware.report();
        foreignGuests.update();
        player.noteFrozen();
        storage.update();
        power.update();
        dependencies.update();
        requests.update();
    }

    private long members() {
        return cluster.hosts().stream().filter(SimulatedHost::isUp).count();
    }

    private void noticeAbort(SimulatedHost.Call call) {
        String vm = call.call().resource();
        if (!call.call().is(Task.MIGRATE_TO)
                || !call.due().isAfter(cluster.now())
                || cluster.migrations().containsKey(vm)) return;
        health.everFailed.add(vm);
        cluster.running().host(vm).ifPresent(source -> health.failedDepartures.put(vm, source));
    }

    /// The judgement costs several plans, so a random walk leaves it out at times.
    void judgeAtRest() {
        events.atRest();
        timeline.atRest();
        status.atRest();
        if (!health.drained.isEmpty())
            requests.checkReport(
                    ClusterView.withoutAdvice(
                            new Snapshot(
                                    cluster.document(),
                                    cluster.now(),
                                    _ -> Policy.CONTINUITY,
                                    cluster.reports())));
    }

    int transitionsSinceRest() {
        return cluster.transitions() - transitionsAtRest;
    }

    boolean isSettled() {
        return isIdleFor(SOON);
    }

    /// No host is up, and none will boot by itself.
    boolean isSwitchedOff() {
        return cluster.hosts().stream().noneMatch(SimulatedHost::isUp)
                && cluster.nextEvent().equals(cluster.now());
    }

    private boolean isIdleFor(Duration time) {
        return cluster.isIdle()
                && cluster.recheck().filter(cluster.now().plus(time)::isAfter).isEmpty();
    }

    private boolean followUp() {
        if (!PendingChanges.hasUnfinishedRequests(cluster.document())) return false;
        var view =
                ClusterView.withoutAdvice(
                        new Snapshot(cluster.document(), cluster.now(), _ -> Policy.CONTINUITY));
        Optional<Element> due = PendingChanges.due(view);
        due.ifPresent(changed -> cluster.change(cluster.document(), changed));
        return due.isPresent();
    }

    // ---- Events.

    void apply(Event.Kind kind, Object... arguments) {
        apply(Event.of(kind, arguments));
    }

    void apply(Event event) {
        recorder.reached(cluster.now());
        log(() -> "event: " + event);
        delays.before(event);
        crashes.before(event);
        storage.before(event);
        power.before(event);
        fencings.before(event);
        try {
            perform(event);
        } finally {
            if (event.kind() != Event.Kind.SETTLE) recorder.add(event, cluster.now());
        }
        operations.checkEffects(cluster.now());
    }

    /// The events that concern time and the judges.
    private void perform(Event event) {
        switch (event.kind()) {
            case SETTLE -> {
                while (step() != Progress.AT_REST)
                    if (isSwitchedOff())
                        throw new IllegalStateException(
                                "no host is up, so the cluster can't settle");
                judgeAtRest();
            }
            case WAIT -> pass(event.duration(0));
            case WITHOUT -> health.policy = health.policy.without(Behavior.valueOf(event.text(0)));
            case MISREAD -> misreading = Optional.of(event);
            case OVERLOOK_LOSSES -> timeline.overlookLosses();
            case MEASURE -> hardware.measure(event.arguments());
            case OLD_PROCESSOR -> hardware.makeOld(event.host(0));
            case START_FOREIGN_GUEST ->
                    foreignGuests.start(
                            event.host(0),
                            event.text(1),
                            /* isReported= */ event.arguments().size() < 3);
            case END_FOREIGN_GUESTS -> foreignGuests.endAll();
            case FOLLOW_UP -> followUp();
            case EXPECT_CONTROL -> status.expectControl(event.text(0));
            case EXPECT_SERVICE -> status.expectService();
            case EXPECT_DRAINS -> requests.expectEnd(this::passWithoutSuspicions);
            case EXPECT_RETURN -> {
                status.recover();
                power.expectReturn();
            }
            case RECOVER -> {
                status.recover();
                if (isSettled()) power.atRest();
            }
            case COMPARE_VERDICTS -> status.compareVerdicts();
            case FOLLOW_ADVICE -> new StorageAdviceJudge(cluster, this::broken).followAdvice();
            case TRY_LOSS -> status.tryLoss(event.host(0));
            case TRY_SHUTDOWN -> {
                player.drain(event.host(0));
                status.tryShutdown();
            }
            default -> player.perform(event);
        }
    }

    EventPlayer player() {
        return player;
    }

    // ---- Plans and operations.

    private TransitionGraph decide(Cib cib, Instant now, int transition) {
        planned = cib.root();
        plannedAt = now;
        if (plans.size() < transition) plans.add(plan(cib, now, transition));
        lastCheck = plans.get(transition - 1).verdict();
        sizes.planned(planned, plans.get(transition - 1).graph());
        power.planned(plans.get(transition - 1).graph());
        return plans.get(transition - 1).graph();
    }

    private Plan plan(Cib cib, Instant now, int transition) {
        Cib seen =
                misreading
                        .map(it ->
                                ResourceSettings.with(
                                        cib.root(), it.text(0), it.text(1), it.text(2)))
                        .map(it -> CibReader.fromTree(it, cib))
                        .orElse(cib);
        var decision =
                LiveScheduler.decide(
                        seen, now, health.policy, transition, SchedulerCall.FEATURE_SET);
        sizes.checkStarts(decision.schedule());
        if (decision.schedule().graph().steps().isEmpty())
            return new Plan(decision.graph(), Optional.empty());
        Element complete = TrueStorage.withExactConstraints(cib.root());
        var found =
                Invariants.check(
                        complete == cib.root() ? cib : CibReader.fromTree(complete, cib),
                        now,
                        decision.schedule(),
                        it ->
                                !cluster.running().hosts(it).isEmpty()
                                        && ActiveOnHost.hosts(cib.root(), it).isEmpty());
        health.tally.add(found.tally());
        if (!found.breaches().isEmpty()) broken("the plan: " + found.breaches());
        log.add(() -> "planned: " + describe(decision, found));
        return new Plan(decision.graph(), Optional.of(found));
    }

    private static String describe(LiveScheduler.Decision decision, Invariants found) {
        var changes = new ArrayList<String>();
        for (var change : decision.schedule().explanation().summary().changes())
            changes.add(change.verb() + " " + change.resource() + " (" + change.details() + ")");
        for (var need : found.necessaryInterruptions())
            changes.add(need.resource() + ": " + need.need());
        return String.join(", ", changes);
    }

    private Optional<Fault> called(AgentCall call, NodeName host) {
        String resource = call.resource();
        noticeElection();
        operations.checkEffects(cluster.now());
        operations.check(call, host, lastCheck, power.isPlanOfShutdown());
        foreignGuests.called(call, host, layout, power.isPlanOfShutdown());
        events.called(call, host);
        timeline.called(call, host);
        dependencies.update();
        dependencies.called(call, host);
        delays.called(call);

        crashes.called(call);
        checks.called(call);
        power.called(call, host);
        if (call.is(Task.START)) {
            disksOf(resource).forEach(it -> storage.starts(it, host, plannedAt));
            sizes.arrives(resource, host, host);
            hardware.started(resource, host);
            health.unawaited.remove(resource);
            health.failedStops.remove(resource);
        }
        if (call.is(Task.MIGRATE_TO)) checkTarget(resource, host, call.partner().orElseThrow());
        Optional<Fault> chosen = faults.of(call, host);
        recorder.called(call, host, chosen);
        boolean isRefused =
                call.is(Task.MIGRATE_TO)
                        && health.incompatible.contains(
                                new Health.Place(resource, call.partner().orElseThrow()));
        Optional<Fault> fault =
                isRefused ? Optional.of(new Fault.Fails(Fault.Done.NOTHING)) : chosen;
        log(() -> Script.nameOf(call, host) + " " + Outcome.of(fault));
        boolean hangs = storage.called(call, host, fault.isPresent());
        boolean departs = call.is(Task.MIGRATE_TO) && cluster.running().runs(resource, host);
        note(call, host, hangs ? fault.or(() -> Optional.of(new Fault.Hangs())) : fault, departs);
        return health.isSupervised && departs ? fault.or(() -> Optional.of(LONG_MIGRATION)) : fault;
    }

    /// Notes in [Health] what follows from a call.
    private void note(AgentCall call, NodeName host, Optional<Fault> fault, boolean departs) {
        String resource = call.resource();
        if (call.action().changesState()) health.lastChanges.put(resource, cluster.now());
        if (fault.isPresent()) health.everFailed.add(resource);
        boolean isUndefined = health.undefined.contains(new Health.Place(resource, host));
        if (call.is(Task.START) && isUndefined) health.everFaulty.add(resource);
        if (call.is(Task.START) && (isUndefined || fault.isPresent()))
            health.failedStarts.add(resource);
        if ((call.is(Task.START) && (isUndefined || fault.isPresent()))
                || (call.is(Task.STOP)
                        && health.faulty.contains(resource)
                        && hasThreshold(resource)))
            health.failedOn.add(new Health.Place(resource, host));
        if (call.is(Task.MIGRATE_TO)) health.hanging.remove(resource);
        if (call.is(Task.MIGRATE_TO) && fault.orElse(null) instanceof Fault.Hangs)
            health.hanging.add(resource);
        // A new DC may repeat a migration whose VM has left. That is no new evidence.

        if (departs || call.is(Task.START)) health.failedDepartures.remove(resource);
        if (call.is(Task.MIGRATE_TO) && fault.isPresent())
            health.failedDepartures.put(resource, host);
        if (call.is(Task.STOP) && fault.orElse(null) instanceof Fault.Fails)
            health.unclean.add(host);
        boolean changesHealth =
                call.is(Task.START)
                        || call.is(Task.STOP)
                        || call.is(Task.MONITOR)
                        || layout.blocksOnFailure();
        if (fault.isPresent() && (changesHealth || isCrash(fault.get())))
            health.faulty.add(resource);
        else if (call.is(Task.START) && cluster.running().hosts(resource).isEmpty())
            health.faulty.remove(resource);
    }

    /// Judged by the input of the plan. A host that can't wait any longer may send a VM anywhere.
    private void checkTarget(String vm, NodeName source, NodeName target) {
        sizes.migrates(vm, source, target);
        disksOf(vm).forEach(it -> storage.migrates(it, source, target, plannedAt));
        boolean isUnfit = PublishedFacts.of(planned, target).contains(vm + " definition-missing ");
        boolean canWait = !health.unclean.contains(source) && !health.leaving.contains(source);
        if (isUnfit && canWait && !health.forced.contains(vm))
            broken("%s migrates to %s, which is unfit".formatted(vm, target));
    }

    private Stream<Layout.Disk> disksOf(String vm) {
        return layout.disks().stream()
                .filter(it ->
                        it.machine().equals(vm)
                                && ResourceSettings.value(configuration, vm, "uses-storage")
                                        .isEmpty());
    }

    private boolean hasThreshold(String resource) {
        return ResourceSettings.value(configuration, resource, "migration-threshold").isPresent();
    }

    private static boolean isCrash(Fault fault) {
        return fault instanceof Fault.Fails(var done) && done == Fault.Done.CRASHED;
    }

    private void log(Supplier<String> line) {
        Instant at = cluster.now();
        log.add(() -> at + " " + line.get());
    }

    private void broken(String what) {
        var running = new ArrayList<String>();
        for (String resource : layout.singles())
            running.add(resource + " on " + cluster.running().hosts(resource));
        throw new Finding(
                what,
                "really running: %s%nrecent events:%n  %s".formatted(running, log),
                CibWriter.write(
                        planned.with("execution-date", Long.toString(plannedAt.getEpochSecond()))));
    }
}
