package io.systole.control.request.balance;

import io.systole.cib.config.ResourceTree;
import io.systole.control.assessment.risk.Assessment;
import io.systole.control.assessment.risk.RiskKind;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Dependencies;
import io.systole.control.cluster.edit.PlacementPin;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.load.ClusterLoad;
import io.systole.control.cluster.load.HostLoad;
import io.systole.control.cluster.load.LoadLimits;
import io.systole.control.cluster.report.MissedPrecheck;
import io.systole.control.cluster.report.VmFinding;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.LenientParser;
import io.systole.model.NameList;
import io.systole.model.NaturalOrder;
import io.systole.model.NodeName;
import io.systole.scheduler.placement.observe.PrimitiveState;
import io.systole.scheduler.result.outage.ResourceImpact;
import io.systole.simulator.CibPruner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Builds one [BalancePlan]: simulates the moves that [ClusterLoad] ranks best, and keeps those that do no harm.
final class BalancePlanner {
    /// Divided by the number of resources, this gives the most simulations per move, within fixed bounds. A simulation takes
    /// longer in a larger cluster.
    private static final int SIMULATION_BUDGET = 10_000;

    /// The targets tried per VM, so that one VM that can't move does not use up the budget.
    private static final int MOST_TARGETS = 3;

    /// With more resources than this, simulating each move separately would take seconds.
    private static final int LARGE = 200;

    private final ClusterView view;
    private final boolean isAutomatic;

    private final LoadLimits limits;

    /// The VMs that have moved already, or that move in this plan. None moves a second time.
    private final Set<String> moved;

    private final Set<String> unhealthy = new HashSet<>();
    private final Set<String> withDiskJob = new HashSet<>();
    private final ResourceTree resources;

    /// The resources in colocations that involve no clone.
    private final Set<String> colocated = new HashSet<>();

    private final Map<String, PrimitiveState> states = new HashMap<>();

    /// The rejected targets, by VM.
    private final Map<String, Set<NodeName>> rejected = new HashMap<>();

    /// Why each VM can't move, for the notes of the plan.
    private final Map<String, BalanceObstacle> obstacles = new TreeMap<>(NaturalOrder.INSTANCE);

    /// The simulated cluster and its loads after the moves that were accepted so far.
    private Snapshot cluster;

    private ClusterLoad loads;

    /// Whether the budget of simulations ran out before all candidates were tried.
    private boolean isIncomplete;

    /// The hosts whose loss the cluster would not survive before any move. Computed on first use.
    private @Nullable List<NodeName> atRisk;

    /// @param isAutomatic whether to relieve only full hosts, and to skip VMs that have moved recently
    static BalancePlan plan(
            ClusterView view, boolean isAutomatic, int mostMoves, Set<String> moved) {
        var planner = new BalancePlanner(view, isAutomatic, moved);
        List<HostLoad> loads = planner.loads.loads();
        Optional<String> hindrance = hindrance(view);
        if (hindrance.isPresent())
            return new BalancePlan(
                    /* moves= */ List.of(),
                    /* notes= */ List.of(hindrance.get()),
                    /* before= */ loads,
                    /* after= */ loads);
        Optional<List<BalanceMove>> batch =
                mostMoves > 1 && planner.states.size() > LARGE
                        ? planner.planWithOneSimulation(mostMoves)
                        : Optional.empty();
        // A failed attempt with one simulation has changed the planner's state, so start afresh.
        if (batch.isEmpty()) planner = new BalancePlanner(view, isAutomatic, moved);
        List<BalanceMove> moves =
                batch.isPresent() ? batch.get() : planner.planMoveByMove(mostMoves);
        var notes = new ArrayList<>(planner.notes(moves.isEmpty()));
        MissedPrecheck.warnings(missedPrechecks(view.snapshot(), moves))
                .forEach(it -> notes.add(it.sentence()));
        return new BalancePlan(moves, notes, loads, planner.loads.loads());
    }

    private static List<MissedPrecheck> missedPrechecks(Snapshot cluster, List<BalanceMove> moves) {
        var missed = new ArrayList<MissedPrecheck>();
        for (MissedPrecheck check : cluster.reports().prechecks().missed())
            for (BalanceMove move : moves)
                for (String vm : ResourceSettings.primitives(cluster.document(), move.resource()))
                    if (check.concerns(vm, move.from().host(), move.to().host()))
                        missed.add(check.about(List.of(vm)));
        return missed;
    }

