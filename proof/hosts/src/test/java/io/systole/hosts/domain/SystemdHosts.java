package io.systole.hosts.domain;

import static io.systole.hosts.cluster.Await.until;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.cluster.ClusterSetup;
import io.systole.hosts.machine.Host;
import io.systole.hosts.machine.Systemd;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/// Has systemd start libvirt, ssh and the package's `systoled` on the hosts of a textbook cluster.
public final class SystemdHosts implements AutoCloseable {
    /// In place of the distribution's units for libvirt and ssh, whose packages would start them on the machine. The
    /// sockets of Debian 13 are masked, because libvirt refuses `--listen` beside them.
    private static final String UNITS =
            """
            cd /etc/systemd/system
            printf '%s\\n' [Unit] After=dbus.service Before=pacemaker.service 'Wants=ssh-server.service systoled.service' \\
                [Service] Type=notify 'ExecStart=/usr/sbin/libvirtd --listen' KillMode=process >libvirtd.service
            printf '%s\\n' [Service] ExecStart=/usr/local/sbin/ssh-server >ssh-server.service
            echo [Unit] >virt-guest-shutdown.target
            for socket in libvirtd{,-ro,-admin}.socket; do ln -sf /dev/null $socket; done
            """;

    private final List<Systemd> controlGroups = new ArrayList<>();

    /// Starts a cluster whose hosts have systemd, and waits for their storage.
    ///
    /// @param settings lines of bash that each host runs before systemd starts
    public Cluster start(ClusterSetup setup, String... settings) {
        Cluster cluster =
                setup.start(
                        host -> {
                            for (String line : settings) host.run(line);
                            prepare(host);
                            host.cutPower();
                        },
                        Host::boot);
        for (Host host : cluster.hosts())
            until("the storage is mounted", () -> host.attempt("mountpoint /vms").succeeded());
        return cluster;
    }

    /// Takes effect at the host's next boot.
    public void prepare(Host host) {
        host.run(
                "mkdir -p /shared/backup; ln -s /shared/backup /srv/backup; start-libvirt; "
                        + UNITS);
        enable(host);
    }

    /// Reboots a machine with systemd, and with no service running.
    public void rebootWithoutCluster(Host host) {
        host.run(
                "for unit in corosync pacemaker libvirtd libvirt-guests; do ln -sf /dev/null /etc/systemd/system/$unit.service; done");
        enable(host);
        host.cutPower();
        host.boot();
        until(
                "systemd answers",
                () -> host.attempt("systemctl is-active basic.target").succeeded());
    }

    private void enable(Host host) {
        try {
            controlGroups.add(Systemd.atNextBootOf(host));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        controlGroups.forEach(Systemd::close);
    }
}
