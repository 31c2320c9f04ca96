package io.systole.random.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.random.simulation.Setting.Facts;
import io.systole.random.simulation.Setting.Request;
import io.systole.random.simulation.Setting.Variant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ForkJoinTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tries every sequence of up to `systole.search.depth` faults during a drain, a shutdown and a `migrate`. `systole.search.only` is
/// a pattern for the names of the settings, such as `2-hosts-drain-p2p` or `facts-on-time`. Without it, facts are reported only in a
/// sample of the settings.
@Tag("full")
class SearchIT {
    private static final String USUAL =
            "facts-missing|2-hosts.*no-xml|3-hosts.*no-xml-forced.*on-time";

    private final Findings findings = new Findings();

    @Test
    void noSequenceOfFaultsCostsAVm() {
        int depth = Integer.getInteger("systole.search.depth", 2);
        String only = ".*(" + System.getProperty("systole.search.only", USUAL) + ").*";
        // One task for each setting, so that no core is idle at the end. A parallel stream makes a
        // few large ones.
        var searches =
                settings().stream()
                        .filter(it -> it.toString().matches(only))
                        .map(it -> ForkJoinTask.adapt(() -> search(it, depth)))
                        .toList();
        List<Search.Count> counts =
                ForkJoinTask.invokeAll(searches).stream().map(ForkJoinTask::join).toList();
        int runs = counts.stream().mapToInt(Search.Count::runs).sum();
        System.out.printf("%d runs with up to %d faults%n", runs, depth);

        assertEquals(List.of(), findings.kinds(), "promises broken");
        assertTrue(runs > counts.size() && runs > 0, "no fault was tried");
    }

    /// Supervised migrations cost ten times as much, so they get one fault less.
    private Search.Count search(Setting setting, int depth) {
        Search.Count count =
                new Search(
                                setting,
                                setting.variant() == Variant.SUPERVISED ? depth - 1 : depth,
                                findings)
                        .run();
        if (depth > 2 || count.undetectable() > 0) System.out.println(setting + ": " + count);
        return count;
    }

    /// All settings with the facts on time and without them; late and stale ones only where a host has something to report.
    private static List<Setting> settings() {
        return Stream.of(Facts.values())
                .flatMap(facts -> settings(facts).stream())
                .filter(it ->
                        switch (it.facts()) {
                            case ON_TIME -> true;
                            case LATE, STALE -> it.lacksXml();
                            case MISSING -> it.variant() != Variant.NO_XML_FORCED;
                        })
                .toList();
    }

    /// All requests on two and on three hosts; then the other victims and the variants, each with one request on each.
    private static List<Setting> settings(Facts facts) {
        var settings = new ArrayList<Setting>();
        for (int hosts = 2; hosts <= 3; hosts++) {
            for (Request request : Request.values())
                settings.add(new Setting(hosts, request, Variant.PLAIN, "db", facts));
            Request request = hosts == 2 ? Request.DRAIN : Request.SHUTDOWN;
            for (String victim : List.of("app", "web"))
                settings.add(new Setting(hosts, request, Variant.PLAIN, victim, facts));
            for (Variant variant : Variant.values())
                if (variant != Variant.PLAIN && variant != Variant.INCOMPATIBLE)
                    settings.add(new Setting(hosts, request, variant, "db", facts));
        }
        for (String victim : Setting.MACHINES)
            settings.add(new Setting(3, Request.MIGRATE, Variant.SUPERVISED, victim, facts));
        settings.add(new Setting(3, Request.DRAIN, Variant.INCOMPATIBLE, "web", facts));
        // Only this request leaves the DC out of the migration.
        settings.add(new Setting(3, Request.MIGRATE, Variant.OTHER_DC, "db", facts));
        return settings;
    }
}
