package io.systole.random.simulation;

import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.random.continuity.Invariants;
import io.systole.random.promise.Exemption;
import io.systole.random.promise.Promise;
import io.systole.simulated.ActualResources;
import io.systole.simulated.AgentCall;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Judges each call of an agent by what really runs, not by the plan.
final class OperationJudge {
    private final Layout layout;
    private final ActualResources running;
    private final Health health;
    private final Consumer<String> broken;

    /// The VMs that a plan has meant to interrupt since their last migration.
    private final Set<String> interrupted = new HashSet<>();

    private final Map<String, Integer> stops = new HashMap<>();

    /// The VMs that have been seen on a host which shuts down.
    private final Set<Health.Place> toLeave = new HashSet<>();

    OperationJudge(Layout layout, ActualResources running, Health health, Consumer<String> broken) {
        this.layout = layout;
        this.running = running;
        this.health = health;
        this.broken = broken;
    }

    /// @param plan the verdict on the plan that the call belongs to
    /// @param isShutdown whether that plan carries out `systole shutdown`
    void check(AgentCall call, NodeName host, Optional<Invariants> plan, boolean isShutdown) {
        if (call.is(Task.STOP)
                && health.withoutAgent.contains(new Health.Place(call.resource(), host)))
            broken.accept(
                    "%s is stopped on %s, which lacks its agent".formatted(call.resource(), host));
        if (call.is(Task.STOP)) plan.ifPresent(it -> checkStop(call.resource(), host, it));
        if (call.is(Task.MIGRATE_TO)) interrupted.remove(call.resource());
        for (var disk : layout.disks())
            if (!isShutdown || !health.failedStops.contains(disk.machine()))
                checkDisk(disk, call, host, plan);
    }

    /// To be called whenever time has passed.
    void checkEffects(Instant now) {
        for (String resource : layout.singles()) {
            var counters = running.counters(resource, now);
            if (counters.twice() > 0) broken.accept(resource + " runs twice");
            boolean wasStopped = counters.stops() > stops.getOrDefault(resource, 0);
            stops.put(resource, counters.stops());
            if (wasStopped
                    && layout.machines().contains(resource)
                    && !interrupted.contains(resource)
                    && !health.faulty.contains(resource))
                broken.accept("a stop that was to clean up has destroyed " + resource);
        }
    }

    /// The VMs that must be gone before their host shuts down. One that is left behind would run on, unknown to the cluster.
    Map<String, NodeName> machinesOnLeavingHosts() {
        var hosts = new TreeMap<String, NodeName>();
        if (health.leaving.isEmpty()) return hosts;
        for (String vm : layout.machines())
            running.host(vm).filter(health.leaving::contains).ifPresent(it -> hosts.put(vm, it));
        hosts.forEach((vm, host) -> {
            if (toLeave.add(new Health.Place(vm, host)))
                health.tally.count(Promise.NOTHING_LEFT_BEHIND);
        });
        return hosts;
    }

    void leftBehind(String vm, NodeName host) {
        health.tally
                .broken(Promise.NOTHING_LEFT_BEHIND)
                .unless(Exemption.UNMANAGED, () -> health.isKeptByUnmanaged(vm, layout))
                .unless(Exemption.OWN_FAILURE, () -> health.faulty.contains(vm))
                .orElse(() ->
                        broken.accept("%s has shut down while %s ran there".formatted(host, vm)));
    }

    /// A healthy VM that runs on one node may be stopped only for a reason that is true.
    private void checkStop(String resource, NodeName host, Invariants plan) {
        boolean losesWitness =
                Optional.ofNullable(health.failedDepartures.get(resource))
                        .filter(plan::isGone)
                        .filter(_ -> !health.isReported(resource) || plan.usesPostCopy(resource))
                        .isPresent();
        if (losesWitness
                || plan.necessaryInterruptions().stream()
                        .anyMatch(it -> it.resource().equals(resource))) interrupted.add(resource);
        boolean matters =
                layout.machines().contains(resource)
                        && running.hosts(resource).equals(List.of(host))
                        && !health.faulty.contains(resource);
        if (!matters) return;
        for (var exception : plan.necessaryInterruptions())
            if (exception.resource().equals(resource)
                    && !exception.isPossibleFor(Invariants.Health.HEALTHY))
                broken.accept(
                        "%s is stopped on %s because %s, but it was healthy"
                                .formatted(resource, host, exception.need()));
    }

    /// Storage that has failed may have to be recovered beneath its VM.
    private void checkDisk(
            Layout.Disk disk, AgentCall call, NodeName host, Optional<Invariants> plan) {
        String machine = disk.machine();
        if (!running.runs(machine, host)) return;
        if (call.resource().equals(disk.resource())
                && (call.is(Task.STOP) || call.is(Task.DEMOTE))
                && disk.serves(host, running))
            health.tally
                    .judge(
                            Promise.STORAGE_KEPT,
                            plan.filter(it -> it.mayEnd(machine, host, hasFailedDisk(machine)))
                                    .isPresent())
                    .unless(Exemption.OWN_FAILURE, () -> hasFailedUpTo(disk) || seemsGone(machine))
                    .orElse(() ->
                            broken.accept(
                                    "%s of %s beneath %s on %s"
                                            .formatted(
                                                    call.action(),
                                                    disk.resource(),
                                                    machine,
                                                    host)));
        NodeName target = call.partner().orElse(host);
        if (call.resource().equals(machine) && call.is(Task.MIGRATE_TO) && disk.colocated())
            health.tally
                    .judge(Promise.STORAGE_KEPT, disk.serves(target, running))
                    .unless(
                            Exemption.OWN_FAILURE,
                            () -> hasFailedUpTo(disk) || health.disturbed.contains(target))
                    .orElse(() ->
                            broken.accept(
                                    "%s migrates to %s without %s"
                                            .formatted(machine, target, disk.resource())));
    }

    /// A VM that has failed already is believed when it says "not running".
    private boolean seemsGone(String machine) {
        return health.faulty.contains(machine) && health.alarms.containsKey(machine);
    }

    /// The disk itself, or a member before it in its group.
    private boolean hasFailedUpTo(Layout.Disk disk) {
        var disks = layout.disks();
        return hasFailed(disks.subList(0, disks.indexOf(disk) + 1), disk.machine());
    }

    private boolean hasFailedDisk(String machine) {
        return hasFailed(layout.disks(), machine);
    }

    private boolean hasFailed(List<Layout.Disk> disks, String machine) {
        return disks.stream()
                .anyMatch(it ->
                        it.machine().equals(machine) && health.everFailed.contains(it.resource()));
    }
}
