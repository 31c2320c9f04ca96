package io.systole.hosts.domain;

import io.systole.hosts.machine.Host;
import java.util.List;

/// Makes tiny guests with edited definitions, on hosts that have 1800 MB for guests.
public final class SizedGuests {
    private final DomainCluster domains;

    public SizedGuests(DomainCluster domains) {
        this.domains = domains;
        for (Host host : domains.hosts())
            host.run(
                    "sed 's/^MemTotal:.*/MemTotal: 2457600 kB/' /proc/meminfo >/run/meminfo; mount --bind /run/meminfo /proc/meminfo");
    }

    /// Returns the edit that gives a guest this much memory.
    public static String memory(int mebibytes) {
        return "s|MiB'>2<|MiB'>%d<|".formatted(mebibytes);
    }

    /// Defines and starts a guest.
    ///
    /// @param edit a script for `sed`
    public void define(String guest, String host, String edit) {
        domains.host(host)
                .run(
                        "make-guest %1$s && sed -i \"%2$s\" /shared/%1$s.xml && virsh define /shared/%1$s.xml && virsh start %1$s"
                                .formatted(guest, edit));
    }

    /// @param guests their names, with blanks between them
    public void add(String guests) {
        domains.systole("add %s %s".formatted(guests, DomainCluster.PARAMETERS)).expectSuccess();
    }

    /// Returns the guests that the host's libvirt runs, sorted.
    public List<String> on(String host) {
        return domains.host(host)
                .run("virsh list --name")
                .lines()
                .filter(it -> !it.isEmpty())
                .sorted()
                .toList();
    }
}
