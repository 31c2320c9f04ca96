package io.systole.bench;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.request.balance.BalancePlan;
import io.systole.scheduler.result.explain.Outcome;
import io.systole.simulator.SimulationRequest.Depth;
import io.systole.simulator.remedy.Advisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.function.IntSupplier;

/// Times a complete run on a warm JVM: `WarmTiming FILE SECONDS plan|decide|simulate|why|balance`. Prints the median in milliseconds.
///
/// - `plan` is what the command line does after its start: read the CIB, schedule, and print the report;
/// - `decide` schedules a CIB that has been read already, as a daemon or a what-if does;
/// - `why` bans the last VM from all hosts, decides, and explains why the VM stops, including the simulations of the remedies;
/// - `balance` plans the balancing of a cluster in which a quarter of the hosts are full;
/// - `simulate` is `plan` with the plan carried out in a simulation.
///
/// Half of the time is for warming up.
public final class WarmTiming {
    private static final int MIN_RUNS = 3;

    private WarmTiming() {}

    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 3) {
            System.err.println("usage: WarmTiming FILE SECONDS plan|decide|simulate|why|balance");
            System.exit(64);
        }
        var work = work(new BenchmarkRun(Files.readAllBytes(Path.of(arguments[0]))), arguments[2]);
        long half = Long.parseLong(arguments[1]) * 500_000_000L;
        repeat(work, half);
        long[] nanos = repeat(work, half);
        System.out.printf("%.1f%n", nanos[nanos.length / 2] / 1e6);
    }

    /// The returned number depends on everything that was computed, so that the compiler can't skip anything.
    private static IntSupplier work(BenchmarkRun run, String what) {
        return switch (what) {
            case "plan" -> () -> run.render(run.simulate(run.read(), Depth.PLAN)).length();
            case "simulate" -> () -> run.render(run.simulate(run.read(), Depth.EXECUTION)).length();
            case "decide" -> {
                var cib = run.read();
                yield () -> run.schedule(cib).graph().hashCode();
            }
            case "why" -> {
                var original = run.read();
                String vm =
                        run.schedule(original).explanation().outcomes().stream()
                                .filter(Outcome::canMigrate)
                                .toList()
                                .getLast()
                                .name();
                var cib = CibReader.fromTree(banned(original.root(), vm));
                yield () -> {
                    var plan = run.schedule(cib);
                    return Advisor.of(
                                            Snapshot.ofSaved(
                                                            cib,
                                                            plan.input().now(),
                                                            plan.input().policy())
                                                    .forecast(plan))
                                    .why(vm)
                                    .size()
                            + plan.explanation().choices(vm).size();
                };
            }
            case "balance" -> {
                Snapshot cluster = UnevenLoad.on(run.read().root());
                yield () ->
                        BalancePlan.of(
                                        ClusterView.of(cluster.with(cluster.document())),
                                        BalancePlan.MOST_MOVES,
                                        Set.of())
                                .moves()
                                .size();
            }
            default -> throw new IllegalArgumentException("unknown kind of run: " + what);
        };
    }

    private static Element banned(Element document, String vm) {
        Element rule =
                Element.of("rule", "id", "nowhere-rule", "score", "-INFINITY")
                        .adding(
                                Element.of(
                                        "expression",
                                        "id",
                                        "any-host",
                                        "attribute",
                                        "#uname",
                                        "operation",
                                        "defined"));
        Element ban = Element.of("rsc_location", "id", "nowhere", "rsc", vm).adding(rule);
        return CibValues.changingConstraints(document, it -> it.adding(ban));
    }

    /// Repeats the work for the given time, and returns the duration of each run, sorted.
    private static long[] repeat(IntSupplier work, long nanos) {
        long begin = System.nanoTime();
        var times = new long[1024];
        int runs = 0;
        while (runs < MIN_RUNS || (System.nanoTime() - begin < nanos && runs < times.length)) {
            long start = System.nanoTime();
            if (work.getAsInt() == 0) throw new IllegalStateException("the result is empty");
            times[runs++] = System.nanoTime() - start;
        }
        times = Arrays.copyOf(times, runs);
        Arrays.sort(times);
        return times;
    }
}
