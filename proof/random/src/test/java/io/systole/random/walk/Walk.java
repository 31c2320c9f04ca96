package io.systole.random.walk;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.cib.xml.CibWriter;
import io.systole.control.ClusterView;
import io.systole.control.Drain;
import io.systole.control.FollowUp;
import io.systole.control.Migration;
import io.systole.control.ResourceSettings;
import io.systole.control.Snapshot;
import io.systole.control.Wish;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.random.continuity.Invariants;
import io.systole.rehearsal.AgentCall;
import io.systole.rehearsal.Fault;
import io.systole.rehearsal.Fault.Done;
import io.systole.rehearsal.Host;
import io.systole.rehearsal.RehearsedCluster;
import io.systole.scheduler.LiveScheduler;
import io.systole.transition.TransitionGraph;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;

/// The life of one cluster, from one seed: changes by the operator, crashes, lost hosts, and agents that fail, hang or lie.
final class Walk {
    private static final String FEATURE_SET = "3.19.0";

    /// An undisturbed cluster settles within so many transitions.
    private static final int TRANSITIONS_TO_SETTLE = 150;

    /// Agents stop failing if the cluster has not settled after so many transitions.
    private static final int FAULTY_TRANSITIONS = 40;

    private static final int FORGIVEN_ALARMS = 2;

    private static final Duration SOON = Duration.ofMinutes(1);
    private static final Duration LONGEST_SHUTDOWN = Duration.ofHours(2);

    /// A broken promise. The message has everything that is needed to reproduce it.
    static final class Broken extends AssertionError {
        private static final long serialVersionUID = 1;

        private final String what;
        private final int transition;
        private final String document;

        Broken(String what, int transition, String message, String document) {
            super(message);
            this.what = what;
            this.transition = transition;
            this.document = document;
        }

        /// The same for all breaches of one kind: without the names of this cluster.
        String kind() {
            return what.replaceAll("(the plan: \\[[^,\\]]+).*", "$1]")
                    .replaceAll("\\b(vm|svc|grp|cl)[0-9]+", "R")
                    .replaceAll("\\bn[0-9]+", "N")
                    .replaceAll("(with|order)-[0-9]+", "rule")
                    .replaceAll("[0-9]+", "#");
        }

        int transition() {
            return transition;
        }

        String document() {
            return document;
        }
    }

    /// How often agents fail.
    enum AgentFaults {
        /// Only resources crash and hosts are lost.
        NONE(0),
        /// One in so many operations fails too.
        FREQUENT(12),
        /// Only migrations fail, but often enough for a VM to run out of targets.
        MIGRATIONS(2);

        private final int failures;

        AgentFaults(int failures) {
            this.failures = failures;
        }
    }

    private final long seed;
    private final AgentFaults agentFaults;
    private final Random random;
    private final MigratableCluster configuration;
    private final RehearsedCluster cluster;
    private final StatementJudge statements;
    private final EventLog log = new EventLog();

    /// Resources that have crashed or failed since their last start.
    private final Set<String> faulty = new HashSet<>();

    private final Set<String> everFailed = new HashSet<>();
    private final Map<String, Integer> alarms = new HashMap<>();

    /// Hosts that have lost their power, which the plan under way may not know.
    private final Set<NodeName> disturbed = new HashSet<>();

    private Optional<Invariants> lastCheck = Optional.empty();
    private Element planned = Element.of("cib");
    private Instant plannedAt = Instant.EPOCH;
    private int transitionsAtEvent;

    /// Their stops don't fail: only an operator could end the former guest then.
    private final Set<String> replaced = new HashSet<>();

    private int changes;
    private boolean wasAnyUnmanaged;
    private Optional<Instant> shutdownSince = Optional.empty();

    Walk(long seed, AgentFaults agentFaults) {
        this.seed = seed;
        this.agentFaults = agentFaults;
        this.random = new Random(seed);
        this.configuration = new MigratableCluster(random);
        this.cluster =
                new RehearsedCluster(
                        configuration.document(),
                        RehearsedCluster.Setup.usual(seed).with(this::fault).with(this::decide));
        this.statements =
                new StatementJudge(cluster, seed, line -> record(() -> line), this::broken);
    }

