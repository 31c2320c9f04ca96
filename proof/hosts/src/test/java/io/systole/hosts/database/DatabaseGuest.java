package io.systole.hosts.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.hosts.cluster.Cluster;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The guest `db` that `make-database-guest` has made. Its hosts need the file `/etc/bridged` at their boot.
public record DatabaseGuest(Cluster cluster) {
    public static final String ADDRESS = "10.78.0.11";
    static final Path FILES = Path.of("/var/cache/systole-tests/database");
    static final String DOMAIN =
            """
            <domain type='qemu'>
              <name>db</name>
              <memory unit='MiB'>256</memory>
              <os>
                <type arch='x86_64' machine='pc'>hvm</type>
                <kernel>/vms/kernel</kernel>
                <initrd>/vms/initrd</initrd>
                <cmdline>console=ttyS0 quiet mitigations=off no_timer_check nosoftlockup cryptomgr.notests</cmdline>
              </os>
              <features><acpi/><apic/></features>
              <devices>
                <emulator>/shared/qemu-system-x86_64</emulator>
                <disk type='file' device='disk'><driver name='qemu' type='raw'/><source file='/vms/disk'/><target dev='vda' bus='virtio'/></disk>
                <interface type='bridge'><mac address='52:54:00:00:00:11'/><source bridge='lan'/><model type='virtio'/><rom enabled='no'/></interface>
                <channel type='unix'><target type='virtio' name='org.qemu.guest_agent.0'/></channel>
                <serial type='file'><source path='/serial/db' append='on'/></serial>
                <controller type='usb' model='none'/>
                <memballoon model='none'/>
              </devices>
            </domain>
            """;

    public static void assumeMade() {
        assumeTrue(
                Files.exists(FILES),
                "the database guest is missing: run proof/hosts/make-database-guest as root");
    }

    /// Starts it outside the cluster's control.
    public void startOn(Host host) {
        for (String file : List.of("kernel", "initrd", "disk"))
            host.receive(FILES.resolve(file), "/shared/disks/" + file);
        host.receive(FILES.resolve("qemu-system-x86_64"), "/shared/qemu-system-x86_64");
        host.write("/shared/db.xml", DOMAIN);
        host.run("virsh define /shared/db.xml && virsh start db");
    }

    /// Starts a line of shell in the guest.
    public void run(String line) throws IOException, InterruptedException {
        assertEquals(
                0,
                cluster.startOutside(
                                "timeout",
                                "60",
                                "bash",
                                "-c",
                                "exec 3<>/dev/tcp/$0/23 && echo \"echo; sleep 0.2; $1\" >&3 && read -r <&3",
                                ADDRESS,
                                line)
                        .waitFor(),
                line);
    }

    public void panic() throws IOException, InterruptedException {
        run("echo c >/proc/sysrq-trigger");
    }

    /// How often it has booted, according to its console.
    public int boots() {
        int boots = 0;
        for (Host host : cluster.hosts()) {
            Path console = cluster.shared().resolve("serial/" + host + "/db");
            try {
                if (Files.exists(console))
                    boots +=
                            Files.readString(console, StandardCharsets.ISO_8859_1)
                                            .split("guest boots", -1)
                                            .length
                                    - 1;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return boots;
    }

    public Host host() {
        return cluster.hosts().stream()
                .filter(it -> it.isOn() && it.attempt("virsh list --name | grep -x db").succeeded())
                .findFirst()
                .orElseThrow();
    }
}
