package io.systole.hosts;

import static io.systole.hosts.cluster.Await.atMost;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.GUEST_STATE;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static io.systole.hosts.domain.DomainCluster.PATIENCE;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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

/// Running guests are changed with libvirt, behind the cluster's back. The tests that need a protected cluster come first.
@RealHosts({GUESTS, LIBVIRT, GUEST_STATE, SYSTEMD})
@Order(RealHosts.LONG)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GuestChangeIT {
    private static DomainCluster domains;
    private static WritingGuest changed;
    private static WritingGuest backedUp;
    private static WritingGuest copied;
    private static WritingGuest moved;

    @BeforeAll
    static void start() throws IOException {
        domains = DomainCluster.start("xen1", "xen2");
        changed = domains.define("writer-changed", domains.host("xen1"));
        backedUp = domains.define("writer-backed-up", domains.host("xen2"));
        copied = domains.define("writer-copied", domains.host("xen2"));
        moved = domains.define("writer-moved", domains.host("xen2"));
        domains.add(changed, backedUp, copied, moved);
    }

    @AfterAll
    static void end() throws IOException {
        if (domains != null) domains.close();
    }

    @Test
    @Order(1)
    void aPausedGuestIsNotProtected() {
        domains.untilProtected();
        changed.virsh("suspend " + changed);
        try {
            domains.untilAtRisk(changed);
        } finally {
            changed.virsh("resume " + changed);
        }
        domains.untilProtected();
    }

    /// It would have no effect: the cluster starts the guest from its own file.
    @Test
    @Order(2)
    void libvirtRefusesToChangeItsOwnDefinition() {
        Host host = copied.host();
        host.run("truncate --size 1M /vms/refused.img");
        Command memory = host.attempt("virsh setmem %s 8M --config".formatted(copied));
        Command disk =
                host.attempt(
                        "virsh attach-disk %s /vms/refused.img vdb --persistent".formatted(copied));
        assertAll(
                () -> assertFalse(memory.succeeded(), "setmem --config has succeeded"),
                () -> assertFalse(disk.succeeded(), "attach-disk --persistent has succeeded"));
    }

    @Test
    @Order(3)
    void theSnapshotOfAGuestThatWasStartedByHandLosesNoWrite() {
        Host host = changed.host();
        domains.systole("stop %s --yes".formatted(changed)).expectSuccess();
        host.run("virsh create " + changed.definition());
        changed.untilWrites();
        domains.allowToFollow(changed, changed.snapshot());
        changed.untilWrites();

        changed.virsh("destroy " + changed);
        domains.systole("start " + changed).expectSuccess();
        assertEquals(List.of(), changed.losses());
    }

    @Test
    @Order(4)
    void anAttachedDiskIsShownAndOneCommandKeepsIt() {
        changed.host().run("truncate --size 1M /vms/attached.img");
        changed.virsh("attach-disk %s /vms/attached.img vdb --live".formatted(changed));
        domains.untilAtRisk(changed);

        domains.systole("edit %s --from-guest".formatted(changed)).expectSuccess();
        restart(changed);
        assertEquals(List.of(), changed.losses());
        String disks = changed.virsh("domblklist " + changed);
        assertTrue(disks.contains("/vms/attached.img"), disks);
        domains.untilProtected();
    }

    @Test
    @Order(5)
    void aRestartRightAfterASnapshotLosesNoWrite() {
        changed.snapshot();
        changed.untilWrites();
        restart(changed);
        assertEquals(List.of(), changed.losses());
    }

    @Test
    @Order(6)
    void afterAHostFailureEachGuestHasItsLastDiskOrStaysDown() {
        Host host = domains.host("xen2");
        WritingGuest foreign = domains.define("writer-foreign", host);
        domains.addLikePcs(foreign);
        String base = foreign.images().getFirst();
        List<String> former = moved.images();

        String overlay = foreign.snapshot();
        List<WritingGuest> added = List.of(backedUp, copied, moved);
        List<String> images = List.of(backedUp.snapshot(), copied.copy("img"), moved.copy("qcow2"));
        moved.deleteUnused(former);
        atMost(
                PATIENCE,
                () ->
                        !domains.outdatedDisks(domains.host("xen1"), foreign).isEmpty()
                                && added.stream()
                                        .allMatch(it ->
                                                domains.hasFollowed(
                                                        it, images.get(added.indexOf(it)))));
        for (WritingGuest guest : List.of(foreign, backedUp, copied, moved)) {
            guest.untilWrites();
            assertEquals(host, guest.host(), "the host of " + guest);
        }

        domains.lose(host);
        domains.untilWhole();
        assertAll(
                () -> assertEquals(List.of(), backedUp.losses(), "after a snapshot"),
                () -> assertEquals(List.of(), copied.losses(), "after a pivot"),
                () -> assertEquals(List.of(), moved.losses(), "without the old image"),
                () -> staysDownUntilItIsEdited(foreign, base, overlay));
    }

    /// Systole does not change a definition that it does not manage.
    private static void staysDownUntilItIsEdited(WritingGuest guest, String base, String overlay) {
        for (Host host : domains.hosts())
            assertFalse(
                    host.run("virsh list --name").contains(guest.name()),
                    () -> "%s runs on %s: %s".formatted(guest, host, guest.losses()));
        String why = domains.systole("why " + guest).output();
        assertTrue(why.contains(base) && why.contains(overlay), why);

        domains.editDisk(domains.anyHost(), guest, overlay).expectSuccess();
        assertEquals(List.of(), guest.losses());
    }

    @Test
    @Order(7)
    void aDiskThatIsMissingOnEachHostIsNamed() {
        String image = changed.images().getFirst();
        domains.systole("stop %s --yes".formatted(changed)).expectSuccess();
        domains.anyHost().run("rm " + image);
        domains.systole("start %s --no-wait".formatted(changed));
        domains.untilAnswers("why " + changed, "names " + image, it -> it.contains(image));
    }

    private static void restart(WritingGuest guest) {
        String domain = guest.host() + " " + guest.virsh("domid " + guest);
        domains.systole("restart %s --yes".formatted(guest)).expectSuccess();
        guest.untilWrites();
        assertNotEquals(domain, guest.host() + " " + guest.virsh("domid " + guest));
    }
}