    /// Runs until so many transitions have been carried out.
    int run(int most) {
        cluster.powerOn();
        while (cluster.transitions() < most) {
            cluster.step();
            for (String resource : configuration.singles())
                if (cluster.running().measured(resource, cluster.now()).twice() > 0)
                    broken(resource + " runs twice");
            if (isSettled()) {
                if (!followUp()) settled();
            } else if (cluster.transitions() - transitionsAtEvent > TRANSITIONS_TO_SETTLE)
                broken("the cluster does not settle");
            else if (cluster.transitions() > 3 && random.nextInt(400) == 0) event();
        }
        statements.tryPromises();
        return cluster.transitions();
    }

    private boolean isSettled() {
        return cluster.isIdle()
                && cluster.recheck().filter(cluster.now().plus(SOON)::isAfter).isEmpty();
    }

    private boolean followUp() {
        if (!FollowUp.isAwaited(cluster.document())) return false;
        var view =
                ClusterView.withoutAdvice(
                        new Snapshot(cluster.document(), cluster.now(), _ -> Policy.CONTINUITY));
        Optional<Element> due = FollowUp.due(view);
        due.ifPresent(changed -> cluster.change(cluster.document(), changed));
        return due.isPresent();
    }

    private void settled() {
        if (shutdownSince.filter(cluster.now().minus(LONGEST_SHUTDOWN)::isAfter).isPresent())
            broken("a host can't shut down");

        statements.atRest(faulty, configuration.askedAgain());
        int before = cluster.transitions();
        event();
        transitionsAtEvent = before;
    }

    // ---- Decisions.

    private TransitionGraph decide(Cib cib, Instant now, int transition) {
        planned = cib.root();
        plannedAt = now;
        var decision = LiveScheduler.decide(cib, now, Policy.CONTINUITY, transition, FEATURE_SET);
        lastCheck = Optional.empty();
        if (decision.schedule().graph().steps().isEmpty()) return decision.graph();
        var found = Invariants.check(cib, now, decision.schedule());
        if (!found.breaches().isEmpty()) broken("the plan: " + found.breaches());
        lastCheck = Optional.of(found);
        log.add(() -> "planned: " + describe(decision, found));
        return decision.graph();
    }

    private static String describe(LiveScheduler.Decision decision, Invariants found) {
        var changes = new ArrayList<String>();
        for (var change : decision.schedule().explanation().summary().changes())
            changes.add(change.verb() + " " + change.resource() + " (" + change.details() + ")");
        for (var need : found.necessaryInterruptions())
            changes.add(need.resource() + ": " + need.need());
        return String.join(", ", changes);
    }

    // ---- Agents.

    private Optional<Fault> fault(AgentCall call, NodeName host) {
        if (call.is(Task.STOP)) checkStop(call.resource(), host);
        checkDisks(call, host);
        statements.called(call, host);
        boolean mayFail =
                !statements.isTrying()
                        && cluster.transitions() > 3
                        && cluster.transitions() - transitionsAtEvent < FAULTY_TRANSITIONS;
        boolean fails =
                agentFaults.failures > 0
                        && (agentFaults != AgentFaults.MIGRATIONS || call.is(Task.MIGRATE_TO))
                        && mayFail
                        && random.nextInt(agentFaults.failures) == 0;
        Optional<Fault> fault = fails ? Optional.of(fault(call)) : Optional.empty();
        record(() ->
                "%s %s on %s%s"
                        .formatted(
                                call.action(),
                                call.resource(),
                                host,
                                fault.map(it -> ": " + it).orElse("")));
        if (fault.isPresent()) everFailed.add(call.resource());
        boolean changesHealth = call.is(Task.START) || call.is(Task.STOP) || call.is(Task.MONITOR);
        if (fault.isPresent() && (changesHealth || isCrash(fault.get())))
            faulty.add(call.resource());
        else if (call.is(Task.START) && cluster.running().hosts(call.resource()).isEmpty())
            faulty.remove(call.resource());
        return fault;
    }

    private static boolean isCrash(Fault fault) {
        return fault instanceof Fault.Fails(var done) && done == Done.CRASHED;
    }

    private Fault fault(AgentCall call) {
        if (call.is(Task.MIGRATE_TO))
            return switch (random.nextInt(8)) {
                case 0 -> new Fault.Fails(Done.EVERYTHING);
                case 1 -> new Fault.Fails(Done.CRASHED);
                case 2 -> new Fault.Fails(Done.COPY_LEFT);
                case 3 -> new Fault.Hangs();
                default -> new Fault.Fails(Done.NOTHING);
            };
        boolean isHarmless =
                call.is(Task.STOP) && (random.nextInt(4) > 0 || replaced.contains(call.resource()));
        return isHarmless
                ? new Fault.Slow(Duration.ofSeconds(random.nextInt(10)))
                : new Fault.Fails(Done.NOTHING);
    }

