package io.systole.bench;

import io.systole.cib.Cib;
import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.CibWriter;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.scheduler.LiveScheduler;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Times the daemon's decisions under `continuity`, without reading the CIB: `DecisionTiming HOSTS VMS SECONDS [FORMER]`. It prints the
/// median of each in milliseconds, and the median ratios. The cases take turns, and half of the time is for warming up. `FORMER` is a directory with the jars of an
/// earlier build, whose decisions are timed in the same turns.
///
/// `DecisionTiming SECONDS FILE…` times these CIBs instead, and compares each with the first.
///
/// - `drain`: the generated cluster, in which one host is drained.
/// - `loss`: all hosts are full of independent VMs that can't migrate, and the first is lost. Its VMs stay down.
/// - `room`: the same, but four of its VMs have a higher priority, so that others give way.
public final class DecisionTiming {
    private static final int IMPORTANT = 4;

    private final Element generated;
    private final List<String> important;

    private DecisionTiming(Element generated, int important) {
        this.generated = generated;
        this.important = vmsOn("1").limit(important).toList();
    }

    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        if (arguments.length > 1 && Files.isRegularFile(Path.of(arguments[1]))) {
            timeFiles(arguments[0], List.of(arguments).subList(1, arguments.length));
            return;
        }
        if (arguments.length < 3 || arguments.length > 4) {
            System.err.println(
                    "usage: DecisionTiming HOSTS VMS SECONDS [FORMER] | SECONDS FILE...");
            System.exit(64);
        }
        int hosts = Integer.parseInt(arguments[0]);
        int vms = Integer.parseInt(arguments[1]);
        var cases = new TreeMap<>(cases(hosts, vms));
        if (arguments.length == 4)
            formerCases(Path.of(arguments[3]), hosts, vms)
                    .forEach((name, it) -> cases.put(name + ", former", (LongSupplier) it));
        var times = timeAndPrint(cases, arguments[2]);
        for (String name : List.of("drain", "loss", "room"))
            printRatio(times, name, name + ", former");
        printRatio(times, "room", "loss");
    }

    private static void timeFiles(String seconds, List<String> files) throws IOException {
        var cases = new LinkedHashMap<String, LongSupplier>();
        for (String file : files) {
            Cib cib = new BenchmarkRun(Files.readAllBytes(Path.of(file))).read();
            cases.put(file, () -> decide(cib));
        }
        var times = timeAndPrint(cases, seconds);
        files.stream().skip(1).forEach(it -> printRatio(times, it, files.getFirst()));
    }

    private static Map<String, List<Long>> timeAndPrint(
            SequencedMap<String, LongSupplier> cases, String seconds) {
        long half = Long.parseLong(seconds) * 500_000_000L;
        time(cases, half);
        var times = time(cases, half);
        times.forEach((name, nanos) ->
                System.out.printf(
                        "%-13s %7.1f ms, %d starts%n",
                        name,
                        median(nanos.stream().mapToDouble(it -> it / 1e6)),
                        cases.getOrDefault(name, () -> 0).getAsLong()));
        return times;
    }

    /// Compares the two within each turn, because the machine's speed varies from turn to turn.
    private static void printRatio(Map<String, List<Long>> times, String name, String other) {
        List<Long> these = times.get(name);
        List<Long> those = times.get(other);
        if (these == null || those == null) return;
        var ratios =
                IntStream.range(0, these.size())
                        .mapToDouble(turn -> (double) these.get(turn) / those.get(turn));
        System.out.printf("%s / %s: %.2f in %d turns%n", name, other, median(ratios), these.size());
    }

    private static double median(DoubleStream values) {
        double[] sorted = values.sorted().toArray();
        return sorted[sorted.length / 2];
    }

    /// Returns the decisions by name. It is public for the call across class loaders.
    public static Map<String, LongSupplier> cases(int hosts, int vms) throws IOException {
        var text = new StringWriter();
        CibWriter.write(GeneratedCib.of(ClusterShape.of(hosts, vms)), text);
        Cib drain = new BenchmarkRun(text.toString().getBytes(StandardCharsets.UTF_8)).read();
        Cib loss = new DecisionTiming(drain.root(), 0).full();
        Cib room = new DecisionTiming(drain.root(), IMPORTANT).full();
        return Map.of(
                "drain",
                () -> decide(drain),
                "loss",
                () -> decide(loss),
                "room",
                () -> decide(room));
    }

    /// Loads this class a second time, with the product from the jars.
    private static Map<?, ?> formerCases(Path jars, int hosts, int vms)
            throws IOException, ReflectiveOperationException {
        var path = new ArrayList<URL>();
        path.add(DecisionTiming.class.getProtectionDomain().getCodeSource().getLocation());
        try (var files = Files.newDirectoryStream(jars, "*.jar")) {
            for (Path jar : files) path.add(jar.toUri().toURL());
        }
        return (Map<?, ?>)
                new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())
                        .loadClass(DecisionTiming.class.getName())
                        .getMethod("cases", int.class, int.class)
                        .invoke(null, hosts, vms);
    }

    private static Map<String, List<Long>> time(
            SequencedMap<String, LongSupplier> cases, long nanos) {
        var times = new LinkedHashMap<String, List<Long>>();
        // The order alternates, since it is an advantage to follow the same case.
        var turn = cases;
        for (long end = System.nanoTime() + nanos; System.nanoTime() < end; turn = turn.reversed())
            turn.forEach((name, decision) -> {
                // Otherwise a case would pay for the garbage of the one before it.
                System.gc();
                long start = System.nanoTime();
                var _ = decision.getAsLong();
                times.computeIfAbsent(name, _ -> new ArrayList<>()).add(System.nanoTime() - start);
            });
        return times;
    }

    /// Returns the number of real starts.
    private static long decide(Cib cib) {
        var now = cib.executionDate().orElseGet(Instant::now);
        return LiveScheduler.decide(cib, now, Policy.CONTINUITY, 1, "3.16.1")
                .graph()
                .steps()
                .stream()
                .filter(it -> it.operation().equals(Task.START) && it.resource().isPresent())
                .count();
    }

    private Cib full() {
        return CibReader.fromTree(changed(generated));
    }

    private Element changed(Element element) {
        var children =
                new ArrayList<>(
                        element.children().stream()
                                .filter(DecisionTiming::isKept)
                                .map(this::changed)
                                .toList());
        if (element.is("node"))
            children.add(
                    block(
                            "utilization",
                            "room-" + element.id(),
                            "slots",
                            vmsOn(element.id()).count()));
        if (element.is("primitive") && element.id().startsWith("vm"))
            children.add(block("utilization", "room-" + element.id(), "slots", 1));
        if (element.is("primitive") && important.contains(element.id()))
            children.add(block("meta_attributes", "rank-" + element.id(), "priority", 10));
        return element.is("node_state") && element.id().equals("1")
                ? element.with("in_ccm", "false").with("crmd", "offline")
                : element.withChildren(children);
    }

    private static boolean isKept(Element element) {
        return !element.is("utilization")
                && !element.attribute("name", "").matches("standby|allow-migrate")
                && !element.attribute("first", "").startsWith("vm")
                && !element.attribute("with-rsc", "").startsWith("vm");
    }

    private static Element block(String kind, String id, String name, long value) {
        return Element.of(kind, "id", id)
                .adding(Element.pair(id + "-value", name, Long.toString(value)));
    }

    private Stream<String> vmsOn(String node) {
        return generated
                .children("status")
                .flatMap(it -> it.children("node_state"))
                .filter(it -> it.id().equals(node))
                .flatMap(Element::selfAndDescendants)
                .filter(it -> it.is("lrm_resource") && it.id().startsWith("vm"))
                .filter(it ->
                        it.children().stream()
                                .anyMatch(op -> op.attribute("operation", "").equals("start")))
                .map(Element::id);
    }
}
