package io.systole.random.simulation;

import io.systole.control.cluster.edit.CibValues;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.random.promise.Exemption;
import io.systole.random.promise.Promise;
import io.systole.simulated.AgentCall;
import io.systole.simulated.SimulatedCluster;
import io.systole.simulated.SimulatedHost;
import io.systole.transition.Step;
import io.systole.transition.TransitionGraph;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// `systole shutdown` stops everything in order, without a migration or a fencing, and what ran comes back. No more VMs boot at a
/// time than `start-limit` allows.
final class PowerJudge {
    /// The default, less the rounding of recorded times.
    private static final Duration BOOT_TIME = Duration.ofSeconds(58);

    private final SimulatedCluster cluster;
    private final Layout layout;
    private final DeclaredRoom room;
    private final Health health;
    private final Consumer<String> broken;

    /// The hosts on which Pacemaker has run since the request. The shutdown is in force while there is one.
    private final Set<NodeName> witnesses = new HashSet<>();

    private boolean isPlanOfShutdown;

    /// Since the request, something has been placed while a host was off or drained, so that the former placement was impossible.
    private boolean hasStartedWithoutHost;

    private List<String> ran = List.of();
    private int startLimit = Integer.MAX_VALUE;
    private final Map<String, Instant> boots = new HashMap<>();

    /// The VMs that were probed on their host since their start, or cleaned up.
    private final Set<String> probed = new HashSet<>();

    PowerJudge(
            SimulatedCluster cluster,
            Layout layout,
            DeclaredRoom room,
            Health health,
            Consumer<String> broken) {
        this.room = room;
        this.cluster = cluster;
        this.layout = layout;
        this.health = health;
        this.broken = broken;
    }

    /// To be called before the event takes effect.
    void before(Event event) {
        switch (event.kind()) {
            case SHUT_DOWN_CLUSTER -> {
                hasStartedWithoutHost = false;
                ran = layout.singles().stream().filter(this::runs).toList();
                cluster.hosts().stream()
                        .filter(it ->
                                it.isUp() && CibValues.isOnline(cluster.document(), it.name()))
                        .forEach(it -> witnesses.add(it.name()));
            }
            case CANCEL_SHUTDOWN -> witnesses.clear();
            case CLEAN_UP -> probed.add(event.text(0));
            case LIMIT_STARTS -> startLimit = Integer.parseInt(event.text(0));
            // A VM with a check boots until that passes.
            case CHECK -> startLimit = Integer.MAX_VALUE;
            case KILL_CONTROLLER -> witnesses.remove(event.host(0));
            default -> {}
        }
    }

    /// To be called whenever time has passed.
    void update() {
        witnesses.removeIf(it -> !cluster.host(it).isUp());
    }

    boolean isPlanOfShutdown() {
        return isPlanOfShutdown;
    }

    void planned(TransitionGraph graph) {
        update();
        isPlanOfShutdown = !witnesses.isEmpty();
        if (isPlanOfShutdown && graph.steps().stream().anyMatch(Step::isFencing))
            broken.accept("a host is fenced during the shutdown");
    }

    void called(AgentCall call, NodeName host) {
        String resource = call.resource();
        if (isPlanOfShutdown && (call.is(Task.START) || call.is(Task.MIGRATE_TO)))
            broken.accept("%s of %s during the shutdown".formatted(call.action(), resource));
        if (isPlanOfShutdown && call.is(Task.STOP) && cluster.running().runs(resource, host))
            for (Dependency it : layout.dependencies())
                if (it.restarts() && it.first().equals(resource))
                    health.tally
                            .judge(Promise.STOPS_IN_ORDER, !runs(it.then()))
                            .unless(whyItRunsOn(it.then()))
                            .orElse(() ->
                                    broken.accept(
                                            "%s is stopped before its dependant %s"
                                                    .formatted(resource, it.then())));
        if (call.is(Task.START)
                && cluster.hosts().stream()
                        .anyMatch(it -> !it.isUp() || health.drained.contains(it.name())))
            hasStartedWithoutHost = true;
        if (call.is(Task.STOP) || call.is(Task.MIGRATE_TO)) boots.remove(resource);
        if (call.is(Task.MONITOR) && !call.recurs() && cluster.running().runs(resource, host))
            probed.add(resource);
        if (call.is(Task.START) && layout.machines().contains(resource)) noteBoot(resource);
    }