    /// Returns why the cluster can't be balanced at all right now.
    private static Optional<String> hindrance(ClusterView view) {
        if (!view.isSettled() || view.snapshot().observe().isInMaintenanceMode())
            return Optional.of(
                    "The cluster is busy or in maintenance mode. Try again when it is idle.");
        // Pacemaker's own scheduler would restart what depends on a VM that migrates.
        return Assessment.of(view).keys(RiskKind.STOCK_SCHEDULER).stream()
                .findAny()
                .map(_ -> "Not all hosts run Systole's scheduler. See `systole doctor`.");
    }

    private BalancePlanner(ClusterView view, boolean isAutomatic, Set<String> moved) {
        this.view = view;
        this.isAutomatic = isAutomatic;
        this.moved = new HashSet<>(moved);
        this.cluster = view.snapshot();
        this.limits = LoadLimits.of(cluster);
        this.loads =
                ClusterLoad.of(cluster)
                        .only(it ->
                                view.host(it) instanceof HostState.Active
                                        && !view.snapshot().observe().isInMaintenance(it));
        cluster.observe().primitives().forEach(it -> states.put(it.id(), it));
        cluster.observe().failedChecks().forEach(it -> unhealthy.add(it.resource()));
        for (VmFinding it : cluster.reports().prechecks().findings())
            if (it.kind() == VmFinding.Kind.DISK_JOB) withDiskJob.add(it.resource());
        this.resources = view.snapshot().cib().resources();
        for (var it : Dependencies.of(view.snapshot().cib()).colocations())
            if (!resources.isCloned(it.resource()) && !resources.isCloned(it.with()))
                colocated.addAll(List.of(it.resource(), it.with()));
    }

    /// Returns the id that a `migrate` request must name: that of the primitive's group, or its own.
    private String movable(String primitive) {
        return resources.movableId(primitive).orElse(primitive);
    }

    /// Returns whether moving the primitive could move other resources.
    private boolean mayMoveOthers(String primitive) {
        return !movable(primitive).equals(primitive) || colocated.contains(primitive);
    }

    /// Whether a location constraint draws the primitive or its group to some host.
    private boolean prefersAHost(String primitive) {
        return CibValues.entries(view.document(), "constraints")
                .anyMatch(it ->
                        it.is("rsc_location")
                                && List.of(primitive, movable(primitive))
                                        .contains(it.attribute("rsc", ""))
                                && !it.attribute("score", "").startsWith("-"));
    }

    /// Returns the best moves, if a single simulation shows that all are possible and that nothing else moves. Each move is
    /// simulated again by itself before it is executed.
    private Optional<List<BalanceMove>> planWithOneSimulation(int mostMoves) {
        var moves = new ArrayList<BalanceMove>();
        var targets = new LinkedHashMap<String, NodeName>();
        while (moves.size() < mostMoves) {
            Optional<ClusterLoad.Move> best = candidates().findFirst();
            if (best.isEmpty()) break;
            targets.put(best.get().vm().resource(), best.get().target());
            moves.add(
                    accept(best.get(), /* all= */ List.of(best.get()), /* migrating= */ List.of()));
        }
        if (moves.isEmpty() || targets.keySet().stream().anyMatch(this::mayMoveOthers))
            return Optional.empty();
        MoveTrial simulation = simulate(targets);
        if (simulation.interrupts()
                || simulation.failsPrecheck()
                || simulation.live().size() != moves.size()
                || !moves.stream()
                        .allMatch(it -> simulation.migrates(it.resource(), it.to().host())))
            return Optional.empty();
        return simulation.lasts() && isAsProtected(simulation.afterwards(), simulation.live())
                ? Optional.of(moves)
                : Optional.empty();
    }

    private List<BalanceMove> planMoveByMove(int mostMoves) {
        var moves = new ArrayList<BalanceMove>();
        while (moves.size() < mostMoves) {
            Optional<BalanceMove> next = nextMove();
            if (next.isEmpty()) break;
            moves.add(next.get());
        }
        return moves;
    }

    /// Tries the candidates until one is accepted. Each rejection takes its move out of [#candidates].
    private Optional<BalanceMove> nextMove() {
        int maxSimulations = Math.clamp(SIMULATION_BUDGET / (states.size() + 1), 10, 100);
        for (int i = 0; i < maxSimulations; i++) {
            Optional<ClusterLoad.Move> best = candidates().findFirst();
            if (best.isEmpty()) return Optional.empty();
            Optional<BalanceMove> made = attempt(best.get());
            if (made.isPresent()) return made;
        }
        isIncomplete = true;
        return Optional.empty();
    }

