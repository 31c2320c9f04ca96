package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Await;
import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Slow;
import io.systole.hosts.cluster.Software;
import io.systole.hosts.domain.DomainCluster;
import io.systole.hosts.domain.SystemdHosts;
import io.systole.hosts.domain.WritingGuest;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import io.systole.hosts.machine.PowerSwitch;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// The manual's tasks around the cluster, as it prints them, on two hosts with a running guest: the ports, a migration network, the preparation for
/// Pacemaker 3, and a quorum device.
@RealHosts({Software.GUESTS, Software.LIBVIRT, Software.SYSTEMD, Software.DPKG, Software.PCS})
@Order(RealHosts.LONGEST)
class ManualTasksIT {
    private static final String QUORUM = "start/quorum-device.md";
    private static final String MIGRATION_NETWORK = "operate/migration-network.md";
    private static final String PASSWORD = "echo hacluster:secret | chpasswd";

    @Test
    @Slow
    void aGuestOutlastsEachTaskAndIsRecoveredWithAQuorumDevice() throws IOException {
        try (var systemd = new SystemdHosts();
                var cluster =
                        systemd.start(
                                ClusterSetup.textbook("kvm1", "kvm2")
                                        .withPackage(Packages.systole()),
                                "echo 10.77.0.3 qnet >>/etc/hosts",
                                PASSWORD)) {
            Host kvm1 = cluster.host("kvm1");
            var db = WritingGuest.define(cluster, "writer", kvm1);
            kvm1.run("systole add writer " + DomainCluster.PARAMETERS);
            int boot = db.boot();

            for (Host host : cluster.hosts()) closeOtherPorts(host);
            migrateOverOwnNetwork(cluster, db);
            kvm1.run(
                    commands("operate/pacemaker-3.md", "systole doctor")
                            .replace("doctor", "doctor || [ $? = 10 ]"));
            Host qnet = addQuorumDevice(cluster, systemd);
            loseQuorumDevice(cluster, qnet);
            assertEquals(boot, db.boot());
            assertEquals(List.of(), cluster.power().fencings());

            Host lost = db.host();
            lost.cutPower();
            until("db runs again", () -> db.boot() > boot);
            assertNotEquals(lost, db.host());
            assertEquals(List.of(), db.losses());
            assertEquals(
                    List.of(lost.name()),
                    cluster.power().fencings().stream()
                            .map(PowerSwitch.Fencing::host)
                            .distinct()
                            .toList());
        }
    }

    private static String commands(String page, String beginning) {
        return "set -e\n" + ManualPage.block(page, beginning);
    }

    /// These hosts migrate by libvirt's own port, and have other addresses.
    private static void closeOtherPorts(Host host) {
        host.run(
                commands("operate/ports.md", "nft")
                        .replace("10.0.0.0/24", "10.0.0.0/8")
                        .replace("2224,", "2224, 16509,"));
    }

    private static void migrateOverOwnNetwork(Cluster cluster, WritingGuest db) {
        Host kvm1 = cluster.host("kvm1");
        Host kvm2 = cluster.host("kvm2");
        kvm1.run("ip address add 10.0.2.1/24 dev eth0");
        kvm2.run("ip address add 10.0.2.2/24 dev eth0");
        for (Host host : cluster.hosts()) host.run(commands(MIGRATION_NETWORK, "cat"));
        kvm2.run(
                "nft insert rule inet cluster input ip daddr 10.0.2.2 tcp dport 49152-49215 counter");
        kvm1.run(commands(MIGRATION_NETWORK, "pcs").replace(" db ", " writer "));
        assertEquals(kvm2, db.host());
        String counted = kvm2.run("nft list table inet cluster | grep counter");
        assertTrue(counted.matches("(?s).*packets [1-9].*"), counted);
    }

    private static Host addQuorumDevice(Cluster cluster, SystemdHosts systemd) {
        Host qnet = cluster.bootOutsider("qnet");
        qnet.run("printf '10.77.0.3 qnet\\n127.0.0.1 localhost\\n' >/etc/hosts");
        systemd.rebootWithoutCluster(qnet);
        qnet.run(
                commands(QUORUM, "apt install")
                        .replaceFirst("apt install.*", "")
                        .replace("passwd hacluster", PASSWORD));
        // A cluster that pcs has set up has this already.
        for (Host host : cluster.hosts()) host.run("systemctl start pcsd");
        Host kvm1 = cluster.host("kvm1");
        until(
                "pcsd answers",
                Duration.ofSeconds(2),
                () ->
                        kvm1.attempt("pcs host auth kvm1 kvm2 qnet -u hacluster -p secret")
                                .succeeded());
        kvm1.run(
                commands(QUORUM, "pcs host auth")
                        .replace("-u hacluster", "-u hacluster -p secret"));
        untilVotes(cluster, 3);
        untilStatus(cluster, "Protected");
        return qnet;
    }

    private static void loseQuorumDevice(Cluster cluster, Host qnet) {
        Host kvm1 = cluster.host("kvm1");
        qnet.run("systemctl stop corosync-qnetd");
        untilVotes(cluster, 2);
        untilStatus(cluster, "At risk");
        Command drain = kvm1.attempt("systole drain kvm1 --yes");
        assertEquals(13, drain.exitCode(), drain::output);
        kvm1.run("systole undrain kvm1 --yes");

        qnet.run("systemctl start corosync-qnetd");
        untilVotes(cluster, 3);
        untilStatus(cluster, "Protected");
    }

    private static void untilVotes(Cluster cluster, int votes) {
        String query = "corosync-quorumtool -s | grep 'Total votes: *%d'".formatted(votes);
        for (Host host : cluster.hosts())
            until(
                    "%s has %d votes".formatted(host, votes),
                    Duration.ofSeconds(1),
                    () -> host.attempt(query).succeeded());
    }

    private static void untilStatus(Cluster cluster, String verdict) {
        for (Host host : cluster.hosts()) {
            boolean says =
                    Await.atMost(
                            Duration.ofMinutes(3),
                            () ->
                                    host.attempt("sleep 2; systole status")
                                            .output()
                                            .startsWith(verdict));
            String status = host.attempt("systole status").output();
            assertTrue(says, status);
            System.out.println(host + ": " + status.lines().findFirst().orElse(""));
        }
    }
}
