package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Software;
import io.systole.hosts.database.BridgedCluster;
import io.systole.hosts.database.DatabaseClient;
import io.systole.hosts.database.DatabaseGuest;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// The upgrade from the last release, one host at a time, beneath a checked database and a client that writes.
@RealHosts({
    Software.GUESTS,
    Software.LIBVIRT,
    Software.SYSTEMD,
    Software.DPKG,
    Software.FUSE,
    Software.MARIADB
})
@Order(RealHosts.LONGEST)
class UpgradeIT {
    @Test
    void theClientKeepsItsConnectionAndTheHostsTheirHistory() throws IOException {
        Path former = Packages.former();
        Path present = Packages.systole();
        try (var hosts =
                new BridgedCluster(ClusterSetup.textbook("kvm1", "kvm2").withPackage(former))) {
            Cluster cluster = hosts.cluster();
            Host kvm1 = cluster.host("kvm1");
            var db = new DatabaseGuest(cluster);
            db.startOn(kvm1);
            try (var client = new DatabaseClient(cluster)) {
                client.untilAnswered();
                kvm1.run("systole add db; systole check db mysql://db.example");
                kvm1.run("systole migrate db kvm2");
                var watch = cluster.watch();

                for (Host host : cluster.hosts()) upgrade(cluster, host, present);

                client.untilAnswered();
                assertEquals(1, client.connections());
                assertEquals(List.of(), client.lostRows());
                assertEquals(1, db.boots());
                assertEquals(List.of(), watch.fencings());
                assertTrue(kvm1.run("systole check db").contains("passes"));
            }
            // The first was made by the former version, the second by a mixed cluster.
            for (Host host : cluster.hosts())
                until(
                        host + " has each migration in its history",
                        Duration.ofSeconds(3),
                        () -> migrations(host).size() == 3);
        }
    }

    private static void upgrade(Cluster cluster, Host host, Path file) {
        host.run("systole drain %s --yes; systole wait".formatted(host));
        List<String> before = migrations(host);
        Packages.install(host, file);
        String version = host.run("dpkg-query --show --showformat '${Version}' systole");
        until(
                host + " has the new scheduler",
                Duration.ofSeconds(3),
                () ->
                        host.attempt("attrd_updater --query --name systole-scheduler")
                                .output()
                                .contains(version));
        cluster.untilIdle();
        host.run("systole undrain %s --yes".formatted(host));
        List<String> after = migrations(host);
        assertTrue(after.containsAll(before), () -> before + " is not in " + after);
    }

    /// Returns the number of each decision that has migrated the database.
    private static List<String> migrations(Host host) {
        return host.run("systole history db")
                .lines()
                .filter(it -> it.contains("db migrated live"))
                .map(it -> it.substring(0, it.indexOf(' ')))
                .toList();
    }
}