    /// Whether the move could take other resources along in a large cluster, which has enough VMs that can move alone.
    private boolean isTriedLast(ClusterLoad.Move move) {
        return states.size() > LARGE && mayMoveOthers(move.vm().resource());
    }

    /// Returns the moves not known to fail, the best first.
    private Stream<ClusterLoad.Move> candidates() {
        return loads
                .candidates(
                        limits,
                        vm ->
                                resources.movableId(vm.resource()).isPresent()
                                        && !moved.contains(vm.resource())
                                        && (!isAutomatic || loads.isFull(vm.host(), limits)))
                .stream()
                .sorted(Comparator.comparing(this::isTriedLast))
                .filter(this::isWorthSimulating);
    }

    private boolean isWorthSimulating(ClusterLoad.Move move) {
        Set<NodeName> tried = rejected.getOrDefault(move.vm().resource(), Set.of());
        if (tried.contains(move.target()) || tried.size() >= MOST_TARGETS) return false;
        Optional<BalanceObstacle> evident = evidentObstacle(move);
        evident.ifPresent(it -> obstacles.putIfAbsent(move.vm().resource(), it));
        return evident.isEmpty();
    }

    /// Simulates the moves. Before the first simulation the CIB is pruned, which makes all of them faster.
    private MoveTrial simulate(Map<String, NodeName> targets) {
        boolean isUnpruned = cluster == view.snapshot();
        if (isUnpruned) cluster = cluster.with(CibPruner.of(cluster.cib()).root());
        return MoveTrial.of(cluster, targets);
    }

    /// Returns an obstacle that is known without a simulation.
    private Optional<BalanceObstacle> evidentObstacle(ClusterLoad.Move move) {
        Snapshot now = view.snapshot();
        String vm = move.vm().resource();
        String movable = movable(vm);
        PrimitiveState state = states.get(vm);
        if (state == null || !state.migratable() || !state.managed())
            return Optional.of(BalanceObstacle.NOT_LIVE);
        if (now.observe()
                .metaAttribute(vm, "balance")
                .filter(it -> !LenientParser.isTrue(it))
                .isPresent()) return Optional.of(BalanceObstacle.EXCLUDED);
        if (unhealthy.contains(vm)) return Optional.of(BalanceObstacle.UNHEALTHY);
        if (withDiskJob.contains(vm)) return Optional.of(BalanceObstacle.DISK_JOB);
        // A VM is left alone for a day after a failed migration.
        if (state.failedMigrations().stream()
                .anyMatch(it ->
                        it.at().orElse(it.nextTry()).plus(Duration.ofDays(1)).isAfter(now.now())))
            return Optional.of(BalanceObstacle.FAILED_BEFORE);
        // A VM rests for two hours after a migration. Manual balancing may move it again at once,
        // but not back to the host that it has left.
        if (move.vm().isResting()
                && (isAutomatic
                        || ResourceSettings.reason(now.document(), movable)
                                .filter(it -> BalanceMove.hasLeft(it, move.target()))
                                .isPresent())) return Optional.of(BalanceObstacle.RESTING);
        for (PlacementPin pin : PlacementPin.of(now.document(), movable, now.now()))
            if (pin.kind() == PlacementPin.Kind.PIN || pin.host().equals(move.target()))
                return Optional.of(
                        pin.kind() == PlacementPin.Kind.PIN
                                ? BalanceObstacle.PINNED
                                : BalanceObstacle.NOT_ALLOWED);
        return Optional.empty();
    }

