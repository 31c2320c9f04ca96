package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Software;
import io.systole.hosts.database.BridgedCluster;
import io.systole.hosts.database.DatabaseClient;
import io.systole.hosts.database.DatabaseGuest;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import io.systole.hosts.machine.Hosts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// The manual's way from Pacemaker 2 to 3: `apt` upgrades one host at a time from Debian 12 to 13, beneath a checked database and a
/// client that writes.
@RealHosts({
    Software.GUESTS,
    Software.LIBVIRT,
    Software.SYSTEMD,
    Software.DPKG,
    Software.FUSE,
    Software.MARIADB,
    Software.PCS
})
class DistributionUpgradeTrial {
    private static final String PAGE = "operate/pacemaker-3.md";

    @Test
    @Timeout(60 * 60)
    void theClientKeepsItsConnection() throws IOException, InterruptedException {
        assumeTrue(
                !Hosts.tree().equals(Path.of("/")),
                "the hosts need a plain Debian 12: run .ci/run debian-12 DistributionUpgradeTrial");
        var setup = ClusterSetup.textbook("kvm1", "kvm2").withPackage(Packages.systole());
        try (var hosts = new BridgedCluster(setup)) {
            Cluster cluster = hosts.cluster();
            Host last = cluster.coordinator();
            Host first = cluster.host(last.name().equals("kvm1") ? "kvm2" : "kvm1");
            authenticate(cluster);
            var db = new DatabaseGuest(cluster);
            db.startOn(first);
            try (var client = new DatabaseClient(cluster)) {
                client.untilAnswered();
                first.run("systole add db; systole check db mysql://db.example --restart");
                var watch = cluster.watch();

                upgradeSchema(first);
                upgrade(cluster, first);
                assertTrue(last.run("pacemakerd --version").startsWith("Pacemaker 2."));
                upgrade(cluster, last);
                upgradeSchema(first);
                first.run("systole migrate db " + last);

                client.untilAnswered();
                assertEquals(last, db.host());
                assertEquals(1, client.connections());
                assertEquals(List.of(), client.lostRows());
                assertEquals(1, db.boots());
                assertEquals(List.of(), watch.fencings());
                assertEquals(List.of(), cluster.failures());
            }
        }
    }

    /// A cluster that pcs has set up has this already.
    private static void authenticate(Cluster cluster) {
        for (Host host : cluster.hosts())
            host.run("echo hacluster:secret | chpasswd; systemctl start pcsd");
        until(
                "pcsd answers",
                Duration.ofSeconds(2),
                () ->
                        cluster.host("kvm1")
                                .attempt("pcs host auth kvm1 kvm2 -u hacluster -p secret")
                                .succeeded());
    }

    private static void upgradeSchema(Host host) {
        run(host, commands("systole doctor", host).replace("doctor", "doctor || [ $? = 10 ]"));
    }

    private static void upgrade(Cluster cluster, Host host)
            throws IOException, InterruptedException {
        host.run("systemctl start pcsd");
        run(host, commands("systole drain", host));
        installDebian13(host);
        host.cutPower();
        host.boot();
        cluster.untilComplete();
        cluster.untilIdle();
        assertTrue(host.run("pacemakerd --version").startsWith("Pacemaker 3."));
        run(host, commands("systole scheduler status", host));
        assertTrue(host.attempt("pgrep --full '[s]ystole-schedulerd'").succeeded());
        for (Host it : cluster.hosts()) {
            String status = run(it, "systole wait; systole status || true");
            assertFalse(status.contains("drained"), status);
        }
    }

    /// The packages are fetched from this machine's network, because the hosts' own has no mirror.
    private static void installDebian13(Host host) throws IOException, InterruptedException {
        String fetch =
                """
                sed -i s/bookworm/trixie/ /etc/apt/sources.list
                apt-get -qq update && apt-get -qq --download-only full-upgrade
                """;
        Command.run(List.of("chroot", host.disk().toString(), "sh", "-c", fetch)).expectSuccess();
        Process apt =
                host.start(
                        "sh",
                        "-c",
                        "DEBIAN_FRONTEND=noninteractive apt-get -qq -o Dpkg::Options::=--force-confold full-upgrade </dev/null");
        String output = new String(apt.getInputStream().readAllBytes(), UTF_8);
        assertEquals(0, apt.waitFor(), output);
    }

    private static String commands(String beginning, Host host) {
        return "set -e\n" + ManualPage.block(PAGE, beginning).replace("kvm2", host.name());
    }

    private static String run(Host host, String commands) {
        String output = host.run(commands);
        System.out.printf("%s: %s%n%s%n", host, commands, output);
        return output;
    }
}
