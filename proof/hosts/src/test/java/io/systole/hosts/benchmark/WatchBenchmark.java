package io.systole.hosts.benchmark;

import static io.systole.hosts.cluster.Await.pause;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Software;
import io.systole.hosts.database.BridgedCluster;
import io.systole.hosts.database.WebGuests;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// What the network test and the watch of arrivals add to `systole drain` of ten guests, beside the former release.
@RealHosts({Software.GUESTS, Software.LIBVIRT, Software.SYSTEMD, Software.DPKG})
class WatchBenchmark {
    @Test
    void besideTheFormerRelease() throws IOException {
        for (Path systole : List.of(Packages.former(), Packages.systole()))
            try (var hosts =
                    new BridgedCluster(
                            ClusterSetup.textbook("kvm1", "kvm2").withPackage(systole))) {
                Cluster cluster = hosts.cluster();
                var guests = new WebGuests(cluster, cluster.host("kvm1"), 10);
                drainInTurn(cluster, systole.getFileName() + ", unchecked");
                guests.names().forEach(it -> cluster.host("kvm1").run(WebGuests.check(it)));
                drainInTurn(cluster, systole.getFileName() + ", checked");
                assertEquals(Set.of(), guests.takeCutOff());
            }
    }

    private static void drainInTurn(Cluster cluster, String title) {
        for (Host host : cluster.hosts()) {
            pause(Duration.ofSeconds(10));
            cluster.untilIdle();
            Instant began = Instant.now();
            host.run("systole drain " + host);
            System.out.printf(
                    "%s: %.1f s%n",
                    title, Duration.between(began, Instant.now()).toMillis() / 1000.0);
            host.run("systole undrain --stay " + host);
        }
    }
}
