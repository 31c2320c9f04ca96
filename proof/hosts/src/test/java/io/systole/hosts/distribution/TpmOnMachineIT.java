package io.systole.hosts.distribution;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.IPMI;
import static io.systole.hosts.distribution.MachineCluster.POLL;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Machine;
import java.io.IOException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// A guest's TPM in a cluster of one machine, whose AppArmor confines libvirt, with NFS and `root_squash`.
@RealHosts({GUESTS, IPMI})
@EnabledIfSystemProperty(
        named = "it.test",
        matches = ".*Machine.*",
        disabledReason = "not requested: .ci/run machines runs it")
@ExtendWith(RealMachines.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TpmOnMachineIT {
    private static final String TRY_HOOK = "/usr/lib/systole/helper try-hook";

    private static MachineCluster cluster;
    private static Machine host;
    private static ConfinedLibvirt libvirt;
    private static MachineGuest foreign;
    private static MachineGuest withTpm;

    @BeforeAll
    static void start() throws IOException {
        cluster = MachineCluster.start(TpmOnMachineIT.class, "kvm1");
        host = cluster.host("kvm1");
        libvirt = ConfinedLibvirt.on(host);
        foreign = MachineGuest.start(cluster, "writer-foreign", host);
        withTpm = MachineGuest.start(cluster, "writer-uefi-tpm", host);
        host.install(Packages.systole());
    }

    @AfterAll
    static void end() throws IOException {
        if (cluster != null) cluster.close();
    }

    @Test
    @Order(1)
    void aTpmGoesThroughTheHook() {
        String tpm = withTpm.tpm();
        // The guest ignores a request to shut down.
        host.run("systole add %s --param force_stop=true".formatted(withTpm));
        cluster.extendTimeouts();
        assertEquals("regular file", libvirt.hook());

        host.run("systole stop %s --yes".formatted(withTpm));
        host.run("rm -rf /var/lib/libvirt/swtpm/* /var/lib/libvirt/qemu/nvram/*");
        host.run("systole start " + withTpm);
        withTpm.assertRuns(host, 2);
        assertEquals(tpm, withTpm.tpm());
    }

    @Test
    @Order(2)
    void aPolicyThatRefusesTheHookIsNamedAndHarmsNoGuest() {
        MachineGuest refused = MachineGuest.define(cluster, "writer-refused-tpm", host);
        // As on a host that has had this policy from the start.
        host.run("systemctl stop systoled systole-helper; rm " + ConfinedLibvirt.HOOK);
        libvirt.forbidHooks();
        try {
            host.run("systemctl start systoled");
            Command add = host.attempt("systole add " + refused);
            assertFalse(add.succeeded(), add.output());
            assertTrue(add.output().contains("can't be kept safe"), add.output());
            assertTrue(add.output().contains("hook"), add.output());
            cluster.untilSays(
                    "doctor",
                    answer ->
                            answer.contains("kvm1 can't keep the TPM state")
                                    && answer.contains("Permission denied")
                                    && answer.contains(TRY_HOOK));
            assertEquals("", libvirt.hook());
            libvirt.assertUnharmed(foreign);
            withTpm.assertRuns(host, 2);
        } finally {
            libvirt.allowHooks();
        }
        host.run(TRY_HOOK);
        cluster.untilSays("doctor", answer -> !answer.contains("hook"));
        until("the hook is back", POLL, () -> libvirt.hook().equals("regular file"));
    }

    @Test
    @Order(3)
    void theServicesStartWhileTheStorageHangs() {
        cluster.server().hardware().unplug();
        try {
            assertEquals(124, host.attempt("timeout 5 stat -f /srv/vms").exitCode());
            host.run("systemctl stop systole-helper; systemctl restart systoled");
            HelperProbe.assertAnswer(host.run(HelperProbe.REQUEST));
            until(
                    "systoled answers",
                    POLL,
                    () -> host.attempt("test -S /run/systole/api.sock").succeeded());
        } finally {
            cluster.server().hardware().plugIn();
        }
        withTpm.assertRuns(host, 2);
    }
}
