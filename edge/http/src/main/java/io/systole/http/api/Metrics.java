package io.systole.http.api;

import io.systole.control.status.ClusterStatus;
import io.systole.control.status.Protection.Level;
import io.systole.http.feed.ClusterFeed;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a monitoring system wants to know, as Prometheus reads it.
final class Metrics {
    private final StringBuilder text = new StringBuilder();

    private Metrics() {}

    static String of(ClusterFeed feed, Questions questions) {
        ClusterStatus status = feed.latest().status();
        var metrics = new Metrics();
        metrics.add(
                "protected",
                "1 if all VMs run and each host may be lost",
                number(status.protection().level() == Level.PROTECTED));
        metrics.add(
                "protection_unknowns",
                "What could not be found out about that",
                status.protection().unknown().size());
        metrics.add("quorum", "1 if the cluster has quorum", number(status.quorum()));
        metrics.add("settled", "1 if nothing is under way", number(status.settled()));
        metrics.add(
                "hosts", "Hosts by state", count(status.hosts().stream(), host -> host.state()));
        metrics.add(
                "resources",
                "Resources by state",
                count(status.resources().stream(), resource -> resource.state()));
        metrics.add("event_readers", "Connections that wait for events", feed.readers());
        metrics.add("questions", "Questions that wait for the scheduler", questions.waiting());
        metrics.add(
                "state_seconds",
                "How long it took to find out the state of the cluster",
                feed.seconds());
        var runtime = Runtime.getRuntime();
        metrics.add("memory_bytes", "Memory in use", runtime.totalMemory() - runtime.freeMemory());
        return metrics.text.toString();
    }

    private static int number(boolean truth) {
        return truth ? 1 : 0;
    }

    private static <T> Map<String, Long> count(Stream<T> things, Function<T, Enum<?>> state) {
        return things.collect(
                Collectors.groupingBy(
                        thing -> state.apply(thing).name().toLowerCase(Locale.ROOT),
                        TreeMap::new,
                        Collectors.counting()));
    }

    private void describe(String name, String help) {
        text.append("# HELP systole_%s %s%n# TYPE systole_%s gauge%n".formatted(name, help, name));
    }

    private void add(String name, String help, Number value) {
        describe(name, help);
        text.append("systole_%s %s%n".formatted(name, value));
    }

    private void add(String name, String help, Map<String, Long> byState) {
        describe(name, help);
        byState.forEach((state, value) ->
                text.append("systole_%s{state=\"%s\"} %s%n".formatted(name, state, value)));
    }
}
