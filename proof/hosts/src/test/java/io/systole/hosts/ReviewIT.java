package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static io.systole.hosts.cluster.ConfigurationPart.order;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Recorder;
import io.systole.hosts.cluster.Scheduler;
import io.systole.hosts.machine.Host;
import io.systole.hosts.operator.CommandLine;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/// `systole review` of what Pacemaker's own scheduler has saved, judged by the guests and the agents' log.
@RealHosts
class ReviewIT {
    private static final Pattern ROW = Pattern.compile("\\d+ +\\S+ \\S+ +(\\S+) .*");

    @Test
    void exactlyTheInterruptionsThatGuestsAndAgentsSawAreListed() throws IOException {
        try (var cluster =
                        ClusterSetup.of("xen1", "xen2")
                                .withFencing()
                                .scheduler(Scheduler.STOCK, "xen1", "xen2")
                                .start();
                var recorder = cluster.record()) {
            Host first = cluster.coordinator();
            Host second =
                    cluster.hosts().stream()
                            .filter(host -> host != first)
                            .findFirst()
                            .orElseThrow();
            cluster.standby(first);
            cluster.add(guest("db"), guest("wiki"), guest("mail"), order("db", "wiki"));
            cluster.endStandby(first);
            untilBooted(cluster, recorder, Map.of("db", 1, "wiki", 1, "mail", 1));
            var watch = cluster.watch();

            cluster.nextTime("migrate_to", "db", "exit 1");
            cluster.move("wiki", second);
            cluster.move("db", first);
            untilBooted(cluster, recorder, Map.of("db", 2, "wiki", 2, "mail", 1));

            second.run("crm_resource --restart --resource mail");
            untilBooted(cluster, recorder, Map.of("db", 2, "wiki", 2, "mail", 2));
            cluster.move("mail", first);
            cluster.untilOn("mail", first);
            cluster.clearConstraints();
            cluster.untilIdle();

            first.cutPower();
            untilBooted(cluster, recorder, Map.of("db", 3, "wiki", 3, "mail", 3));
            cluster.repair();
            cluster.untilComplete();
            cluster.untilIdle();

            second.run("mkdir /shared/past && cibadmin --query >/shared/past/cib.xml");
            for (Host host : cluster.hosts())
                host.run("cp -r /var/lib/pacemaker/pengine /shared/past/" + host);
            String review =
                    CommandLine.on(second).type("review /shared/past --compare").expectSuccess();

            assertEquals(
                    Map.of(
                            "Stopped although healthy",
                            List.of("db", "wiki", "wiki"),
                            "Requested",
                            List.of("mail"),
                            "Lost with a host",
                            watch.lostWithTheirHost()),
                    sections(review),
                    review);
            assertEquals(
                    List.of("db", "mail", "wiki", "wiki"),
                    watch.interruptions().stream()
                            .map(it -> it.replaceFirst(" was stopped .*", ""))
                            .sorted()
                            .toList());
            assertTrue(review.matches("(?s).* in (\\d+) of \\1 decisions.*"), review);
        }
    }

    private static void untilBooted(
            Cluster cluster, Recorder recorder, Map<String, Integer> boots) {
        until(
                "the guests have booted so often: " + boots,
                () -> {
                    var seen = new TreeMap<String, Integer>();
                    recorder.stays()
                            .forEach((guest, stays) -> seen.put(guest, stays.getLast().boot()));
                    return seen.equals(boots);
                });
        cluster.untilIdle();
    }

    /// The resources in each table, by its title.
    private static Map<String, List<String>> sections(String review) {
        var sections = new TreeMap<String, List<String>>();
        for (String part : review.split("\n\n", -1)) {
            var resources =
                    part.lines()
                            .map(ROW::matcher)
                            .filter(Matcher::matches)
                            .map(row -> row.group(1))
                            .sorted()
                            .toList();
            if (!resources.isEmpty()) sections.put(part.substring(0, part.indexOf(':')), resources);
        }
        return sections;
    }
}
