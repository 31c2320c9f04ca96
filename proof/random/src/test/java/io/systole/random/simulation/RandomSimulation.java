package io.systole.random.simulation;

import io.systole.control.cluster.edit.Drain;
import io.systole.model.NodeName;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.random.promise.Tally;
import io.systole.random.simulation.Event.Kind;
import io.systole.simulated.AgentCall;
import io.systole.simulated.Fault;
import io.systole.simulated.Fault.Done;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// Draws the life of one cluster from one seed: changes by the operator, crashes, lost hosts, and agents that fail, hang or lie.
final class RandomSimulation {
    /// Agents stop failing if the cluster has not settled after so many transitions.
    private static final int FAULTY_TRANSITIONS = 40;

    private static final int FORGIVEN_ALARMS = 2;

    /// The status is judged in one of so many states of rest.
    private static final int SAMPLE = 4;

    /// The verdicts of all commands are compared in one of so many states of rest.
    private static final int VERDICTS = Integer.getInteger("systole.simulation.verdicts", 50);

    /// A host joins in one of so many steps during a migration away from the DC.
    private static final int JOINS = 8;

    /// There each second is a step.
    private static final int JOINS_IN_LONG_MIGRATIONS = 4000;

    /// Something fails in one of so many seconds of a long migration.
    private static final int FAILURES_IN_MIGRATIONS = 500;

    /// How often agents fail.
    private enum AgentFaults {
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

        static AgentFaults of(long seed) {
            if (seed % 2 == 0) return FREQUENT;
            return seed % 8 == 1 ? NONE : MIGRATIONS;
        }
    }

    private final AgentFaults agentFaults;
    private final Random random;
    private final Random samples;
    private final Random joins;
    private final Random verdicts;

    /// Present if the hosts report their facts.
    private final Optional<Random> defects;

    /// Present if constraints with storage are missing.
    private final Optional<Random> advice;

    /// Present if the VMs have checks.
    private final Optional<Random> services;

    /// Present if storage may hang or be behind, and the power may fail.
    private final Optional<Random> site;

    /// Present if guests outside the cluster come and go.
    private final Optional<Random> strangers;

    private final Map<String, NodeName> missingDefinitions = new TreeMap<>();
    private final JudgedCluster judged;
    private final SimulatedCluster cluster;
    private final Layout layout;
    private final Map<String, Integer> alarms = new HashMap<>();

    /// No stop fails meanwhile, nor that of a dependant: without fencing, only an operator could end the former guest then.
    private boolean isReplacingGuest;

    /// Whether the hosts report their facts and memory, and migrations are supervised.
    private final boolean isInstallation;

    /// The share of all hosts' memory that the resources need; 0 if that is unknown.
    private double load;

    private int changes;
    private boolean isInSiteEvent;
    private boolean wasAnyUnmanaged;
    private boolean isTryingPromises;

