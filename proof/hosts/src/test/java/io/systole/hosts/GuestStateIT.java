package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.GUEST_STATE;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.domain.DomainCluster;
import io.systole.hosts.domain.WritingGuest;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/// Guests keep their TPM and their UEFI variables, which libvirt has on each host's own disk.
@RealHosts({GUESTS, LIBVIRT, GUEST_STATE, SYSTEMD})
@Order(RealHosts.LONG)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GuestStateIT {
    private static DomainCluster domains;
    private static WritingGuest stopped;
    private static WritingGuest relocated;
    private static WritingGuest resident;
    private static WritingGuest migrated;

    @BeforeAll
    static void start() throws IOException {
        domains = DomainCluster.start("xen1", "xen2");
        stopped = domains.define("writer-stopped-tpm", domains.host("xen1"));
        relocated = domains.define("writer-relocated-uefi-tpm", domains.host("xen2"));
        resident = domains.define("writer-resident-uefi-tpm", domains.host("xen2"));
        migrated = domains.define("writer-migrated-uefi-tpm", domains.host("xen1"));
        domains.add(stopped, relocated, resident, migrated);
    }

    @AfterAll
    static void end() throws IOException {
        if (domains != null) domains.close();
    }

    @Test
    @Order(1)
    void runningGuestsAreAddedWithoutAShutdown() {
        for (WritingGuest guest : List.of(stopped, relocated, resident, migrated)) {
            assertEquals(List.of(), guest.losses());
            assertEquals(1, guest.boot(), "the boots of " + guest);
        }
        domains.untilProtected();
    }

    @Test
    @Order(2)
    void theStateSurvivesAStopARestartAndARelocation() {
        assertAll(
                () -> survives(stopped, "stop %s --yes", "start %s"),
                () -> survives(stopped, "restart %s --yes"),
                () -> survives(relocated, "relocate %s xen1 --yes"),
                // That host still has an older state.
                () -> survives(relocated, "relocate %s xen2 --yes"));
    }

    @Test
    @Order(3)
    void theUnsafeTpmOfAForeignVmIsShownGuardedAndRepairedWithoutARestart() {
        WritingGuest foreign = domains.define("writer-foreign-tpm", domains.host("xen1"));
        domains.addLikePcs(foreign);
        assertAll(
                () -> domains.untilAtRisk(foreign),
                () -> {
                    Command stop = domains.systole("stop %s --yes".formatted(foreign));
                    assertEquals(12, stop.exitCode(), stop.output());

                    domains.systole("edit --sync").expectSuccess();
                    domains.untilProtected();
                    assertEquals(List.of(), foreign.losses());
                    assertEquals(1, foreign.boot());
                    survives(foreign, "stop %s --yes", "start %s");
                });
    }

    /// One guest has changed its variables since `add`, and the other has arrived by a live migration.
    @Test
    @Order(4)
    void theStateSurvivesAHostFailure() {
        Host host = domains.host("xen2");
        resident.virsh("reset " + resident);
        until(resident + " has booted again", () -> resident.boot() == 2);
        domains.systole("migrate %s %s".formatted(migrated, host)).expectSuccess();
        for (WritingGuest guest : List.of(resident, migrated)) {
            assertEquals(List.of(), guest.losses());
            assertEquals(host, guest.host());
        }
        assertEquals(1, migrated.boot());
        migrated.deleteStateOn(domains.host("xen1"));
        resident.allowToSaveVariables();

        domains.lose(host);
        assertAll(
                () -> assertEquals(List.of(), resident.losses()),
                () -> assertEquals(List.of(), migrated.losses()));
    }

    /// @param commands with `%s` for the guest. Together they boot it once.
    private static void survives(WritingGuest guest, String... commands) {
        int boot = guest.boot();
        for (String command : commands)
            domains.systole(command.replace("%s", guest.name())).expectSuccess();
        assertEquals(List.of(), guest.losses(), commands[0].replace("%s", guest.name()));
        assertEquals(boot + 1, guest.boot());
    }
}