    /// A healthy VM that runs on one node may be stopped only for a reason that is true.
    private void checkStop(String resource, NodeName host) {
        boolean matters =
                configuration.machines().contains(resource)
                        && cluster.running().hosts(resource).equals(List.of(host))
                        && !faulty.contains(resource);
        if (!matters || lastCheck.isEmpty()) return;
        for (var exception : lastCheck.get().necessaryInterruptions())
            if (exception.resource().equals(resource)
                    && !exception.isPossibleFor(Invariants.Health.HEALTHY))
                broken(
                        "%s is stopped on %s because %s, but it was healthy"
                                .formatted(resource, host, exception.need()));
    }

    /// By what really runs, not by the plan. Storage that has failed may have to be recovered beneath its VM.
    private void checkDisks(AgentCall call, NodeName host) {
        for (var disk : configuration.disks()) {
            if (hasFailedUpTo(disk) || !cluster.running().runs(disk.machine(), host)) continue;
            boolean takesAway =
                    call.resource().equals(disk.resource())
                            && (call.is(Task.STOP) || call.is(Task.DEMOTE))
                            && serves(disk, host);
            // A VM that has failed already is believed when it says "not running".
            boolean seemsGone =
                    faulty.contains(disk.machine()) && alarms.containsKey(disk.machine());
            if (takesAway && !seemsGone && !mayLoseDisks(disk.machine(), host))
                broken(
                        "%s of %s beneath %s on %s"
                                .formatted(call.action(), disk.resource(), disk.machine(), host));
            boolean leaves =
                    call.resource().equals(disk.machine())
                            && call.is(Task.MIGRATE_TO)
                            && disk.colocated();
            var target = call.partner().filter(it -> leaves && !disturbed.contains(it));
            if (target.isPresent() && !serves(disk, target.get()))
                broken(
                        "%s migrates to %s without %s"
                                .formatted(disk.machine(), target.get(), disk.resource()));
        }
    }

    /// The disk itself, or a member before it in its group.
    private boolean hasFailedUpTo(MigratableCluster.Disk disk) {
        var disks = configuration.disks();
        return disks.subList(0, disks.indexOf(disk) + 1).stream()
                .anyMatch(it ->
                        it.machine().equals(disk.machine()) && everFailed.contains(it.resource()));
    }

    private boolean serves(MigratableCluster.Disk disk, NodeName host) {
        Role role = cluster.running().role(disk.resource(), host);
        return disk.promoted() ? role == Role.PROMOTED : role != Role.STOPPED;
    }

    private boolean mayLoseDisks(String machine, NodeName host) {
        boolean isRecovered =
                configuration.disks().stream()
                        .anyMatch(it ->
                                it.machine().equals(machine) && everFailed.contains(it.resource()));
        return lastCheck.filter(it -> it.mayEnd(machine, host, isRecovered)).isPresent();
    }

    // ---- Events.

