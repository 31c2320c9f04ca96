package io.systole.bench.balance;

import io.systole.control.cluster.load.ClusterLoad;
import io.systole.control.cluster.load.LoadLimits;
import io.systole.control.cluster.load.LoadMeter;
import io.systole.control.cluster.report.LoadReport;
import io.systole.control.request.balance.AutoBalance;
import io.systole.model.NodeName;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Balances load as `balance=auto` does, with the product's meters and ranking, for [BalanceBenchmark]. There are no
/// constraints, so the scheduler would accept each move.
final class SystoleStrategy implements Strategy {
    private static final LoadReport.Amount CAPACITY =
            new LoadReport.Amount(Workload.HOST_CORES, Workload.HOST_MEMORY);

    private final Workload work;
    private final List<NodeName> hosts;
    private final List<LoadMeter> meters;
    private final double[] cpuSeconds;
    private List<LoadReport> reports = List.of();

    SystoleStrategy(Workload work) {
        this.work = work;
        hosts = IntStream.range(0, work.hosts()).mapToObj(it -> new NodeName("host" + it)).toList();
        meters = hosts.stream().map(LoadMeter::new).toList();
        cpuSeconds = new double[work.vms()];
    }

    @Override
    public Optional<Move> next(int minute, int[] places) {
        var counters = hosts.stream().map(_ -> new HashMap<String, LoadMeter.Counter>()).toList();
        var placement = new HashMap<String, NodeName>();
        for (int vm = 0; vm < places.length; vm++) {
            cpuSeconds[vm] += 60 * work.demand(vm, minute);
            counters.get(places[vm])
                    .put(
                            Integer.toString(vm),
                            new LoadMeter.Counter(cpuSeconds[vm], work.memory(vm)));
            placement.put(Integer.toString(vm), hosts.get(places[vm]));
        }
        Instant now = Instant.ofEpochSecond(60L * minute);
        reports =
                IntStream.range(0, hosts.size())
                        .mapToObj(it ->
                                meters.get(it)
                                        .add(
                                                new LoadMeter.Sample(
                                                        now,
                                                        CAPACITY,
                                                        new LoadMeter.Counter(0, 0),
                                                        counters.get(it)),
                                                reports))
                        .flatMap(Optional::stream)
                        .toList();
        if (minute < AutoBalance.LEAST_MINUTES) return Optional.empty();
        ClusterLoad loads = ClusterLoad.of(reports, placement);
        return loads
                .candidates(
                        LoadLimits.DEFAULT,
                        vm -> !vm.isResting() && loads.isFull(vm.host(), LoadLimits.DEFAULT))
                .stream()
                .findFirst()
                .map(it ->
                        new Move(Integer.parseInt(it.vm().resource()), hosts.indexOf(it.target())));
    }
}
