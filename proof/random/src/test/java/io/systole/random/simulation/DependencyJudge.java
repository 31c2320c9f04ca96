package io.systole.random.simulation;

import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.random.promise.Exemption;
import io.systole.random.promise.Promise;
import io.systole.random.promise.Tally;
import io.systole.simulated.AgentCall;
import io.systole.simulated.SimulatedCluster;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Dependencies hold: when a resource boots anew, each dependant boots after it, and not before its service answers.
/// `docs/reference/continuity.md` lists the exceptions.
final class DependencyJudge {
    private final SimulatedCluster cluster;
    private final Layout layout;
    private final Health health;
    private final Consumer<String> broken;
    private final Map<String, Integer> boots = new HashMap<>();

    /// The dependants that have outlived a boot of their dependency.
    private final Map<String, String> outdated = new TreeMap<>();

    /// The clones and sets of which nothing runs.
    private final Set<Dependency.OnAny> down = new HashSet<>();

    /// Where their primitives have run, until a stop or the loss of the host. The cluster may not know yet of a crash there.
    private final Set<Health.Place> believed = new HashSet<>();

    /// Those whose last start was called before the cluster could know that all others were lost.
    private final Set<Dependency.OnAny> startedAsSpare = new HashSet<>();

    /// The stops that have been called, and have yet to take effect.
    private final Set<Health.Place> stopping = new HashSet<>();

    /// Where the cluster has called a start, and no stop since.
    private final Set<Health.Place> neverStopped = new HashSet<>();

    DependencyJudge(
            SimulatedCluster cluster, Layout layout, Health health, Consumer<String> broken) {
        this.cluster = cluster;
        this.layout = layout;
        this.health = health;
        this.broken = broken;
    }

    /// To be called whenever time has passed. After a failed stop a dependant may be blocked.
    void update() {
        outdated.keySet().removeIf(it -> !runs(it));
        var booted = new ArrayList<String>();
        for (String resource : layout.singles()) {
            int starts = cluster.running().counters(resource, cluster.now()).starts();
            if (starts > boots.getOrDefault(resource, 0)) booted.add(resource);
            boots.put(resource, starts);
        }
        booted.forEach(outdated::remove);
        for (Dependency it : layout.dependencies())
            if (it.restarts() && booted.contains(it.first()))
                judgeBoot(it.then())
                        .unless(Exemption.ERASED_STORAGE_FAILURE, () -> seemsUnused(it))
                        .orElse(() -> outdated.put(it.then(), it.first()));
        booted.forEach(health.erased::remove);
        for (Health.Place it : List.copyOf(stopping))
            if (!cluster.running().runs(it.resource(), it.host())) {
                stopping.remove(it);
                believed.remove(it);
            }
        believed.removeIf(it ->
                !cluster.host(it.host()).isUp()
                        && !CibValues.isOnline(cluster.document(), it.host()));
        layout.redundantDependencies().forEach(this::update);
        for (Dependency.OnAny it : layout.redundantDependencies())
            for (String first : it.firsts())
                for (NodeName host : cluster.running().hosts(first))
                    believed.add(new Health.Place(first, host));
    }

    private void update(Dependency.OnAny dependency) {
        Optional<String> first = dependency.firsts().stream().filter(this::runs).findFirst();
        if (first.isEmpty()) down.add(dependency);
        else if (down.remove(dependency))
            judgeBoot(dependency.then())
                    .unless(
                            Exemption.PAUSED_COPY,
                            () -> dependency.firsts().stream().anyMatch(health::mayBeFrozen))
                    .unless(
                            Exemption.OUTAGE_NOT_SEEN,
                            () -> isBelieved(dependency) || startedAsSpare.contains(dependency))
                    .orElse(() -> outdated.put(dependency.then(), first.get()));
    }

    /// No constraint asks for a restart, or only after a failure, and the cluster sees only a VM that runs without this storage.
    private boolean seemsUnused(Dependency it) {
        boolean isUnseen =
                layout.disks().stream().anyMatch(disk -> disk.resource().equals(it.first()))
                        && health.everFaulty.contains(it.first())
                        && (!health.everFailed.contains(it.first()) || hasVanishedBeneath(it));
        return (isUnseen || health.erased.contains(it.first()))
                && (!Dependency.in(cluster.document()).contains(it)
                        || ResourceSettings.value(cluster.document(), it.then(), "on-move")
                                .equals(Optional.of("keep")));
    }

    /// The storage is gone from the VM's host, although the cluster has not stopped it there, as it would after a failure that it has seen.
    private boolean hasVanishedBeneath(Dependency it) {
        return cluster.running().hosts(it.then()).stream()
                .filter(host -> !cluster.running().runs(it.first(), host))
                .anyMatch(host -> neverStopped.contains(new Health.Place(it.first(), host)));
    }

    private boolean isBelieved(Dependency.OnAny dependency) {
        return believed.stream().anyMatch(it -> dependency.firsts().contains(it.resource()));
    }

    /// The dependant should be down when its dependency boots. If it is not, its restart is still due.
    private Tally.Case judgeBoot(String then) {
        return health.tally
                .judge(Promise.DEPENDANT_RESTARTS, !runs(then))
                .unless(Exemption.HIDDEN_GUEST, () -> isOutOfSight(then))
                .unless(Exemption.UNMANAGED, () -> health.isKeptByUnmanaged(then, layout))
                .unless(
                        Exemption.FAILED_STOP,
                        () -> health.isKeptByFailedStop(then, layout, cluster.running()));
    }

    private boolean isOutOfSight(String vm) {
        return cluster.running().hosts(vm).stream()
                .anyMatch(it -> health.undefined.contains(new Health.Place(vm, it)));
    }

    void called(AgentCall call, NodeName host) {
        var here = new Health.Place(call.resource(), host);
        if (call.is(Task.START)) neverStopped.add(here);
        if (call.is(Task.STOP)) {
            stopping.add(here);
            neverStopped.remove(here);
        }
        for (Dependency.OnAny it : layout.redundantDependencies())
            if (call.is(Task.START) && it.firsts().contains(call.resource())) {
                if (believed.stream()
                        .anyMatch(place ->
                                it.firsts().contains(place.resource())
                                        && !stopping.contains(place))) startedAsSpare.add(it);
                else startedAsSpare.remove(it);
            }
        if (!call.is(Task.START) || runs(call.resource())) return;
        for (Dependency it : layout.dependencies())
            if (it.then().equals(call.resource())
                    && cluster.services().isAwaited(it.first())
                    && !health.unawaited.contains(it.first()))
                broken.accept(
                        "%s starts before the service of %s answers"
                                .formatted(it.then(), it.first()));
    }

    void atRest() {
        for (String then : List.copyOf(outdated.keySet())) {
            if (!canStart(then)) continue;
            String first = outdated.remove(then);
            health.tally
                    .broken(Promise.DEPENDANT_RESTARTS)
                    .unless(Exemption.UNMANAGED, () -> health.isKeptByUnmanaged(then, layout))
                    .unless(Exemption.OWN_FAILURE, layout::blocksOnFailure)
                    .orElse(() ->
                            broken.accept(
                                    "%s has booted anew, but its dependant %s has not"
                                            .formatted(first, then)));
        }
    }

    private boolean canStart(String resource) {
        return layout.dependencies().stream()
                        .allMatch(it -> !it.then().equals(resource) || runs(it.first()))
                && down.stream().noneMatch(it -> it.then().equals(resource));
    }

    private boolean runs(String resource) {
        return !cluster.running().hosts(resource).isEmpty();
    }
}
