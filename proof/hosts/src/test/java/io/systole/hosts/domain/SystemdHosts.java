package io.systole.hosts.domain;

import static io.systole.hosts.cluster.Await.until;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.machine.Host;
import io.systole.hosts.machine.Systemd;
import java.io.IOException;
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

    /// Reboots all hosts with systemd, and waits for their storage.
    public void reboot(Cluster cluster) throws IOException {
        for (Host host : cluster.hosts()) prepare(host);
        for (Host host : cluster.hosts()) cluster.shutDown(host);
        cluster.hosts().forEach(Host::boot);
        cluster.untilComplete();
        for (Host host : cluster.hosts())
            until("the storage is mounted", () -> host.attempt("mountpoint /vms").succeeded());
    }

    /// Takes effect at the host's next boot.
    public void prepare(Host host) throws IOException {
        host.run(
                "mkdir -p /shared/backup; ln -s /shared/backup /srv/backup; start-libvirt; "
                        + UNITS);
        controlGroups.add(Systemd.atNextBootOf(host));
    }

    @Override
    public void close() {
        controlGroups.forEach(Systemd::close);
    }
}
