package io.systole.random.room;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.chocosolver.solver.Model;
import org.chocosolver.solver.Solver;
import org.chocosolver.solver.search.strategy.Search;
import org.chocosolver.solver.search.strategy.selectors.variables.InputOrder;
import org.chocosolver.solver.variables.BoolVar;
import org.chocosolver.solver.variables.IntVar;

/// Asks a constraint solver whether a [Placement] could be better. It shares no code with the scheduler's search.
final class RoomOracle {
    private static final int MAX_NODES = 200_000;

    enum Answer {
        NONE,
        FOUND,
        UNDECIDED
    }

    private final FullCluster cluster;
    private final Model model = new Model();
    private final int down;

    /// By VM. The number of hosts stands for "down".
    private final IntVar[] hosts;

    private final BoolVar[] runs;

    /// Whether it is on a host other than the one that goes.
    private final BoolVar[] isSafe;

    /// Whether a placement with lesser losses exists.
    static Answer better(Placement placement) {
        Answer answer = Answer.NONE;
        List<Integer> losses = placement.losses();
        for (int i = 0; i < losses.size() && answer != Answer.FOUND; i++) {
            if (losses.get(i) == 0) continue;
            var oracle = new RoomOracle(placement.cluster());
            for (int earlier = 0; earlier < i; earlier++)
                oracle.limit(earlier, losses.get(earlier));
            oracle.limit(i, losses.get(i) - 1);
            Answer found = oracle.solve();
            if (found != Answer.NONE) answer = found;
        }
        return answer;
    }

    /// Whether the same losses need only so many migrations for room.
    static Answer withMigrations(Placement placement, int most) {
        var oracle = new RoomOracle(placement.cluster());
        for (int i = 0; i < Placement.CLASSES.size(); i++)
            oracle.limit(i, placement.losses().get(i));
        var moves = new ArrayList<BoolVar>();
        for (int vm = 0; vm < oracle.hosts.length; vm++)
            if (oracle.home(vm) != 0)
                moves.add(
                        oracle.model
                                .notMember(
                                        oracle.hosts[vm], new int[] {oracle.home(vm), oracle.down})
                                .reify());
        oracle.model.sum(moves.toArray(BoolVar[]::new), "<=", most).post();
        return oracle.solve();
    }

    private RoomOracle(FullCluster cluster) {
        this.cluster = cluster;
        down = cluster.capacities().size();
        int count = cluster.vms().size();
        hosts = new IntVar[count];
        runs = new BoolVar[count];
        isSafe = new BoolVar[count];
        for (int vm = 0; vm < count; vm++) {
            hosts[vm] = model.intVar(allowedHosts(cluster.vms().get(vm)));
            runs[vm] = model.arithm(hosts[vm], "!=", down).reify();
            isSafe[vm] = model.member(hosts[vm], 1, down - 1).reify();
        }
        int[] sizes = cluster.vms().stream().mapToInt(FullCluster.Vm::size).toArray();
        int total = IntStream.of(sizes).sum();
        IntVar[] loads =
                IntStream.rangeClosed(0, down)
                        .mapToObj(it ->
                                model.intVar(0, it == 0 || it == down ? total : room(it), true))
                        .toArray(IntVar[]::new);
        model.binPacking(hosts, sizes, loads, 0).post();
        // These follow from the capacities, but prove much sooner that something does not fit.
        for (int amount :
                IntStream.concat(IntStream.of(sizes), IntStream.of(1)).distinct().toArray())
            model.scalar(
                            isSafe,
                            IntStream.of(sizes).map(it -> it / amount).toArray(),
                            "<=",
                            IntStream.range(1, down).map(it -> room(it) / amount).sum())
                    .post();
        addSlotsOfPairs(sizes);
        for (FullCluster.Pair pair : cluster.pairs()) {
            String relation = pair.bond() == FullCluster.Bond.APART ? "!=" : "=";
            model.ifThen(
                    runs[pair.second()],
                    model.arithm(hosts[pair.first()], relation, hosts[pair.second()]));
        }
    }

    /// Two that share a host may take one more slot than they would apart: 6 and 2 take one of 8.
    private void addSlotsOfPairs(int[] sizes) {
        var pairs =
                cluster.pairs().stream().filter(it -> it.bond() != FullCluster.Bond.APART).toList();
        var sums = pairs.stream().mapToInt(it -> sizes[it.first()] + sizes[it.second()]);
        for (int amount : IntStream.concat(sums, IntStream.of(sizes)).distinct().toArray()) {
            int[] slots = IntStream.of(sizes).map(it -> it / amount).toArray();
            for (var it : pairs)
                slots[it.second()] =
                        (sizes[it.first()] + sizes[it.second()]) / amount - slots[it.first()];
            model.scalar(
                            isSafe,
                            slots,
                            "<=",
                            IntStream.range(1, down).map(it -> room(it) / amount).sum())
                    .post();
        }
        for (var it : pairs)
            model.arithm(isSafe[it.second()], cluster.isDrained() ? "=" : "<=", isSafe[it.first()])
                    .post();
    }

    /// The users of a role that would move are left out: they would be restarted.
    private int[] allowedHosts(FullCluster.Vm vm) {
        return IntStream.rangeClosed(0, down)
                .filter(it -> it != 0 || (cluster.isDrained() && vm.home() == 0))
                .filter(it -> it != down || !cluster.isDrained())
                .filter(it -> !vm.needsRole() || it == down || cluster.promoted().contains(it))
                .toArray();
    }