    /// Simulates one move: the migration request, then the removal of its location rule. If the move does no harm, it is
    /// accepted, and planning continues from the resulting cluster.
    private Optional<BalanceMove> attempt(ClusterLoad.Move move) {
        String vm = move.vm().resource();
        String movable = movable(vm);
        MoveTrial simulation = simulate(Map.of(movable, move.target()));
        if (simulation.interrupts()) return reject(move, BalanceObstacle.INTERRUPTS);
        if (!simulation.migrates(vm, move.target()))
            return reject(move, BalanceObstacle.NOT_ALLOWED);
        if (simulation.failsPrecheck()) return reject(move, BalanceObstacle.FAILS_CHECK);
        List<ResourceImpact.Live> live = simulation.live();
        // Other VMs may migrate along, as members of a group or by a colocation. Each must be free
        // to move, and together they must still improve the balance.
        List<ClusterLoad.Move> loadChanges =
                live.stream()
                        .flatMap(one ->
                                loads.vms().stream()
                                        .filter(it -> it.resource().equals(one.resource()))
                                        .map(it -> new ClusterLoad.Move(it, one.to())))
                        .toList();
        if (!live.stream().allMatch(this::mayMigrate)
                || loadChanges.stream().anyMatch(it -> evidentObstacle(it).isPresent())
                || !loads.gainsBy(loadChanges, limits))
            return reject(move, BalanceObstacle.COMPANIONS);
        if (!simulation.lasts())
            return reject(
                    move,
                    prefersAHost(vm) ? BalanceObstacle.PREFERS_HOST : BalanceObstacle.RETURNS);
        ClusterView next = simulation.afterwards();
        if (!isAsProtected(next, live)) return reject(move, BalanceObstacle.WEAKENS_PROTECTION);
        cluster = next.snapshot();
        return Optional.of(
                accept(
                        move,
                        loadChanges,
                        live.stream().map(ResourceImpact.Live::resource).toList()));
    }

    private boolean mayMigrate(ResourceImpact.Live live) {
        return loads.hosts().containsKey(live.from())
                && loads.hosts().containsKey(live.to())
                && !moved.contains(live.resource());
    }

    /// Adds the move to the planned loads, and returns it.
    ///
    /// @param all the moves that change the load, this one included
    /// @param migrating all resources that migrate, including those whose load is not measured
    private BalanceMove accept(
            ClusterLoad.Move move, List<ClusterLoad.Move> all, List<String> migrating) {
        String movable = movable(move.vm().resource());
        ClusterLoad before = loads;
        loads = loads.after(all);
        moved.add(move.vm().resource());
        moved.addAll(migrating);
        return new BalanceMove(
                movable,
                migrating.stream().filter(it -> !movable.equals(movable(it))).toList(),
                before.isCpuBound(move.vm().host(), limits),
                effect(before, move.vm().host()),
                effect(before, move.target()));
    }

    /// Returns whether the moves put no further host at risk, and take no VM from a safe host to a host at risk. A host is at
    /// risk if the cluster would not survive its loss.
    private boolean isAsProtected(ClusterView later, List<ResourceImpact.Live> moves) {
        List<NodeName> endangered = Assessment.of(later).hostsAtRisk();
        if (endangered.isEmpty()) return true;
        List<NodeName> before = atRisk == null ? Assessment.of(view).hostsAtRisk() : atRisk;
        atRisk = before;
        return before.containsAll(endangered)
                && moves.stream()
                        .noneMatch(
                                it -> endangered.contains(it.to()) && !before.contains(it.from()));
    }

    private BalanceMove.Effect effect(ClusterLoad before, NodeName host) {
        return BalanceMove.Effect.of(before.load(host), loads.load(host));
    }

    private Optional<BalanceMove> reject(ClusterLoad.Move move, BalanceObstacle obstacle) {
        rejected.computeIfAbsent(move.vm().resource(), _ -> new HashSet<>()).add(move.target());
        obstacles.put(move.vm().resource(), obstacle);
        return Optional.empty();
    }

    /// Returns sentences about hosts whose load is unknown and, if nothing moves or a host stays full, about the obstacles.
    private List<String> notes(boolean hasNoMoves) {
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
        if (!hasNoMoves && full.isEmpty()) return notes;
        if (!full.isEmpty())
            notes.add(
                    full.size() == loads.hosts().size()
                            ? "All hosts are full."
                            : "Still full: %s.".formatted(NameList.and(full)));
        obstacles.keySet().removeAll(moved);
        for (BalanceObstacle obstacle : BalanceObstacle.values()) {
            var vms =
                    obstacles.keySet().stream()
                            .filter(it -> obstacles.get(it) == obstacle)
                            .toList();
            if (!vms.isEmpty()) notes.add(obstacle.sentence(vms));
        }
        if (isIncomplete) notes.add("Only the most promising moves were tried.");
        if (obstacles.isEmpty() && !loads.hosts().isEmpty())
            notes.add("No migration would relieve a host noticeably without filling another.");
        return notes;
    }
}
