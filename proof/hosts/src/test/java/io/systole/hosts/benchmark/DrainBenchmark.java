package io.systole.hosts.benchmark;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.guest;
import static io.systole.hosts.cluster.ConfigurationPart.option;
import static io.systole.hosts.cluster.ConfigurationPart.order;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.ConfigurationPart;
import io.systole.hosts.cluster.Operation;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Scheduler;
import io.systole.hosts.cluster.ServiceWatch;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// How long it takes to empty a host of ten guests, each of which is ordered after the one before.
@RealHosts
class DrainBenchmark {
    private static final List<String> GUESTS =
            IntStream.range(0, 10).mapToObj(n -> "vm" + n).toList();

    @Test
    void besideTheStockScheduler() throws IOException {
        try (Cluster cluster = start(Scheduler.STOCK)) {
            drain("stock", cluster);
        }
        try (Cluster cluster = start(Scheduler.SYSTOLE)) {
            assertEquals(List.of(), drain("continuity", cluster));
            cluster.add(option("migration-limit", "4"));
            assertEquals(List.of(), drain("continuity, migration-limit=4", cluster));
        }
    }

    private static Cluster start(Scheduler scheduler) {
        Cluster cluster =
                ClusterSetup.of("xen1", "xen2").scheduler(scheduler, "xen1", "xen2").start();
        var parts = new ArrayList<ConfigurationPart>();
        GUESTS.forEach(name -> parts.add(guest(name)));
        for (int n = 1; n < GUESTS.size(); n++) parts.add(order(GUESTS.get(n - 1), GUESTS.get(n)));
        cluster.standby(cluster.host("xen2"));
        cluster.add(parts.toArray(ConfigurationPart[]::new));
        cluster.untilOn(GUESTS.getLast(), cluster.host("xen1"));
        cluster.endStandby(cluster.host("xen2"));
        cluster.migrationsTake(Duration.ofSeconds(4));
        cluster.untilIdle();
        return cluster;
    }

    /// @return the interruptions
    private static List<String> drain(String title, Cluster cluster) {
        Host full = cluster.host(cluster.where(GUESTS.getFirst()));
        var watch = cluster.watch();
        Instant began = Instant.now();
        cluster.standby(full);
        for (String name : GUESTS)
            until(
                    name + " has left nothing behind",
                    () -> !watch.operations("stop", name).isEmpty());
        double arrived = secondsUntilLast("migrate_from", watch, began);
        double cleaned = secondsUntilLast("stop", watch, began);
        cluster.endStandby(full);
        cluster.untilIdle();
        System.out.printf(
                "%-30s all have arrived after %5.1f s, the host is empty after %5.1f s, %d interruptions%n",
                title, arrived, cleaned, watch.interruptions().size());
        return watch.interruptions();
    }

    /// The stop on the source ends 5 s after the arrival: the agent looks five times for the guest that has left.
    private static double secondsUntilLast(String action, ServiceWatch watch, Instant began) {
        Instant last =
                GUESTS.stream()
                        .flatMap(it -> watch.operations(action, it).stream())
                        .map(Operation::at)
                        .max(Comparator.naturalOrder())
                        .orElse(began);
        return Duration.between(began, last).toMillis() / 1000.0;
    }
}
