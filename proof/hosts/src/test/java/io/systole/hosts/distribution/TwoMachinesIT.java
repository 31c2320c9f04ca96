package io.systole.hosts.distribution;

import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.IPMI;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.Packages;
import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.machine.Machine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;

/// The main job on two machines with NFS and `root_squash`: an application and its database outlast the maintenance of both hosts.
/// Each host needs a core.
@RealHosts({GUESTS, IPMI})
@EnabledIfSystemProperty(
        named = "it.test",
        matches = ".*Machine.*",
        disabledReason = "not requested: .ci/run machines runs it")
@ExtendWith(RealMachines.class)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class TwoMachinesIT {
    private static MachineCluster cluster;
    private static Machine kvm1;
    private static Machine kvm2;
    private static MachineGuest db;
    private static MachineGuest app;
    private static String tpm;

    @BeforeAll
    static void start() throws IOException {
        cluster = MachineCluster.start(TwoMachinesIT.class, "kvm1", "kvm2");
        kvm1 = cluster.host("kvm1");
        kvm2 = cluster.host("kvm2");
        kvm1.run(cluster.page().block("pcs stonith update"));
        db = MachineGuest.start(cluster, "writer-db", kvm1);
        app = MachineGuest.start(cluster, "writer-app-uefi-tpm", kvm2);
        tpm = app.tpm();
    }

    @AfterAll
    static void end() throws IOException {
        if (cluster != null) cluster.close();
    }

    @AfterEach
    void nothingHasFailed() {
        assertEquals(List.of(), cluster.fencings());
        String status = kvm1.run("crm_mon --one-shot --inactive");
        assertFalse(status.contains("Failed"), status);
    }

    @Test
    @Order(1)
    void aGuestMigratesByHand() {
        kvm1.run(cluster.page().block("virsh migrate").replace(" db ", " " + db + " "));
        db.assertRuns(kvm1, 1);
    }

    @Test
    @Order(2)
    void runningGuestsAreAddedAndMadeDependent() throws IOException {
        Path systole = Packages.systole();
        cluster.onEachHost(host -> host.install(systole));
        boolean isFirstDc = kvm1.run("crmadmin --dc_lookup").contains("kvm1");
        for (Machine host : isFirstDc ? List.of(kvm2, kvm1) : List.of(kvm1, kvm2))
            host.run("systole scheduler use systole");
        kvm1.run("crm_attribute --type rsc_defaults --name resource-stickiness --update 100");
        kvm1.run("systole scheduler policy continuity");

        // The guests ignore a request to shut down.
        kvm1.run("systole add %s %s --param force_stop=true".formatted(db, app));
        cluster.extendTimeouts();
        kvm1.run("systole depend %s --on %s".formatted(app, db));
        assertRuns(db, kvm1, 1);
        assertRuns(app, kvm2, 1);
    }

    @Test
    @Order(3)
    void eachHostIsDrainedAndRefilledWithoutARebootOfAGuest() {
        for (List<Machine> hosts : List.of(List.of(kvm1, kvm2), List.of(kvm2, kvm1))) {
            Machine drained = hosts.getFirst();
            drained.run("systole drain " + drained);
            assertRuns(db, hosts.getLast(), 1);
            assertRuns(app, hosts.getLast(), 1);
            assertEquals("", drained.run("findmnt --noheadings --types nfs4 || true"));
            assertEquals(tpm, app.tpm());

            drained.run("systole undrain " + drained);
            assertRuns(db, kvm1, 1);
            assertRuns(app, kvm2, 1);
            assertEquals(tpm, app.tpm());
        }
    }

    @Test
    @Order(4)
    void aRelocatedGuestHasTheSameTpm() {
        kvm1.run("rm -rf /var/lib/libvirt/swtpm/* /var/lib/libvirt/qemu/nvram/*");
        kvm1.run("systole relocate %s kvm1 --yes".formatted(app));
        assertRuns(app, kvm1, 2);
        assertEquals(tpm, app.tpm());
        assertRuns(db, kvm1, 1);
    }

    @Test
    @Order(5)
    void theClusterIsProtected() {
        cluster.untilProtected();
    }

    /// By the guest's own account, and by Pacemaker's.
    private static void assertRuns(MachineGuest guest, Machine host, int boot) {
        guest.assertRuns(host, boot);
        String status = host.run("crm_mon --one-shot --resource " + guest);
        assertTrue(status.contains("Started " + host), status);
    }
}
