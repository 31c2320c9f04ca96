package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.Software.DPKG;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.GUEST_STATE;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Slow;
import io.systole.hosts.domain.DomainCluster;
import io.systole.hosts.domain.SystemdHosts;
import io.systole.hosts.domain.WritingGuest;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// The manual's backup, rebuild and downgrade, on hosts with systemd and the Debian package, while a guest with a TPM runs.
@RealHosts({GUESTS, LIBVIRT, GUEST_STATE, SYSTEMD, DPKG})
@Order(RealHosts.LONG)
class RebuildIT {
    private static final String GUEST = "writer-tpm";

    private final ClusterSetup setup = ClusterSetup.textbook("xen1", "xen2");
    private final SystemdHosts systemd = new SystemdHosts();

    @AfterEach
    void removeControlGroups() {
        systemd.close();
    }

    @Test
    void aHostAndThenTheClusterAreRebuiltFromTheBackup() throws IOException {
        try (var cluster = systemd.start(setup.withPackage(Packages.systole()))) {
            Host rebuilt = cluster.host("xen2");
            Host other = cluster.host("xen1");
            WritingGuest guest = startGuest(cluster, rebuilt);
            int boot = guest.boot();
            for (Host host : cluster.hosts()) host.run(fromManual("umask"));
            String certificate = rebuilt.run("cat /var/lib/systole/*.p12 | cksum");

            other.run("systole drain xen2 --yes");
            // From here on the definition in the backup is outdated.
            guest.snapshot();
            rebuilt.run("systemctl poweroff");
            until("xen2 is off", () -> !rebuilt.isOn());
            rebuild(rebuilt, fromManual("tar -C / -xzf"));
            cluster.untilComplete();
            until(
                    "xen2 has the definition",
                    () -> guest.definedImage(rebuilt).equals(guest.images().getFirst()));
            other.run("systole undrain xen2 --yes");

            assertEquals(List.of(), guest.losses());
            assertEquals(rebuilt, guest.host());
            assertEquals(boot, guest.boot());
            assertEquals(List.of(), cluster.power().fencings());
            assertEquals(certificate, rebuilt.run("cat /var/lib/systole/*.p12 | cksum"));

            for (Host host : cluster.hosts()) host.run(fromManual("umask"));
            cluster.hosts().forEach(Host::cutPower);
            for (Host host : cluster.hosts())
                rebuild(host, fromManual("tar -C / -xzf").replaceFirst(" --exclude.*", ""));
            cluster.untilComplete();
            other.run(fromManual("cibadmin --replace"));

            assertEquals(List.of(), guest.losses());
            assertEquals(boot + 1, guest.boot());
        }
    }

    @Test
    @Slow
    void aDowngradeAndTheNextUpgradeLeaveTheGuestRunning() throws IOException {
        Path former = Packages.former();
        try (var cluster = systemd.start(setup.withPackage(Packages.systole()))) {
            WritingGuest guest = startGuest(cluster, cluster.host("xen2"));
            int boot = guest.boot();
            for (Path file : List.of(former, Packages.systole())) {
                Host left = guest.host();
                left.run("systole wait");
                for (Host host : cluster.hosts()) Packages.install(host, file);
                cluster.untilIdle();
                left.run("systole drain %s --yes".formatted(left));
                left.run("systole undrain %s --yes".formatted(left));
                assertEquals(List.of(), guest.losses());
                assertTrue(left.run("systole history").contains(GUEST + " migrated live"));
            }
            assertEquals(boot, guest.boot());
            assertEquals(List.of(), cluster.power().fencings());
        }
    }

    /// Adds a running guest to the cluster.
    private static WritingGuest startGuest(Cluster cluster, Host home) {
        WritingGuest guest = WritingGuest.define(cluster, GUEST, home);
        home.run("systole add %s %s".formatted(GUEST, DomainCluster.PARAMETERS));
        return guest;
    }

    /// Installs the host anew as the manual says. The package is installed by dpkg, because the hosts have no repository.
    ///
    /// @param restore the manual's commands, of which the first unpacks the backup
    private void rebuild(Host host, String restore) throws IOException {
        host.replaceDisk();
        host.boot();
        setup.installSystem(host);
        systemd.prepare(host);
        host.run(restore.lines().findFirst().orElseThrow());
        host.receive(Packages.systole(), "/tmp/package.deb");
        host.run("dpkg --no-triggers --force-confold --install /tmp/package.deb");
        host.run("systole scheduler use systole");
        host.cutPower();
        host.boot();
    }

    private static String fromManual(String beginning) {
        return ManualPage.block("operate/backup.md", beginning);
    }
}
