package io.systole.control.cluster.load;

import io.systole.control.cluster.report.LoadReport;
import io.systole.control.cluster.report.LoadReport.Amount;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.scheduler.placement.observe.PrimitiveState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The measured load of all hosts with a current report, and the ranking of the moves that would relieve them. The host of a VM
/// is taken from the CIB, not from the reports, so the loads are right as soon as a VM has moved.
public record ClusterLoad(SequencedMap<NodeName, Host> hosts, List<Vm> vms) {
    /// The least *gain* that is worth a migration. A gain is the drop in [Host#fullness] of the fullest host involved.
    private static final double LEAST_GAIN = 0.05;

    /// The fixed cost of a migration, in MiB. It is added to the VM's memory when moves are ranked.
    private static final double FIXED_COST = 2 * 1024;

    /// How long a VM counts as recently moved after a migration.
    private static final int REST_MINUTES = 120;

    public record Host(Amount capacity, Amount used) {
        /// Returns the greater of CPU and memory use, relative to its limit. Above 1 the host is full.
        double fullness(LoadLimits limits) {
            return Math.max(
                    used.cores() / capacity.cores() / limits.cpu(),
                    (double) used.memory() / capacity.memory() / limits.memory());
        }

        Host plus(Amount more) {
            return new Host(capacity, used.plus(more));
        }

        Host minus(Amount less) {
            return new Host(capacity, used.minus(less));
        }
    }

    /// A running VM with its measured demand.
    ///
    /// @param minutes since it arrived by a migration
    public record Vm(String resource, NodeName host, Amount demand, long minutes) {
        /// Returns whether the VM has migrated so recently that automatic balancing leaves it alone.
        public boolean isResting() {
            return minutes < REST_MINUTES;
        }
    }

    public record Move(Vm vm, NodeName target) {}

    public static ClusterLoad of(Snapshot cluster) {
        var reports =
                cluster.hostReports(LoadReport.TYPE).stream()
                        .flatMap(it -> it.current().stream())
                        .toList();
        var places = new HashMap<String, NodeName>();
        if (!reports.isEmpty())
            for (PrimitiveState it : cluster.observe().primitives())
                if (!it.nodes().isEmpty()) places.put(it.id(), it.nodes().getFirst());
        return of(reports, places);
    }

    /// Adds each VM's demand to the host on which it runs now. Just after a migration two hosts may report a VM. The report
    /// of its present host is preferred; otherwise the VM counts as just arrived.
    ///
    /// @param places where each resource runs
    public static ClusterLoad of(List<LoadReport> reports, Map<String, NodeName> places) {
        var hosts = new LinkedHashMap<NodeName, Host>();
        reports.forEach(it -> hosts.put(it.host(), new Host(it.capacity(), it.other())));
        var vms = new TreeMap<String, Vm>();
        for (LoadReport report : reports)
            for (LoadReport.Vm it : report.vms()) {
                NodeName host = places.get(it.resource());
                if (host == null || !hosts.containsKey(host)) continue;
                if (report.host().equals(host))
                    vms.put(it.resource(), new Vm(it.resource(), host, it.demand(), it.minutes()));
                else
                    vms.putIfAbsent(
                            it.resource(),
                            new Vm(it.resource(), host, it.demand(), /* minutes= */ 0));
            }
        vms.values()
                .forEach(vm -> hosts.computeIfPresent(vm.host(), (_, it) -> it.plus(vm.demand())));
        return new ClusterLoad(hosts, List.copyOf(vms.values()));
    }

    private Host host(NodeName name) {
        return Objects.requireNonNull(hosts.get(name));
    }

    public HostLoad load(NodeName name) {
        Host it = host(name);
        return new HostLoad(
                name,
                (int) Math.round(100 * it.used().cores() / it.capacity().cores()),
                (int) Math.round(100.0 * it.used().memory() / it.capacity().memory()));
    }

    public List<HostLoad> loads() {
        return hosts.keySet().stream().map(this::load).toList();
    }

    /// Returns whether CPU, not memory, determines how full the host is.
    public boolean isCpuBound(NodeName name, LoadLimits limits) {
        Host it = host(name);
        return it.used().cores() / it.capacity().cores() / limits.cpu() >= it.fullness(limits);
    }

    public boolean isFull(NodeName name, LoadLimits limits) {
        return host(name).fullness(limits) > 1;
    }

    /// Returns the load of the matching hosts and their VMs.
    public ClusterLoad only(Predicate<NodeName> which) {
        var kept = new LinkedHashMap<>(hosts);
        kept.keySet().removeIf(which.negate());
        return new ClusterLoad(
                kept, vms.stream().filter(it -> kept.containsKey(it.host())).toList());
    }

    /// Returns the worthwhile moves. Moves from the fullest host come first. Among the moves from one host, the best has the most
    /// gain for the least memory to copy.
    public List<Move> candidates(LoadLimits limits, Predicate<Vm> mayMove) {
        record Rated(Move move, double sourceFullness, double gainPerCost) {}
        var found = new ArrayList<Rated>();
        for (Vm vm : vms) {
            if (!mayMove.test(vm)) continue;
            double before = host(vm.host()).fullness(limits);
            double relieved = host(vm.host()).minus(vm.demand()).fullness(limits);
            if (before - relieved < LEAST_GAIN) continue;
            hosts.forEach((name, target) -> {
                double filled = target.plus(vm.demand()).fullness(limits);
                double gain = before - Math.max(relieved, filled);
                if (gain >= LEAST_GAIN && filled <= 1)
                    found.add(
                            new Rated(
                                    new Move(vm, name),
                                    before,
                                    gain / (FIXED_COST + vm.demand().memory())));
            });
        }
        // Of equal gains, the emptiest target comes first.
        return found.stream()
                .sorted(
                        Comparator.comparingDouble(Rated::sourceFullness)
                                .thenComparingDouble(Rated::gainPerCost)
                                .reversed()
                                .thenComparingDouble(
                                        it -> host(it.move().target()).fullness(limits)))
                .map(Rated::move)
                .toList();
    }

    /// Returns the load as it would be after the moves.
    public ClusterLoad after(List<Move> moves) {
        var changed = new LinkedHashMap<>(hosts);
        var all = new ArrayList<>(vms);
        for (Move move : moves) {
            Vm vm = move.vm();
            changed.computeIfPresent(vm.host(), (_, it) -> it.minus(vm.demand()));
            changed.computeIfPresent(move.target(), (_, it) -> it.plus(vm.demand()));
            all.set(
                    all.indexOf(vm),
                    new Vm(vm.resource(), move.target(), vm.demand(), /* minutes= */ 0));
        }
        return new ClusterLoad(changed, all);
    }

    /// Returns whether the moves together are worth making: they relieve the fullest of the hosts involved, and make no target
    /// full.
    public boolean gainsBy(List<Move> moves, LoadLimits limits) {
        ClusterLoad next = after(moves);
        var touched = moves.stream().flatMap(it -> Stream.of(it.vm().host(), it.target())).toList();
        return fullest(touched, limits) - next.fullest(touched, limits) >= LEAST_GAIN
                && moves.stream().noneMatch(it -> next.isFull(it.target(), limits));
    }

    private double fullest(List<NodeName> names, LoadLimits limits) {
        return names.stream().mapToDouble(it -> host(it).fullness(limits)).max().orElse(0);
    }
}
