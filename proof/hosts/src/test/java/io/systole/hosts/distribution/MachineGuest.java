package io.systole.hosts.distribution;

import static io.systole.hosts.cluster.Await.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.WriteJudge;
import io.systole.hosts.machine.Host;
import io.systole.hosts.machine.Machine;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/// A libvirt guest on a machine, with its disk on NFS or a device. It counts on that disk, and is judged by what it prints and by its swtpm.
final class MachineGuest {
    private final MachineCluster cluster;
    private final String name;
    private final WriteJudge writes;

    private MachineGuest(MachineCluster cluster, String name) {
        this.cluster = cluster;
        this.name = name;
        this.writes = new WriteJudge(cluster.shared(), name);
    }

    /// Makes a guest and its disk, as the manual says. `make-guest` says what its name means.
    static MachineGuest define(MachineCluster cluster, String name, Machine host) {
        makeImage(name, host);
        host.run(cluster.page().block("runuser").replace("db.qcow2", name + ".qcow2"));
        // AppArmor lets a guest have firmware from only a few folders of /usr.
        host.run(
                """
                as_qemu='runuser -u libvirt-qemu -g libvirt-qemu --'
                $as_qemu qemu-img convert -n -O qcow2 /shared/disks/%1$s.img /srv/vms/%1$s.qcow2
                test -e /srv/vms/bios || $as_qemu cp /usr/share/seabios/bios-256k.bin /srv/vms/bios
                sed -e "s|/vms/%1$s.img|/srv/vms/%1$s.qcow2|; s|type='raw'|type='qcow2'|" \\
                    -e 's|/usr/share/seabios/bios-256k.bin|/srv/vms/bios|' /shared/%1$s.xml >/root/%1$s.xml
                virsh define /root/%1$s.xml
                """
                        .formatted(name));
        return new MachineGuest(cluster, name);
    }

    private static void makeImage(String name, Machine host) {
        Host hardware = host.hardware();
        hardware.receive(
                Path.of(
                        Objects.requireNonNull(Host.class.getResource("/disk/usr/local"))
                                .getPath()),
                "/usr/local");
        hardware.run(
                "cd /usr/local/sbin; cp tpm-identity /shared; mkdir -p /shared/disks; GUEST_OPTION=SLOW bash make-guest "
                        + name);
    }

    /// Makes a guest on a block device, and starts it with libvirt alone.
    static MachineGuest startOnDevice(
            MachineCluster cluster, String name, Machine host, String device) {
        makeImage(name, host);
        host.run(
"""
dd if=/shared/disks/%1$s.img of=%2$s bs=64K oflag=direct
sed "s|disk type='file'|disk type='block'|; s|file='/vms/%1$s.img'|dev='%2$s'|; s|type='raw'|& cache='none'|" /shared/%1$s.xml >/root/%1$s.xml
virsh define /root/%1$s.xml
virsh start %1$s
"""
                        .formatted(name, device));
        return new MachineGuest(cluster, name);
    }

    /// Makes a guest, and starts it with libvirt alone.
    static MachineGuest start(MachineCluster cluster, String name, Machine host) {
        MachineGuest guest = define(cluster, name, host);
        host.run("virsh start " + name);
        guest.assertRuns(host, 1);
        return guest;
    }

    /// Waits until it writes. It must do so on this host, in this boot, and have lost no write.
    void assertRuns(Machine host, int boot) {
        assertEquals(
                "running", host.attempt("virsh domstate " + name).output(), name + " on " + host);
        long before = writes.ticks();
        until(name + " writes", () -> writes.ticks() > before + 1);
        assertEquals(host.name(), writes.host(), "the host of " + name);
        assertEquals(boot, writes.boot(), "the boots of " + name);
        assertEquals(List.of(), writes.takeLosses());
    }

    /// Where it has last written.
    Machine host() {
        return cluster.host(writes.host());
    }

    /// A digest of the endorsement key of its running TPM.
    String tpm() {
        String identity =
                host().run("python3 /shared/tpm-identity $(virsh domuuid %s)".formatted(name));
        assertTrue(identity.matches("\\p{XDigit}+"), identity);
        return identity;
    }

    @Override
    public String toString() {
        return name;
    }
}
