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
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Times the daemon's decisions under `continuity`, without reading the CIB: `DecisionTiming HOSTS VMS SECONDS`. It prints the median
/// of each in milliseconds. The cases take turns, and half of the time is for warming up.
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

    public static void main(String[] arguments) throws IOException {
        if (arguments.length != 3) {
            System.err.println("usage: DecisionTiming HOSTS VMS SECONDS");
            System.exit(64);
        }
        var text = new StringWriter();
        var shape = ClusterShape.of(Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]));
        CibWriter.write(GeneratedCib.of(shape), text);
        Cib drained = new BenchmarkRun(text.toString().getBytes(StandardCharsets.UTF_8)).read();
        var cases = new LinkedHashMap<String, Cib>();
        cases.put("drain", drained);
        cases.put("loss", new DecisionTiming(drained.root(), 0).full());
        cases.put("room", new DecisionTiming(drained.root(), IMPORTANT).full());
        long half = Long.parseLong(arguments[2]) * 500_000_000L;
        time(cases, half);
        time(cases, half)
                .forEach((name, nanos) ->
                        System.out.printf(
                                "%-5s %7.1f ms, %d starts%n",
                                name,
                                nanos.stream().sorted().toList().get(nanos.size() / 2) / 1e6,
                                decide(cases.getOrDefault(name, drained))));
    }

    private static Map<String, List<Long>> time(Map<String, Cib> cases, long nanos) {
        var times = new LinkedHashMap<String, List<Long>>();
        for (long end = System.nanoTime() + nanos; System.nanoTime() < end; )
            cases.forEach((name, cib) -> {
                long start = System.nanoTime();
                decide(cib);
                times.computeIfAbsent(name, _ -> new ArrayList<>()).add(System.nanoTime() - start);
            });
        return times;
    }

    /// Returns the number of real starts.
    private static long decide(Cib cib) {
        var now = cib.executionDate().orElseThrow();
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