    RandomSimulation(long seed) {
        agentFaults = AgentFaults.of(seed);
        // Neighbouring seeds of a Random begin with nearly the same number.
        var seeds = new SplittableRandom(seed);
        random = new Random(seeds.nextLong());
        samples = new Random(seeds.nextLong());
        joins = new Random(seeds.nextLong());
        verdicts = new Random(seeds.nextLong());
        var generated = new MigratableCluster(random);
        advice = Optional.of(new Random(seeds.nextLong())).filter(_ -> seed % 23 < 10);
        judged =
                new JudgedCluster(
                        (advice.isPresent() ? generated.withUntiedStorage() : generated).document(),
                        seed,
                        this::fault);
        cluster = judged.cluster();
        layout = judged.layout();
        isInstallation = seed % 29 < 20;
        defects = Optional.of(new Random(seeds.nextLong())).filter(_ -> seed % 3 == 0);
        if (isInstallation || defects.isPresent()) judged.apply(Kind.REPORT_FACTS, 0);
        if (isInstallation || seed % 7 < 3) judged.apply(Kind.SUPERVISE);
        if (seed % 11 < 2 && cluster.hosts().size() > 2)
            judged.apply(
                    Kind.INCOMPATIBLE, layout.machines().getLast(), one(cluster.hosts()).name());
        site = Optional.of(new Random(seeds.nextLong())).filter(_ -> seed % 13 < 7);
        if (seed % 13 < 2) judged.apply(Kind.LIMIT_STARTS, 1 + seed % 13);
        boolean isTight = seed % 31 < 7;
        if (isInstallation || isTight || seed % 17 < 9)
            measure(new Random(seeds.nextLong()), isTight);
        if (layout.hasUtilization()) load = judged.room().load();
        if (seed % 19 < 3) judged.apply(Kind.OLD_PROCESSOR, cluster.hosts().getLast().name());
        services = Optional.of(new Random(seeds.nextLong())).filter(_ -> seed % 5 < 2);
        services.ifPresent(choices -> {
            for (String vm : layout.machines())
                judged.apply(
                        Kind.CHECK,
                        vm,
                        List.of("packaged", "guest", "own").get(choices.nextInt(3)));
            if (choices.nextInt(3) == 0)
                judged.apply(Kind.BREAK_SERVICE, layout.machines().getFirst());
        });
        strangers =
                Optional.of(new Random(seeds.nextLong()))
                        .filter(_ ->
                                isInstallation && seed % 41 < 20 && !layout.mounts().isEmpty());
        if (seed % 37 < 6) removeAgents(new Random(seeds.nextLong()));
    }

    /// One host lacks the agent of all VMs, as one without libvirt does, or that of one resource.
    private void removeAgents(Random choices) {
        NodeName host = cluster.hosts().get(choices.nextInt(cluster.hosts().size())).name();
        for (String resource :
                choices.nextBoolean()
                        ? layout.machines()
                        : List.of(layout.singles().get(choices.nextInt(layout.singles().size()))))
            judged.apply(Kind.REMOVE_AGENT, resource, host);
    }

    /// A host is drained beneath a guest that the cluster does not know.
    private void drainBesideForeignGuest(Random choices) {
        String mount = layout.mounts().get(choices.nextInt(layout.mounts().size()));
        List<NodeName> hosts = cluster.running().hosts(mount);
        if (hosts.isEmpty() || choices.nextInt(3) > 0) return;
        NodeName host = hosts.get(choices.nextInt(hosts.size()));
        judged.apply(Kind.START_FOREIGN_GUEST, host, mount);
        judged.apply(Kind.DRAIN, host);
        passWithEvent(Duration.ofMinutes(1 + choices.nextInt(30)), choices);
        judged.apply(Kind.END_FOREIGN_GUESTS);
    }

    /// The hosts differ, and together have between once and three times the memory of the VMs, or at most a third more.
    private void measure(Random choices, boolean isTight) {
        var amounts = new ArrayList<String>();
        int total = 0;
        for (String vm : layout.machines()) {
            int size = 1024 * (1 + choices.nextInt(16));
            amounts.add(vm + "=" + size);
            total += size;
        }
        int share = Math.ceilDiv(total, cluster.hosts().size());
        int capacity = 0;
        for (SimulatedHost host : cluster.hosts()) {
            int memory = share + choices.nextInt(isTight ? share / 3 : 2 * share);
            amounts.add(host.name() + "=" + memory);
            capacity += memory;
        }
        load = (double) total / capacity;
        judged.apply(Kind.MEASURE, amounts.toArray());
    }