    private void event() {
        Host host = one(cluster.hosts());
        NodeName name = host.name();
        long up = cluster.hosts().stream().filter(Host::isUp).count();
        switch (random.nextInt(23)) {
            case 0, 1, 2 -> {
                record(() -> "event: drain " + name);
                change(document -> Drain.begin(document, name, cluster.now()));
            }
            case 3, 4 -> undrain();
            case 5, 6 -> {
                if (configuration.machines().isEmpty()) return;
                String machine = one(configuration.machines());
                record(() -> "event: migrate " + machine + " to " + name);
                change(document -> Migration.begin(document, machine, name, cluster.now()));
            }
            case 7 -> {
                String resource = one(configuration.singles());
                record(() -> "event: " + resource + " crashes");
                faulty.add(resource);
                cluster.crash(resource);
            }
            case 8 -> {
                if (!host.isUp() || up <= 1) return;
                record(() -> "event: " + name + " loses its power");
                cluster.losePower(name);
                disturbed.add(name);
                shutdownSince = Optional.empty();
            }
            case 9 -> {
                for (Host other : cluster.hosts()) if (!other.isUp()) cluster.boot(other.name());
                record(() -> "event: all hosts boot");
                shutdownSince = Optional.empty();
            }
            case 10 -> {
                record(() -> "event: an hour passes");
                cluster.runTo(cluster.now().plusSeconds(3600));
            }
            case 11 -> {
                if (!host.isUp() || up <= 1) return;
                record(() -> "event: " + name + " is to shut down");
                cluster.shutDown(name);
            }
            case 12 -> {
                record(() -> "event: the controller of " + name + " dies");
                // The end of a stop that is under way is never reported.
                for (Host.Call call : host.calls())
                    if (call.call().is(Task.STOP)) faulty.add(call.call().resource());
                cluster.killController(name);
            }
            case 13, 14 -> {
                String resource = one(configuration.resources());
                record(() -> "event: ban " + resource + " from " + name);
                change(document ->
                        new Wish(Wish.Kind.AVOID, name, Optional.empty()).in(document, resource));
            }
            case 15 -> {
                String resource = one(configuration.resources());
                record(() -> "event: unmanage " + resource);
                wasAnyUnmanaged = true;
                change(document -> ResourceSettings.managed(document, resource, false));
            }
            case 16 -> {
                record(() -> "event: manage all, and end all bans");
                for (String resource : configuration.resources())
                    change(document ->
                            ResourceSettings.managed(
                                    Wish.removed(document, resource), resource, true));
            }
            case 18, 19 -> falseAlarm();
            case 21, 22 -> changeParameter();
            case 20 -> {
                String resource = one(configuration.singles());
                record(() -> "event: " + resource + " falls sick");
                faulty.add(resource);
                everFailed.add(resource);
                cluster.sicken(resource);
            }
            default -> {
                String any = one(configuration.singles());
                record(() -> "event: clean up " + any);
                // Only the history tells a paused copy from the VM itself.
                for (Host other : cluster.hosts())
                    if (cluster.running().isThere(any, other.name())
                            && !cluster.running().runs(any, other.name())
                            && everFailed.contains(any)) faulty.add(any);
                cluster.cleanUp(any);
            }
        }
    }

    /// The resource stays healthy, so it must not be stopped. Often something else happens while its host is asked.
    private void falseAlarm() {
        if (configuration.askedAgain().isEmpty() || !isSettled()) return;
        String resource = one(configuration.askedAgain());
        if (alarms.merge(resource, 1, Integer::sum) > FORGIVEN_ALARMS) return;
        int timeouts = random.nextInt(4);
        record(() -> "event: false alarm of " + resource + ", timeouts: " + timeouts);
        if (timeouts == 0) cluster.falseAlarm(resource);
        else cluster.hangMonitor(resource, timeouts);
        if (random.nextBoolean()) return;
        cluster.runTo(cluster.now().plusSeconds(8 + random.nextInt(30)));
        event();
    }

    /// Only a change that names another guest may restart the VM. Nothing else is done until the host has been asked for
    /// that: after a clean-up or the death of its controller it can't know the former guest, under any scheduler.
    private void changeParameter() {
        if (configuration.keptOnChange().isEmpty()) return;
        String machine = one(configuration.keptOnChange());
        boolean isOtherGuest =
                random.nextInt(3) == 0
                        && isSettled()
                        && !wasAnyUnmanaged
                        && !everFailed.contains(machine)
                        && cluster.hosts().stream().allMatch(Host::isUp);
        String parameter = isOtherGuest ? "config" : "migration_speed";
        record(() -> "event: " + parameter + " of " + machine + " changes");
        change(document ->
                ResourceSettings.withParameter(
                        document, machine, parameter, Integer.toString(++changes)));
        if (!isOtherGuest) return;
        replaced.add(machine);
        faulty.add(machine);
        cluster.runTo(cluster.now().plus(Duration.ofMinutes(10)));
        replaced.remove(machine);
    }

    private void change(UnaryOperator<Element> edit) {
        Element document = cluster.document();
        cluster.change(document, edit.apply(document));
    }

    private void undrain() {
        for (Host host : cluster.hosts()) {
            if (!Drain.isOn(cluster.document(), host.name())) continue;
            record(() -> "event: undrain " + host.name());
            change(document -> Drain.end(document, host.name(), cluster.now()));
            return;
        }
    }

    // ---- Helpers.

    private <T> T one(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    private void record(java.util.function.Supplier<String> line) {
        String at = cluster.now().toString();
        log.add(() -> at + " " + line.get());
    }

    private void broken(String what) {
        var running = new ArrayList<String>();
        for (String resource : configuration.singles())
            running.add(resource + " on " + cluster.running().hosts(resource));
        throw new Broken(
                what,
                cluster.transitions(),
                "seed %d, transition %d: %s%nreally running: %s%nrecent events:%n  %s"
                        .formatted(seed, cluster.transitions(), what, running, log),
                CibWriter.write(
                        planned.with("execution-date", Long.toString(plannedAt.getEpochSecond()))));
    }
}
