package io.systole.control.balance;

import io.systole.control.CibDocument;
import io.systole.control.ClusterView;
import io.systole.control.HostState;
import io.systole.control.Migration;
import io.systole.control.ResourceSettings;
import io.systole.control.Snapshot;
import io.systole.control.Wish;
import io.systole.control.load.HostLoad;
import io.systole.control.load.LoadLimits;
import io.systole.control.load.Loads;
import io.systole.control.status.HostsAtRisk;
import io.systole.control.status.MixedSchedulers;
import io.systole.model.LenientParser;
import io.systole.model.NameList;
import io.systole.model.NaturalOrder;
import io.systole.model.NodeName;
import io.systole.scheduler.Schedule;
import io.systole.scheduler.observe.PrimitiveState;
import io.systole.scheduler.outage.ImpactReport;
import io.systole.scheduler.outage.ResourceImpact;
import io.systole.simulator.Simulation;
import io.systole.simulator.SmallerDocument;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Takes the moves that [Loads] ranks best, and keeps those that the scheduler makes without harm. For one plan.
final class BalancePlanner {
    /// Trials for one move, times the number of resources: a trial takes longer in a larger cluster.
    private static final int TRIAL_BUDGET = 10_000;

    /// So that one VM that can't move does not use up the trials.
    private static final int MOST_TARGETS = 3;

    private final ClusterView view;
    private final boolean isAutomatic;
    private final boolean triesLosses;
    private final LoadLimits limits;
    private final Set<String> moved;

    /// What a request names, by primitive: its group, or itself.
    private final Map<String, String> movables = new HashMap<>();

    private final Map<String, PrimitiveState> states = new HashMap<>();

    /// Targets by VM.
    private final Map<String, Set<NodeName>> rejected = new HashMap<>();

    private final Map<String, Obstacle> obstacles = new TreeMap<>(NaturalOrder.INSTANCE);

    private final List<ResourceImpact.Live> migrations = new ArrayList<>();

    private ClusterView reached;
    private Snapshot cluster;
    private Loads loads;
    private boolean isIncomplete;
    private @Nullable List<NodeName> atRisk;

    /// The trials of host losses take most of the time. So they are made for the end of a plan, and only if that is worse off
    /// for each move. A move that is carried out is a plan of its own.
    ///
    /// @param isAutomatic only full hosts are relieved, and a VM that has moved rests
    static BalancePlan plan(
            ClusterView view, boolean isAutomatic, int mostMoves, Set<String> moved) {
        var quick = new BalancePlanner(view, isAutomatic, moved, false);
        BalancePlan plan = quick.plan(mostMoves);
        return plan.moves().isEmpty() || quick.isAsProtected(quick.reached, quick.migrations)
                ? plan
                : new BalancePlanner(view, isAutomatic, moved, true).plan(mostMoves);
    }

    private BalancePlanner(
            ClusterView view, boolean isAutomatic, Set<String> moved, boolean triesLosses) {
        this.triesLosses = triesLosses;
        this.reached = view;
        this.view = view;
        this.isAutomatic = isAutomatic;
        this.moved = new HashSet<>(moved);
        this.cluster = view.snapshot();
        this.limits = LoadLimits.of(cluster);
        this.loads =
                Loads.of(cluster)
                        .only(it ->
                                view.host(it) instanceof HostState.Active
                                        && !view.snapshot().observe().isInMaintenance(it));
        cluster.observe().primitives().forEach(it -> states.put(it.id(), it));
        CibDocument.entries(view.document(), "resources")
                .filter(it -> it.is("primitive") || it.is("group"))
                .forEach(top ->
                        top.everything()
                                .filter(it -> it.is("primitive"))
                                .forEach(it -> movables.put(it.id(), top.id())));
    }

    private BalancePlan plan(int mostMoves) {
        List<HostLoad> before = loads.loads();
        if (!view.isSettled() || view.snapshot().observe().isInMaintenanceMode())
            return new BalancePlan(
                    List.of(),
                    List.of(
                            "The cluster is busy or in maintenance mode. Try again when it is idle."),
                    before,
                    before);
        // Pacemaker's own scheduler would restart what depends on a VM that migrates.
        if (MixedSchedulers.of(view.snapshot()).isPresent())
            return new BalancePlan(
                    List.of(),
                    List.of("Not all hosts run Systole's scheduler. See `systole doctor`."),
                    before,
                    before);
        var moves = new ArrayList<BalanceMove>();
        while (moves.size() < mostMoves) {
            Optional<BalanceMove> next = next();
            if (next.isEmpty()) break;
            moves.add(next.get());
        }
        return new BalancePlan(moves, notes(moves.isEmpty()), before, loads.loads());
    }

