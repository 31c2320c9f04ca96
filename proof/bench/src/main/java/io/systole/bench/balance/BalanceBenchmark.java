package io.systole.bench.balance;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Compares load balancing strategies on the same generated week-long workloads: `BalanceBenchmark FIRST-SEED RUNS`. Prints a
/// table of the unserved CPU demand in percent, the migrations per day, and the GiB moved per day. A migration takes no time
/// and costs no CPU.
public final class BalanceBenchmark {
    private static final List<Integer> SIZES = List.of(3, 8, 16);

    private record Contender(String name, Function<Workload, Strategy> strategy) {}

    private static final List<Contender> CONTENDERS =
            List.of(
                    new Contender("none", _ -> (_, _) -> Optional.empty()),
                    new Contender("Proxmox, default (30 %)", it -> new ProxmoxStrategy(it, 0.3)),
                    new Contender("Proxmox at 5 %", it -> new ProxmoxStrategy(it, 0.05)),
                    new Contender("Systole", SystoleStrategy::new));

    record Result(double unserved, double migrations, double gibibytes) {}

    private BalanceBenchmark() {}

    public static void main(String[] arguments) {
        if (arguments.length != 2) {
            System.err.println("usage: BalanceBenchmark FIRST-SEED RUNS");
            System.exit(64);
        }
        long first = Long.parseLong(arguments[0]);
        long end = first + Long.parseLong(arguments[1]);
        for (Workload.Kind kind : Workload.Kind.values()) {
            System.out.printf(
                    "%n| %s | 3 hosts | 8 hosts | 16 hosts |%n|---|--:|--:|--:|%n",
                    kind.name().toLowerCase(Locale.ROOT));
            for (Contender contender : CONTENDERS) {
                System.out.printf("| %s |", contender.name());
                for (int hosts : SIZES)
                    print(
                            LongStream.range(first, end)
                                    .mapToObj(seed -> Workload.of(kind, hosts, seed))
                                    .map(it -> run(it, contender.strategy().apply(it)))
                                    .toList());
                System.out.println();
            }
        }
    }

    static Result run(Workload workload, Strategy strategy) {
        int[] places =
                IntStream.range(0, workload.vms()).map(vm -> vm % workload.hosts()).toArray();
        double needed = 0;
        double unserved = 0;
        double migrations = 0;
        double moved = 0;
        for (int minute = 0; minute < Workload.MINUTES; minute++) {
            var demands = new double[workload.hosts()];
            for (int vm = 0; vm < places.length; vm++)
                demands[places[vm]] += workload.demand(vm, minute);
            for (double demand : demands) {
                needed += demand;
                unserved += Math.max(0, demand - Workload.HOST_CORES);
            }
            Optional<Strategy.Move> move = strategy.next(minute, places);
            if (move.isEmpty()) continue;
            places[move.get().vm()] = move.get().target();
            migrations++;
            moved += workload.memory(move.get().vm()) / 1024.0;
        }
        return new Result(
                100 * unserved / needed, migrations / Workload.DAYS, moved / Workload.DAYS);
    }

    private static void print(List<Result> runs) {
        System.out.printf(
                Locale.ROOT,
                " %.2f / %.0f / %.0f |",
                mean(runs, Result::unserved),
                mean(runs, Result::migrations),
                mean(runs, Result::gibibytes));
    }

    private static double mean(List<Result> runs, ToDoubleFunction<Result> figure) {
        return runs.stream().mapToDouble(figure).average().orElseThrow();
    }
}
