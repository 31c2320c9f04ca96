package io.systole.hosts;

import static io.systole.hosts.cluster.Await.atMost;
import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.GUEST_STATE;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static io.systole.hosts.domain.DomainCluster.PATIENCE;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.domain.DomainCluster;
import io.systole.hosts.domain.WritingGuest;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/// Hosts whose copy of a definition is outdated or missing.
@RealHosts({GUESTS, LIBVIRT, GUEST_STATE, SYSTEMD})
@Order(RealHosts.LONG)
class DefinitionCopyIT {

    /// While xen3 is off, one VM gets another disk and one is added. xen3 returns without its daemon, so it stays stale. xen2 loses
    /// its directory of definitions. Then xen1 fails, on which both VMs run.
    @Test
    void aFailoverUsesTheCurrentDefinitionAndHostsRepairTheirCopies() throws IOException {
        try (var domains = DomainCluster.start("xen1", "xen2", "xen3")) {
            Host home = domains.host("xen1");
            Host emptied = domains.host("xen2");
            Host stale = domains.host("xen3");
            WritingGuest edited = domains.define("writer-edited", home);
            domains.add(edited);
            prefer(edited, home, 60);
            prefer(edited, stale, 50);

            domains.disableDaemon(stale);
            domains.cluster().shutDown(stale);
            WritingGuest late = domains.define("writer-late", home);
            domains.add(late);
            String image = changeDisk(domains, edited);
            stale.boot();
            domains.untilWhole();

            emptied.run("find %s -mindepth 1 -delete".formatted(DomainCluster.DEFINITIONS));
            atMost(PATIENCE, () -> hasCurrentCopies(emptied, home, edited, late));
            assertEquals(List.of(home, home), List.of(edited.host(), late.host()));
            // Otherwise it would come back and start the VMs itself.
            home.run("chmod -x /etc/at-boot");
            domains.lose(home);
            assertAll(
                    () -> assertEquals(List.of(), edited.losses(), "with a stale host"),
                    () -> assertEquals(List.of(), late.losses(), "with an emptied directory"),
                    () -> rejoin(domains, home),
                    () -> anOlderCopyIsNotSpread(domains, edited, stale, home, image),
                    () -> becomesATargetByItself(domains, stale, home, edited, late));
        }
    }

    /// Less than the stickiness, so it counts only for a start.
    private static void prefer(WritingGuest guest, Host host, int score) {
        guest.host()
                .run(
                        "cibadmin --create --scope constraints --xml-text \"<rsc_location id='%1$s-on-%2$s' rsc='%1$s' node='%2$s' score='%3$d'/>\""
                                .formatted(guest, host, score));
    }

    private static String changeDisk(DomainCluster domains, WritingGuest guest) {
        String former = guest.images().getFirst();
        String image = "/vms/another.img";
        domains.systole("stop %s --yes".formatted(guest)).expectSuccess();
        guest.host().run("cp %s %s".formatted(former, image));
        domains.editDisk(guest.host(), guest, image).expectSuccess();
        domains.systole("start " + guest).expectSuccess();
        assertEquals(List.of(), guest.losses());
        assertEquals(List.of(image), guest.images());
        return image;
    }

    private static void rejoin(DomainCluster domains, Host host) {
        until(host + " is on", host::isOn);
        host.run("chmod +x /etc/at-boot; /etc/at-boot");
        domains.untilWhole();
    }

    /// The command may refuse, or copy the current version.
    private static void anOlderCopyIsNotSpread(
            DomainCluster domains, WritingGuest guest, Host stale, Host good, String image) {
        Command sync =
                domains.commandLine(stale).type("edit --sync %s --from %s".formatted(guest, stale));
        assertEquals(image, guest.definedImage(good), sync.output());
    }

    private static void becomesATargetByItself(
            DomainCluster domains, Host stale, Host good, WritingGuest edited, WritingGuest late) {
        domains.enableDaemon(stale);
        until(
                stale + " has the current definitions",
                () -> hasCurrentCopies(stale, good, edited, late));
        domains.untilProtected();
        domains.systole("relocate %s %s --yes".formatted(late, stale)).expectSuccess();
        assertEquals(List.of(), late.losses());
        assertEquals(stale, late.host());
    }

    private static boolean hasCurrentCopies(Host host, Host good, WritingGuest... guests) {
        for (WritingGuest guest : guests)
            if (!guest.definitionOn(host).equals(guest.definitionOn(good))) return false;
        return true;
    }
}