    private Optional<BalanceMove> next() {
        int trials = Math.clamp(TRIAL_BUDGET / (states.size() + 1), 10, 100);
        for (Loads.Move move :
                loads.candidates(
                        limits,
                        vm ->
                                movables.containsKey(vm.resource())
                                        && (!isAutomatic || loads.isFull(vm.host(), limits)))) {
            Set<NodeName> tried = rejected.getOrDefault(move.vm().resource(), Set.of());
            if (tried.contains(move.target())
                    || tried.size() >= MOST_TARGETS
                    || moved.contains(move.vm().resource())) continue;
            Optional<Obstacle> evident = evidentObstacle(move);
            if (evident.isPresent()) {
                obstacles.putIfAbsent(move.vm().resource(), evident.get());
                continue;
            }
            if (trials-- == 0) {
                isIncomplete = true;
                break;
            }
            Optional<BalanceMove> made = attempt(move);
            if (made.isPresent()) return made;
        }
        return Optional.empty();
    }

    private Optional<Obstacle> evidentObstacle(Loads.Move move) {
        Snapshot now = view.snapshot();
        String vm = move.vm().resource();
        String movable = movables.getOrDefault(vm, vm);
        PrimitiveState state = states.get(vm);
        if (state == null || !state.migratable() || !state.managed())
            return Optional.of(Obstacle.NOT_LIVE);
        if (now.observe()
                .metaAttribute(vm, "balance")
                .filter(it -> !LenientParser.isTrue(it))
                .isPresent()) return Optional.of(Obstacle.EXCLUDED);
        if (state.failedMigrations().stream()
                .anyMatch(it ->
                        it.at().orElse(it.nextTry()).plus(Duration.ofDays(1)).isAfter(now.now())))
            return Optional.of(Obstacle.FAILED_BEFORE);
        // On request a VM may move on at once, but not back.
        if (move.vm().isResting()
                && (isAutomatic
                        || ResourceSettings.reason(now.document(), movable)
                                .filter(it -> BalanceMove.hasLeft(it, move.target()))
                                .isPresent())) return Optional.of(Obstacle.RESTING);
        for (Wish wish : Wish.of(now.document(), movable, now.now()))
            if (wish.kind() == Wish.Kind.PIN || wish.host().equals(move.target()))
                return Optional.of(
                        wish.kind() == Wish.Kind.PIN ? Obstacle.PINNED : Obstacle.NOT_ALLOWED);
        return Optional.empty();
    }

    /// Simulates the request and the removal of its rule, and continues from there if all is well.
    private Optional<BalanceMove> attempt(Loads.Move move) {
        String vm = move.vm().resource();
        String movable = movables.getOrDefault(vm, vm);
        if (cluster == view.snapshot())
            cluster = cluster.with(SmallerDocument.of(cluster.cib()).root());
        Schedule schedule =
                cluster.with(
                                Migration.begin(
                                        cluster.document(), movable, move.target(), cluster.now()))
                        .schedule();
        ImpactReport impact = schedule.impact();
        if (!impact.outages().isEmpty()) return reject(move, Obstacle.INTERRUPTS);
        if (impact.live().stream()
                .noneMatch(it -> it.resource().equals(vm) && it.to().equals(move.target())))
            return reject(move, Obstacle.NOT_ALLOWED);
        if (impact.live().stream().anyMatch(this::failsCheck))
            return reject(move, Obstacle.FAILS_CHECK);
        List<Loads.Move> all =
                impact.live().stream()
                        .flatMap(live ->
                                loads.vms().stream()
                                        .filter(it -> it.resource().equals(live.resource()))
                                        .map(it -> new Loads.Move(it, live.to())))
                        .toList();
        if (!impact.live().stream()
                        .allMatch(it ->
                                loads.hosts().containsKey(it.from())
                                        && loads.hosts().containsKey(it.to())
                                        && !moved.contains(it.resource()))
                || all.stream().anyMatch(it -> evidentObstacle(it).isPresent())
                || !loads.gainsBy(all, limits)) return reject(move, Obstacle.COMPANIONS);
        var next =
                ClusterView.withoutAdvice(
                        cluster.with(Migration.end(Simulation.after(schedule).root(), movable)));
        if (!next.isSettled())
            return reject(
                    move,
                    hasLocation(movable) || hasLocation(vm)
                            ? Obstacle.PREFERS_HOST
                            : Obstacle.RETURNS);
        if (triesLosses && !isAsProtected(next, impact.live()))
            return reject(move, Obstacle.WEAKENS_PROTECTION);
        Loads before = loads;
        loads = loads.after(all);
        cluster = next.snapshot();
        reached = next;
        migrations.addAll(impact.live());
        impact.live().forEach(it -> moved.add(it.resource()));
        return Optional.of(
                new BalanceMove(
                        movable,
                        impact.live().stream()
                                .map(ResourceImpact.Live::resource)
                                .filter(it -> !movable.equals(movables.get(it)))
                                .toList(),
                        effect(before, move.vm().host()),
                        effect(before, move.target())));
    }