    private int room(int host) {
        return cluster.capacities().get(host) - cluster.storage();
    }

    private int home(int vm) {
        return cluster.vms().get(vm).home();
    }

    private void limit(int lossClass, int most) {
        Placement.LossClass loss = Placement.CLASSES.get(lossClass);
        int[] members =
                IntStream.range(0, hosts.length)
                        .filter(vm ->
                                switch (loss.harm()) {
                                    case UNDRAINED -> cluster.isDrained() && home(vm) == 0;
                                    case RESTARTED -> false;
                                    case STOPPED, STAYS_DOWN ->
                                            !cluster.isDrained()
                                                    && cluster.vms().get(vm).priority()
                                                            == loss.priority()
                                                    && (home(vm) == 0)
                                                            == (loss.harm()
                                                                    == Placement.Harm.STAYS_DOWN);
                                })
                        .toArray();
        if (members.length == 0) return;
        model.sum(
                        IntStream.of(members).mapToObj(it -> isSafe[it]).toArray(BoolVar[]::new),
                        ">=",
                        members.length - most)
                .post();
        addLowerBounds(members, members.length - most);
    }

    /// By amount, how many slots the limits so far take at least.
    private final Map<Integer, Integer> taken = new TreeMap<>();

    /// The VMs of a class take at least as much as its smallest ones.
    private void addLowerBounds(int[] members, int count) {
        for (int amount :
                IntStream.concat(
                                cluster.vms().stream().mapToInt(FullCluster.Vm::size),
                                IntStream.of(1))
                        .distinct()
                        .toArray()) {
            int least =
                    IntStream.of(members)
                            .map(it -> cluster.vms().get(it).size() / amount)
                            .sorted()
                            .limit(count)
                            .sum();
            int others =
                    cluster.isDrained()
                            ? cluster.vms().stream()
                                    .filter(it -> it.home() != 0)
                                    .mapToInt(it -> it.size() / amount)
                                    .sum()
                            : 0;
            if (taken.merge(amount, least, Integer::sum) + others
                    > IntStream.range(1, down).map(it -> room(it) / amount).sum())
                model.falseConstraint().post();
        }
    }

    /// Choosing hosts first finds placements soonest. Choosing first who gets one is better at proving that there is none.
    private Answer solve() {
        Answer answer = solve(/* admitsFirst= */ false);
        model.getSolver().reset();
        return answer == Answer.UNDECIDED ? solve(/* admitsFirst= */ true) : answer;
    }

    private Answer solve(boolean admitsFirst) {
        Solver solver = model.getSolver();
        List<IntVar> all = List.of(hosts);
        IntVar[] largestFirst =
                IntStream.range(0, hosts.length)
                        .boxed()
                        .sorted(Comparator.comparingInt(it -> -cluster.vms().get(it).size()))
                        .map(it -> hosts[it])
                        .toArray(IntVar[]::new);
        solver.setSearch(
                Search.inputOrderUBSearch(admitsFirst ? isSafe : new IntVar[] {model.intVar(0)}),
                Search.intVarSearch(
                        new InputOrder<>(model),
                        it ->
                                it.contains(home(all.indexOf(it))) && home(all.indexOf(it)) != 0
                                        ? home(all.indexOf(it))
                                        : it.getLB() == 0 && it.getDomainSize() > 1
                                                ? it.nextValue(0)
                                                : it.getLB(),
                        largestFirst));
        solver.limitNode(MAX_NODES);
        while (solver.solve()) if (canBeReached()) return Answer.FOUND;
        return solver.isStopCriterionMet() ? Answer.UNDECIDED : Answer.NONE;
    }

    /// Whether the moves can be made one after the other, without overfilling a host or letting two meet that must not.
    private boolean canBeReached() {
        int[] at = new int[hosts.length];
        int[] free =
                IntStream.rangeClosed(0, down)
                        .map(it -> it == down ? Integer.MAX_VALUE / 2 : room(it))
                        .toArray();
        for (int vm = 0; vm < at.length; vm++) {
            boolean isGone =
                    hosts[vm].getValue() == down || (!cluster.isDrained() && home(vm) == 0);
            at[vm] = isGone ? down : home(vm);
            free[at[vm]] -= cluster.vms().get(vm).size();
        }
        // Starts free nothing, so they come last.
        for (boolean hasMoved = true; hasMoved; ) {
            hasMoved = false;
            for (int vm = 0; vm < at.length; vm++) {
                int target = hosts[vm].getValue();
                int size = cluster.vms().get(vm).size();
                if (home(vm) == 0
                        || at[vm] == target
                        || free[target] < size
                        || meetsRival(vm, target, at)) continue;
                free[at[vm]] += size;
                free[target] -= size;
                at[vm] = target;
                hasMoved = true;
            }
        }
        return IntStream.range(0, at.length)
                .allMatch(it -> home(it) == 0 || at[it] == hosts[it].getValue());
    }

    private boolean meetsRival(int vm, int host, int[] at) {
        return cluster.pairs().stream()
                .filter(it -> it.bond() == FullCluster.Bond.APART)
                .anyMatch(it ->
                        (it.first() == vm && at[it.second()] == host)
                                || (it.second() == vm && at[it.first()] == host));
    }
}