    /// Runs until so many transitions have been carried out.
    ///
    /// @throws Finding if a promise is broken
    void run(int most) {
        while (cluster.transitions() < most)
            switch (judged.step()) {
                case AT_REST -> {
                    if (samples.nextInt(SAMPLE) == 0) judged.judgeAtRest();
                    if (verdicts.nextInt(VERDICTS) == 0) judged.apply(Kind.COMPARE_VERDICTS);
                    if (advice.filter(it -> it.nextInt(30) == 0).isPresent())
                        judged.apply(Kind.FOLLOW_ADVICE);
                    strangers.ifPresent(this::drainBesideForeignGuest);
                    defects.ifPresent(this::changeDefinition);
                    services.ifPresent(it ->
                            judged.apply(
                                    Kind.LOSE_SERVICE,
                                    layout.machines().get(it.nextInt(layout.machines().size()))));
                    event();
                }
                case BUSY -> {
                    if (judged.isSwitchedOff()) judged.apply(Kind.BOOT_ALL);
                    else if (cluster.transitions() > 3 && random.nextInt(400) == 0) event();
                    else if (isMigratingLong() && random.nextInt(FAILURES_IN_MIGRATIONS) == 0)
                        failure();
                    else if (isLeavingDc()
                            && joins.nextInt(isMigratingLong() ? JOINS_IN_LONG_MIGRATIONS : JOINS)
                                    == 0) join();
                }
                case FOLLOWED_UP -> {}
            }
        tryPromises();
    }

    boolean isInstallation() {
        return isInstallation;
    }

    boolean isNearlyFull() {
        return load >= 0.75;
    }

    Tally tally() {
        return judged.health().tally;
    }

    int transitions() {
        return cluster.transitions();
    }

    Script script() {
        return judged.script();
    }

    /// For the end of a walk, because it takes hosts away.
    private void tryPromises() {
        isTryingPromises = true;
        missingDefinitions.forEach((vm, host) -> judged.apply(Kind.RESTORE_XML, vm, host));
        if (samples.nextBoolean()) judged.apply(Kind.BOOT_ALL);
        judged.apply(Kind.RECOVER);
        judged.apply(Kind.EXPECT_DRAINS);
        List<NodeName> mayLose = judged.status().mayLose();
        List<SimulatedHost> hosts = cluster.hosts();
        if (mayLose.isEmpty())
            judged.apply(Kind.TRY_SHUTDOWN, hosts.get(samples.nextInt(hosts.size())).name());
        else judged.apply(Kind.TRY_LOSS, mayLose.get(samples.nextInt(mayLose.size())));
    }

    // ---- Agents.

    private Optional<Fault> fault(AgentCall call, NodeName host) {
        boolean fails =
                agentFaults.failures > 0
                        && (agentFaults != AgentFaults.MIGRATIONS || call.is(Task.MIGRATE_TO))
                        && !isTryingPromises
                        && cluster.transitions() > 3
                        && judged.transitionsSinceRest() < FAULTY_TRANSITIONS
                        && random.nextInt(agentFaults.failures) == 0;
        return fails ? Optional.of(fault(call)) : Optional.empty();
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
        boolean isHarmless = call.is(Task.STOP) && (random.nextInt(4) > 0 || isReplacingGuest);
        return isHarmless
                ? new Fault.Slow(Duration.ofSeconds(random.nextInt(10)))
                : new Fault.Fails(Done.NOTHING);
    }

    // ---- Events.

    private void event() {
        if (site.isPresent() && !isInSiteEvent && site.get().nextInt(4) == 0) {
            isInSiteEvent = true;
            siteEvent(site.get());
            isInSiteEvent = false;
        } else ordinaryEvent();
    }

    private void siteEvent(Random choices) {
        Duration length =
                Duration.ofSeconds(List.of(15, 45, 150, 400, 900, 2400).get(choices.nextInt(6)));
        if (!layout.mounts().isEmpty() && choices.nextInt(4) > 0) {
            if (choices.nextInt(5) == 0)
                judged.apply(
                        Kind.HANG_STORAGE,
                        one(layout.mounts()),
                        length.toMillis(),
                        one(cluster.hosts()).name());
            else judged.apply(Kind.HANG_STORAGE, one(layout.mounts()), length.toMillis());
            passWithEvent(length.plusSeconds(1), choices);
            pass(Duration.ofMinutes(1));
        } else if (!layout.replicated().isEmpty() && choices.nextInt(4) > 0) {
            String disk = one(layout.replicated());
            List<NodeName> copies = cluster.running().hosts(disk);
            List<NodeName> secondaries =
                    copies.stream()
                            .filter(it ->
                                    cluster.running().role(disk, it) != Role.PROMOTED
                                            || choices.nextInt(3) == 0)
                            .toList();
            if (copies.size() < 2 || secondaries.isEmpty()) return;
            judged.apply(
                    choices.nextBoolean() ? Kind.RESYNC : Kind.DISCONNECT,
                    disk,
                    one(secondaries),
                    length.toMillis());
            judged.apply(Kind.DRAIN, one(copies));
            if (choices.nextInt(3) == 0) judged.apply(Kind.CRASH, one(layout.machines()));
            passWithEvent(length, choices);
        } else powerFailure(choices);
    }

