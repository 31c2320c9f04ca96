package io.systole.hosts.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Machine;

/// A machine's libvirt, which AppArmor confines.
final class ConfinedLibvirt {
    static final String HOOK = "/etc/libvirt/hooks/qemu.d/systole";

    private final Machine host;

    private ConfinedLibvirt(Machine host) {
        this.host = host;
    }

    static ConfinedLibvirt on(Machine host) {
        assertEquals(
                "libvirtd (enforce)",
                host.run(
                        "virsh --quiet list; cat /proc/$(systemctl show --property MainPID --value libvirtd)/attr/current"));
        return new ConfinedLibvirt(host);
    }

    /// Another guest must start, and both must outlast a restart of libvirt. That runs the hook for each guest that it finds, and ends
    /// the guest if the hook fails.
    void assertUnharmed(MachineGuest running) {
        startAnotherGuest().expectSuccess();
        String label = host.run("cat /proc/$(cat /run/libvirt/qemu/another.pid)/attr/current");
        assertTrue(label.matches("libvirt-.* \\(enforce\\)"), label);
        // libvirt lists a guest before it has taken it over.
        host.run(
                """
                systemctl restart libvirtd
                for guest in another %s; do
                    until virsh qemu-monitor-command --hmp $guest info status; do virsh list --name | grep -x $guest; done
                done
                virsh destroy another
                """
                        .formatted(running));
        running.assertRuns(host, 1);
    }

    Command startAnotherGuest() {
        return host.attempt(
                """
                virsh create /dev/stdin <<'END'
                <domain type='qemu'>
                  <name>another</name><memory unit='MiB'>16</memory><os><type machine='pc'>hvm</type></os>
                  <devices><controller type='usb' model='none'/><memballoon model='none'/></devices>
                </domain>
                END
                """);
    }

    /// The kind of file that Systole's hook is; empty if there is none.
    String hook() {
        return host.run(
                "if [[ -e %1$s || -L %1$s ]]; then stat --format %%F %1$s; fi".formatted(HOOK));
    }

    void forbidHooks() {
        setLocalRules("deny /etc/libvirt/hooks/** x,\n");
    }

    void allowHooks() {
        setLocalRules("");
    }

    private void setLocalRules(String rules) {
        host.write("/etc/apparmor.d/local/usr.sbin.libvirtd", rules);
        host.run("apparmor_parser --replace --skip-cache /etc/apparmor.d/usr.sbin.libvirtd");
    }
}