    private void noteBoot(String vm) {
        boots.entrySet()
                .removeIf(it ->
                        it.getValue().plus(BOOT_TIME).isBefore(cluster.now())
                                || health.everFailed.contains(it.getKey())
                                || health.faulty.contains(it.getKey())
                                || (!runs(it.getKey()) && it.getValue().isBefore(cluster.now())));
        boots.put(vm, cluster.now());
        probed.remove(vm);
        if (startLimit < Integer.MAX_VALUE)
            health.tally
                    .judge(Promise.START_LIMIT, boots.size() <= startLimit)
                    .unless(
                            Exemption.ERASED_START,
                            () ->
                                    boots.keySet().stream()
                                                    .filter(it -> !probed.contains(it))
                                                    .count()
                                            <= startLimit)
                    .orElse(() -> broken.accept(vm + " boots beyond the start-limit"));
    }

    void atRest() {
        if (witnesses.isEmpty() || !cluster.migrations().isEmpty()) return;
        for (String it : layout.singles())
            health.tally
                    .judge(Promise.STOPS_IN_ORDER, !runs(it))
                    .unless(
                            layout.singles().stream()
                                    .filter(user -> layout.withNeeded(user).contains(it))
                                    .flatMap(user -> whyItRunsOn(user).stream())
                                    .findFirst())
                    .orElse(() -> broken.accept(it + " outlives the shutdown"));
    }

    /// What ran may now lose its room to something that was down.
    void expectReturn() {
        if (!witnesses.isEmpty() || !cluster.hosts().stream().allMatch(SimulatedHost::isUp)) return;
        for (String it : ran)
            health.tally
                    .judge(Promise.RETURNS, runs(it))
                    .unless(Exemption.UNMANAGED, () -> health.needsUnmanaged(it, layout))
                    .unless(
                            Exemption.DRAINED_OR_BANNED,
                            () -> isLeftWithoutHost(it, this::isRequestedAway))
                    .unless(
                            Exemption.FAILED_STOP,
                            () ->
                                    isLeftWithoutHost(
                                            it,
                                            (resource, host) ->
                                                    isRequestedAway(resource, host)
                                                            || health.unclean.contains(host)))
                    .unless(
                            Exemption.NO_AGENT,
                            () ->
                                    isLeftWithoutHost(
                                            it,
                                            (resource, host) ->
                                                    isRequestedAway(resource, host)
                                                            || health.unclean.contains(host)
                                                            || health.withoutAgent.contains(
                                                                    new Health.Place(
                                                                            resource, host))))
                    .unless(
                            Exemption.OWN_FAILURE,
                            () -> layout.withNeeded(it).stream().anyMatch(this::hasFailed))
                    .unless(
                            Exemption.NO_ROOM,
                            () ->
                                    layout.hasUtilization()
                                            && (!ran.containsAll(layout.singles())
                                                    || !health.failedOn.isEmpty()
                                                    || !health.undefined.isEmpty()))
                    .unless(
                            Exemption.NO_ROOM,
                            () ->
                                    hasStartedWithoutHost
                                            && cluster.hosts().stream()
                                                    .noneMatch(host -> room.fits(it, host.name())))
                    .orElse(() -> broken.accept(it + " does not return after the shutdown"));
    }

    private boolean isRequestedAway(String resource, NodeName host) {
        return health.drained.contains(host)
                || health.banned.contains(new Health.Place(resource, host));
    }

    /// Whether no host is left for the resource with all that it needs. Where resources compete for hosts or stop on a drain, one
    /// that is closed to any of them is enough.
    private boolean isLeftWithoutHost(String resource, BiPredicate<String, NodeName> isClosed) {
        Set<String> needed = layout.withNeeded(resource);
        var hosts = cluster.hosts().stream().map(SimulatedHost::name).toList();
        if (layout.hasUtilization()) health.banned.forEach(it -> needed.add(it.resource()));
        Predicate<NodeName> isLost =
                host -> needed.stream().anyMatch(it -> isClosed.test(it, host));
        boolean needsEveryHost =
                layout.hasUtilization()
                        || layout.stopsOnDrain()
                        || needed.stream().anyMatch(layout::hasPartner);
        return needsEveryHost ? hosts.stream().anyMatch(isLost) : hosts.stream().allMatch(isLost);
    }

    private boolean hasFailed(String resource) {
        return health.hidden.contains(resource)
                || health.failedStarts.contains(resource)
                || health.faulty.contains(resource);
    }

    private Optional<Exemption> whyItRunsOn(String resource) {
        if (health.isKeptByUnmanaged(resource, layout)) return Optional.of(Exemption.UNMANAGED);
        if (health.faulty.contains(resource)) return Optional.of(Exemption.OWN_FAILURE);
        return Optional.of(Exemption.HIDDEN_GUEST).filter(_ -> health.hidden.contains(resource));
    }

    private boolean runs(String resource) {
        return !cluster.running().hosts(resource).isEmpty();
    }
}
