package io.systole.hosts.distribution;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.Software.GUESTS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// The life of the package on a machine whose AppArmor confines libvirt. Guests that Systole does not know must never notice it.
@RealHosts(GUESTS)
@EnabledIfSystemProperty(
        named = "it.test",
        matches = ".*Machine.*",
        disabledReason = "not requested: .ci/run machines runs it")
@ExtendWith(RealMachines.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PackageOnMachineIT {
    private static MachineCluster cluster;
    private static Machine host;
    private static ConfinedLibvirt libvirt;
    private static MachineGuest foreign;

    @BeforeAll
    static void start() throws IOException {
        cluster = MachineCluster.withoutPacemaker(PackageOnMachineIT.class);
        host = cluster.host("kvm1");
        libvirt = ConfinedLibvirt.on(host);
        foreign = MachineGuest.start(cluster, "writer-foreign", host);
    }

    @AfterAll
    static void end() throws IOException {
        if (cluster != null) cluster.close();
    }

    @Test
    @Order(1)
    void anInstallationHarmsNoGuestAndAddsNoHook() throws IOException {
        host.install(Packages.systole());
        libvirt.assertUnharmed(foreign);
        assertEquals("", libvirt.hook());
    }

    @Test
    @Order(2)
    void aDowngradeHarmsNoGuest() {
        host.install(Packages.former());
        libvirt.assertUnharmed(foreign);
    }

    @Test
    @Order(3)
    void anUpgradeHarmsNoGuest() throws IOException {
        host.install(Packages.systole());
        libvirt.assertUnharmed(foreign);
    }

    @Test
    @Order(4)
    void theHelperSeesStorageThatIsMountedLaterAndDoesNotHoldIt() {
        HelperProbe.assertAnswer(host.run(HelperProbe.REQUEST));
        host.run(
                """
                helper=/proc/$(systemctl show --property MainPID --value systole-helper)
                mkdir /srv/later; mount -t tmpfs later /srv/later; touch /srv/later/disk
                test -w $helper/root/srv/later/disk
                umount /srv/later
                test "$(grep -c /srv/later $helper/mounts)" = 0
                """);
    }

    @Test
    @Order(5)
    void aHookThatThePolicyForbidsGoesAtOnce() {
        libvirt.forbidHooks();
        try {
            Command refused = host.attempt("/usr/lib/systole/helper install-hook");
            assertFalse(refused.succeeded(), refused.output());
            assertTrue(refused.output().contains("hook"), refused.output());
            assertEquals("", libvirt.hook());
            libvirt.assertUnharmed(foreign);
        } finally {
            libvirt.allowHooks();
        }
    }

    @Test
    @Order(6)
    void theHookAndItsRemovalHarmNoGuest() {
        // Beside other tests, the trial of `install-hook` takes longer than Systole waits.
        host.run(
                "install -D /usr/lib/systole/libvirt-hook %s; systemctl restart libvirtd"
                        .formatted(ConfinedLibvirt.HOOK));
        assertEquals("regular file", libvirt.hook());
        libvirt.assertUnharmed(foreign);

        host.run("apt-get remove --yes systole");
        assertEquals("", libvirt.hook());
        libvirt.assertUnharmed(foreign);
    }

    /// The request comes when Pacemaker would migrate the VMs: before systoled stops.
    @Test
    @Order(7)
    void theHelperStartsDuringAShutdown() throws IOException {
        host.install(Packages.systole());
        host.write(
                "/root/ask",
                "pkill -f 'HelperMain [s]erve'; while pgrep -f 'HelperMain [s]erve'; do sleep 1; done\n"
                        + HelperProbe.REQUEST
                        + " >/run/answer 2>&1; mv /run/answer /shared");
        host.run(
                "systemd-run --remain-after-exit -p After=systoled.service -p RequiresMountsFor=/shared -p 'ExecStop=/bin/sh /root/ask' true");
        cluster.saveLogs();
        host.attempt("systemctl poweroff");
        Path answer = cluster.shared().resolve("answer");
        until("the helper is asked", () -> Files.exists(answer) && answer.toFile().length() > 0);
        HelperProbe.assertAnswer(Files.readString(answer));
    }
}
