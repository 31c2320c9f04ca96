package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.GUEST_STATE;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.domain.DomainCluster;
import io.systole.hosts.domain.DomainText;
import io.systole.hosts.domain.WritingGuest;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/// What an administrator does by mistake, or at a bad moment, costs no guest, no write and no host.
@RealHosts({GUESTS, LIBVIRT, GUEST_STATE, SYSTEMD})
@Order(RealHosts.LONG)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GuestSafetyIT {
    private static DomainCluster domains;
    private static WritingGuest kept;
    private static WritingGuest removed;

    @BeforeAll
    static void start() throws IOException {
        domains = DomainCluster.start("xen1", "xen2");
        kept = domains.define("writer-kept", domains.host("xen2"));
        removed = domains.define("writer-removed", domains.host("xen2"));
        domains.add(kept, removed);
    }

    @AfterAll
    static void end() throws IOException {
        if (domains != null) domains.close();
    }

    @Test
    @Order(1)
    void aCopyThatHasOnlyANewNameIsRefused() {
        Host host = domains.anyHost();
        host.write(
                "/run/copy.xml",
                kept.definitionOn(host).replace("<name>writer-kept<", "<name>writer-copy<"));
        Command add =
                domains.systole(
                        "add --file /run/copy.xml --stopped --plan " + DomainCluster.PARAMETERS);
        assertEquals(12, add.exitCode(), add.output());
        assertTrue(add.output().matches("(?s).*writable\\s+disk.*UUID.*"), add.output());
    }

    @Test
    @Order(2)
    void doctorFindsTwoVmsWithOneDisk() {
        Host host = domains.anyHost();
        String own = removed.images().getFirst();
        String shared = DomainText.withImage(removed.definitionOn(host), kept.images().getFirst());
        host.write("/run/shared.xml", shared);
        Command edit = domains.systole("edit %s --file /run/shared.xml --yes".formatted(removed));
        assertEquals(12, edit.exitCode(), edit.output());
        domains.systole("edit %s --file /run/shared.xml --yes --force".formatted(removed))
                .expectSuccess();
        try {
            domains.untilAnswers(
                    "doctor",
                    "names the disk",
                    it -> it.matches("(?s).*has\\s+the\\s+writable\\s+disk.*"));
        } finally {
            domains.editDisk(host, removed, own).expectSuccess();
        }
    }

    @Test
    @Order(3)
    void aRemovedGuestKeepsItsStorageAndItsHost() {
        Host host = removed.host();
        domains.systole("remove " + removed).expectSuccess();
        Command drain = domains.systole("drain %s --yes".formatted(host));
        domains.cluster().standby(host);
        try {
            until(kept + " has left", () -> kept.host() != host);
            domains.cluster().untilIdle();
            assertTrue(removed.writesWithin(Duration.ofSeconds(20)), "the guest is dead");
            assertEquals(12, drain.exitCode(), drain.output());
            assertTrue(drain.output().contains(removed.name()), drain.output());
            String status = domains.systole("status").output();
            assertTrue(
                    status.contains("can't be emptied") && status.contains(removed.name()), status);

            removed.virsh("destroy " + removed);
            domains.untilAnswers("status", "says empty", it -> it.contains("empty ·"));
        } finally {
            domains.cluster().endStandby(host);
            domains.cluster().untilIdle();
        }
    }

    @Test
    @Order(4)
    void aHostThatLacksTheAgentIsNotFenced() {
        Host host = other(kept.host());
        String agent = "/usr/lib/ocf/resource.d/heartbeat/VirtualDomain";
        String refresh = "crm_resource --refresh --resource %s --node %s".formatted(kept, host);
        host.run("mv %1$s %1$s.away && %2$s".formatted(agent, refresh));
        domains.cluster().untilIdle();
        assertEquals(List.of(), domains.cluster().power().fencings());
        host.run("mv %1$s.away %1$s && %2$s".formatted(agent, refresh));
        domains.cluster().untilIdle();
    }

    @Test
    @Order(5)
    void aSnapshotThatNobodyHasSeenLosesNoWrite() {
        Host host = kept.host();
        String base = kept.images().getFirst();
        int boot = kept.boot();
        host.run("pkill -STOP -f '^[^ ]*/java .*io.systole.operator.Main'");
        String overlay = kept.snapshot();
        kept.untilWrites();
        domains.lose(host);
        domains.untilWhole();
        assertEquals(boot, kept.boot(), () -> "it has booted, and has lost " + kept.losses());
        String why = domains.systole("why " + kept).output();
        assertTrue(why.contains(base) && why.contains(overlay), why);

        domains.editDisk(domains.anyHost(), kept, overlay).expectSuccess();
        assertEquals(List.of(), kept.losses());
    }

    @Test
    @Order(6)
    void anOldOverlayDelaysNoRecovery() {
        domains.allowToFollow(kept, kept.commit());
        kept.untilWrites();
        domains.lose(kept.host());
        assertTrue(kept.writesWithin(Duration.ofSeconds(25)), "it stays down");
        assertEquals(List.of(), kept.losses());
        domains.untilWhole();
    }

    private static Host other(Host host) {
        return domains.hosts().stream().filter(it -> it != host).findFirst().orElseThrow();
    }
}