    /// The shutdown is cancelled, or the hosts go off and boot in a random order.
    private void powerFailure(Random choices) {
        judged.apply(Kind.SHUT_DOWN_CLUSTER);
        passWithEvent(Duration.ofSeconds(1 + choices.nextInt(10)), choices);
        if (choices.nextInt(4) > 0 && !judged.isSwitchedOff()) judged.apply(Kind.RECOVER);
        if (choices.nextInt(3) == 0) judged.apply(Kind.CANCEL_SHUTDOWN);
        else {
            var hosts = new ArrayList<>(cluster.hosts());
            for (SimulatedHost it : hosts)
                if (it.isUp() && choices.nextBoolean()) judged.apply(Kind.SHUT_DOWN, it.name());
            pass(Duration.ofSeconds(choices.nextInt(60)));
            for (SimulatedHost it : hosts) if (it.isUp()) judged.apply(Kind.LOSE_POWER, it.name());
            pass(Duration.ofMinutes(1));
            Collections.shuffle(hosts, choices);
            for (SimulatedHost it : hosts) {
                judged.apply(Kind.BOOT, it.name());
                pass(Duration.ofSeconds(choices.nextInt(8) == 0 ? 400 : choices.nextInt(60)));
            }
        }
        if (choices.nextBoolean()) return;
        if (choices.nextBoolean()) {
            judged.apply(Kind.RELEASE_ALL);
            undrain();
        }
        judged.apply(Kind.EXPECT_RETURN);
    }

    private void passWithEvent(Duration time, Random choices) {
        Duration part = Duration.ofMillis(choices.nextLong(time.toMillis()));
        pass(part);
        if (choices.nextInt(3) > 0) ordinaryEvent();
        pass(time.minus(part));
    }

    private void ordinaryEvent() {
        SimulatedHost host = one(cluster.hosts());
        NodeName name = host.name();
        if (!judged.health().incompatible.isEmpty() && random.nextInt(4) == 0) {
            cluster.running()
                    .host(layout.machines().getLast())
                    .ifPresent(it -> judged.apply(Kind.DRAIN, it));
            return;
        }
        boolean mayGo =
                host.isUp() && cluster.hosts().stream().filter(SimulatedHost::isUp).count() > 1;
        switch (random.nextInt(23)) {
            case 0, 1, 2 -> judged.apply(Kind.DRAIN, name);
            case 3, 4 -> undrain();
            case 5, 6 -> judged.apply(Kind.MIGRATE, one(layout.machines()), name);
            case 7 -> judged.apply(Kind.CRASH, one(layout.singles()));
            case 8 -> {
                if (mayGo) judged.apply(Kind.LOSE_POWER, name);
            }
            case 9 -> judged.apply(Kind.BOOT_ALL);
            case 10 -> pass(Duration.ofHours(1));
            case 11 -> {
                if (mayGo) judged.apply(Kind.SHUT_DOWN, name);
            }
            case 12 -> judged.apply(Kind.KILL_CONTROLLER, name);
            case 13, 14 -> judged.apply(Kind.BAN, one(layout.resources()), name);
            case 15 -> {
                wasAnyUnmanaged = true;
                judged.apply(Kind.UNMANAGE, one(layout.resources()));
            }
            case 16 -> judged.apply(Kind.RELEASE_ALL);
            case 18, 19 -> falseAlarm();
            case 20 -> judged.apply(Kind.SICKEN, one(layout.singles()));
            case 21, 22 -> changeParameter();
            default -> judged.apply(Kind.CLEAN_UP, one(layout.singles()));
        }
    }