    private boolean hasLocation(String resource) {
        return CibDocument.entries(view.document(), "constraints")
                .anyMatch(it ->
                        it.is("rsc_location")
                                && it.attribute("rsc", "").equals(resource)
                                && !it.attribute("score", "").startsWith("-"));
    }

    /// No further host is at risk, and no VM has gone from a safe host to one that is.
    private boolean isAsProtected(ClusterView later, List<ResourceImpact.Live> moves) {
        List<NodeName> endangered = HostsAtRisk.of(later);
        if (endangered.isEmpty()) return true;
        List<NodeName> before = atRisk == null ? HostsAtRisk.of(view) : atRisk;
        atRisk = before;
        return before.containsAll(endangered)
                && moves.stream()
                        .noneMatch(
                                it -> endangered.contains(it.to()) && !before.contains(it.from()));
    }

    private boolean failsCheck(ResourceImpact.Live live) {
        return cluster.reports().checks().problems().stream()
                .anyMatch(it ->
                        it.blocks()
                                && it.resource().equals(live.resource())
                                && it.host().equals(live.to()));
    }

    private BalanceMove.Effect effect(Loads before, NodeName host) {
        return BalanceMove.Effect.of(before.load(host), loads.load(host));
    }

    private Optional<BalanceMove> reject(Loads.Move move, Obstacle obstacle) {
        rejected.computeIfAbsent(move.vm().resource(), _ -> new HashSet<>()).add(move.target());
        obstacles.put(move.vm().resource(), obstacle);
        return Optional.empty();
    }

    private List<String> notes(boolean isEmpty) {
        var notes = new ArrayList<String>();
        var unknown =
                view.snapshot().hosts().stream()
                        .filter(it ->
                                view.host(it) instanceof HostState.Active
                                        && !view.snapshot().observe().isInMaintenance(it)
                                        && !loads.hosts().containsKey(it))
                        .toList();
        if (!unknown.isEmpty())
            notes.add(
                    "The load of %s is unknown, so nothing moves to or from there. Is systoled running?"
                            .formatted(NameList.and(unknown)));
        var full = loads.hosts().keySet().stream().filter(it -> loads.isFull(it, limits)).toList();
        if (!isEmpty && full.isEmpty()) return notes;
        if (!full.isEmpty())
            notes.add(
                    full.size() == loads.hosts().size()
                            ? "All hosts are full."
                            : "Still full: %s.".formatted(NameList.and(full)));
        obstacles.keySet().removeAll(moved);
        for (Obstacle obstacle : Obstacle.values()) {
            var those =
                    obstacles.keySet().stream()
                            .filter(it -> obstacles.get(it) == obstacle)
                            .toList();
            if (!those.isEmpty()) notes.add(obstacle.sentence(those));
        }
        if (isIncomplete) notes.add("Only the most promising moves were tried.");
        if (obstacles.isEmpty() && !loads.hosts().isEmpty())
            notes.add("No migration would relieve a host noticeably without filling another.");
        return notes;
    }
}
