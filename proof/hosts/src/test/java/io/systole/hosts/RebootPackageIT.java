package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.ConfigurationPart.domain;
import static io.systole.hosts.cluster.Software.DPKG;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.cluster.Scheduler;
import io.systole.hosts.cluster.Slow;
import io.systole.hosts.machine.Host;
import io.systole.hosts.machine.Systemd;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// A plain reboot of a host with systemd, whose agent has started no VM, and so has not ordered Pacemaker after libvirt.
@RealHosts({GUESTS, LIBVIRT, SYSTEMD, DPKG})
@Order(RealHosts.LONG)
class RebootPackageIT {
    /// In place of the distribution's units, whose package would start libvirt on the machine. libvirt-guests ends the guests.
    private static final String UNITS =
            """
            cd /etc/systemd/system
            printf '%s\\n' [Unit] After=dbus.service [Service] Type=notify ExecStart=/usr/sbin/libvirtd KillMode=process >libvirtd.service
            printf '%s\\n' [Service] Type=oneshot RemainAfterExit=yes 'ExecStop=-pkill qemu-system' >libvirt-guests.service
            echo [Unit] >virt-guest-shutdown.target
            """;

    /// The scope of the guest is as libvirt asks systemd-machined for it.
    private static final String GUEST =
            """
            set -e; make-guest db; virsh define /shared/db.xml; virsh start db
            busctl call org.freedesktop.systemd1 /org/freedesktop/systemd1 org.freedesktop.systemd1.Manager \\
                StartTransientUnit 'ssa(sv)a(sa(sv))' machine-db.scope fail 3 PIDs au 1 $(cat /run/libvirt/qemu/db.pid) \\
                After as 1 libvirtd.service Before as 1 virt-guest-shutdown.target 0
            """;

    @Test
    void anAdoptedVmMigratesFromTheInstallationOn() throws IOException {
        assertMigratesAfter(List.of(Packages.systole()));
    }

    @Test
    @Slow
    void anAdoptedVmMigratesFromAnUpgradeOn() throws IOException {
        assertMigratesAfter(List.of(Packages.former(), Packages.systole()));
    }

    private static void assertMigratesAfter(List<Path> packages) throws IOException {
        var setup =
                ClusterSetup.textbook("xen1", "xen2").scheduler(Scheduler.STOCK, "xen1", "xen2");
        try (var cluster = setup.start();
                var _ = Systemd.atNextBootOf(cluster.host("xen2"))) {
            Host other = cluster.host("xen1");
            Host host = cluster.host("xen2");

            other.run(" start-libvirt");
            other.run("crm_attribute --type crm_config --name scheduling-policy --delete");

            host.run("start-libvirt; " + UNITS);
            cluster.shutDown(host);
            // `add` takes the way to migrate from this VM.
            cluster.add(domain("model"));
            boot(host);
            until("the storage is mounted", () -> host.attempt("mountpoint /vms").succeeded());
            host.run(GUEST);
            for (Path file : packages) Packages.install(host, file);
            host.run("systole add db");

            var watch = cluster.watch();
            host.run("systemctl reboot");
            until("the guest is gone", () -> !host.attempt("pgrep qemu-system").succeeded());
            assertEquals("running", other.attempt("virsh domstate db").output().strip());
            until("the guest ticks", () -> other.attempt("test -s /serial/db").succeeded());
            until("the host is down", () -> !host.isOn());
            assertEquals(List.of(), watch.interruptionsOfGuests());
            assertEquals(List.of(), watch.fencings());

            boot(host);
            assertEquals("active", host.run("systemctl is-active virt-guest-shutdown.target"));
            String journal = host.run("journalctl _PID=1");
            assertFalse(journal.contains("ordering cycle"), journal);
        }
    }

    private static void boot(Host host) {
        host.boot();
        until("Pacemaker runs", () -> host.attempt("systemctl is-active pacemaker").succeeded());
    }
}