    /// A definition goes missing on a host where its VM does not run, or comes back.
    private void changeDefinition(Random choices) {
        String vm = layout.machines().get(choices.nextInt(layout.machines().size()));
        NodeName host = cluster.hosts().get(choices.nextInt(cluster.hosts().size())).name();
        NodeName lacking = missingDefinitions.remove(vm);
        if (lacking != null) judged.apply(Kind.RESTORE_XML, vm, lacking);
        else if (choices.nextBoolean() && !cluster.running().isThere(vm, host)) {
            missingDefinitions.put(vm, host);
            judged.apply(Kind.REMOVE_XML, vm, host);
        }
    }

    private boolean isMigratingLong() {
        return judged.health().isSupervised && !cluster.migrations().isEmpty();
    }

    private void failure() {
        SimulatedHost host = one(cluster.hosts());
        if (random.nextInt(3) == 0) judged.apply(Kind.CRASH, one(layout.singles()));
        else if (host.isUp() && cluster.hosts().stream().filter(SimulatedHost::isUp).count() > 1)
            judged.apply(Kind.LOSE_POWER, host.name());
    }

    private boolean isLeavingDc() {
        return cluster.coordinator().stream()
                .flatMap(dc -> cluster.host(dc).calls().stream())
                .anyMatch(it -> it.call().is(Task.MIGRATE_TO));
    }

    /// The controller of another host restarts and joins. That erases the records of what runs on the DC.
    private void join() {
        NodeName host = cluster.hosts().get(joins.nextInt(cluster.hosts().size())).name();
        if (!cluster.coordinator().equals(Optional.of(host)))
            judged.apply(Kind.KILL_CONTROLLER, host);
    }

    /// The resource stays healthy, so it must not be stopped. Often something else happens while its host is asked.
    private void falseAlarm() {
        if (layout.askedAgain().isEmpty() || cluster.storage().isAway() || !judged.isSettled())
            return;
        String resource = one(layout.askedAgain());
        if (alarms.merge(resource, 1, Integer::sum) > FORGIVEN_ALARMS) return;
        judged.apply(Kind.FALSE_ALARM, resource, random.nextInt(4));
        if (random.nextBoolean()) return;
        pass(Duration.ofSeconds(8 + random.nextInt(30)));
        event();
    }

    /// Only a change that names another guest may restart the VM. Nothing else is done until the host has been asked for
    /// that: after a clean-up or the death of its controller it can't know the former guest, under any scheduler.
    private void changeParameter() {
        if (layout.keptOnChange().isEmpty()) return;
        String machine = one(layout.keptOnChange());
        boolean isOtherGuest =
                random.nextInt(3) == 0
                        && judged.isSettled()
                        && !wasAnyUnmanaged
                        && !isInSiteEvent
                        && judged.health().unclean.isEmpty()
                        && !judged.health().everFailed.contains(machine)
                        && cluster.hosts().stream().allMatch(SimulatedHost::isUp);
        judged.apply(
                Kind.SET_PARAMETER,
                machine,
                isOtherGuest ? "config" : "migration_speed",
                (isOtherGuest && TrueStorage.in(cluster.document()).containsKey(machine)
                                ? "/vms/other"
                                : "")
                        + ++changes);
        if (!isOtherGuest) return;
        isReplacingGuest = true;
        pass(Duration.ofMinutes(10));
        isReplacingGuest = false;
    }

    private void undrain() {
        cluster.hosts().stream()
                .filter(host -> Drain.isOn(cluster.document(), host.name()))
                .findFirst()
                .ifPresent(host -> judged.apply(Kind.UNDRAIN, host.name()));
    }

    private void pass(Duration time) {
        judged.apply(Kind.WAIT, time.toMillis());
    }

    private <T> T one(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
