package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.Software.FUSE;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.GUEST_STATE;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.control.guest.definition.StateCopy;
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

/// A guest's state is kept on storage that squashes root, gets damaged, and hangs. Its disk, and another guest's, are elsewhere.
@RealHosts({GUESTS, LIBVIRT, GUEST_STATE, SYSTEMD, FUSE})
@Order(RealHosts.LONG)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class UnreliableStorageIT {
    private static DomainCluster domains;
    private static Host home;
    private static Host other;
    private static WritingGuest plain;
    private static WritingGuest secured;

    /// The guest's directory, as the file server has it.
    private static String onServer;

    @BeforeAll
    static void start() throws IOException {
        domains = DomainCluster.start("xen1", "xen2");
        home = domains.host("xen1");
        other = domains.host("xen2");
        for (Host host : domains.hosts()) host.run("mount-nas");
        plain = domains.define("writer-plain", home);
        secured = domains.define("writer-uefi-tpm", home);
        onServer = "/shared/nas/systole-state/" + secured.virsh("domuuid " + secured);
        domains.add(plain);
    }

    @AfterAll
    static void end() throws IOException {
        if (domains != null) domains.close();
    }

    private static List<Host> hostsWithHook() {
        return domains.hosts().stream()
                .filter(it -> it.attempt("test -e " + StateCopy.HOOK).succeeded())
                .toList();
    }

    @Test
    @Order(1)
    void addNamesAStepThatWorksForSquashedRoot() {
        String add =
                "add %s --state-directory /nas/systole-state %s"
                        .formatted(secured, DomainCluster.PARAMETERS);
        Command refusal = domains.systole(add + " --plan");
        assertEquals(12, refusal.exitCode(), refusal.output());
        assertTrue(refusal.output().contains("root_squash"), refusal.output());

        home.run(
                refusal.output()
                        .replaceFirst("(?s).*, run ([^)]*)\\).*", "$1")
                        .replace(" /nas/", " /shared/nas/"));
        assertEquals(10, domains.systole(add + " --plan").exitCode());
        assertEquals(List.of(), hostsWithHook());
        domains.systole(add).expectSuccess();
        assertEquals(domains.hosts(), hostsWithHook());
        domains.untilProtected();
    }

    @Test
    @Order(2)
    void aDamagedCopyRefusesTheStartAndStaysAsItIs() {
        domains.systole("stop %s --yes".formatted(secured)).expectSuccess();
        home.run("cp -a %s /shared/good".formatted(onServer));
        String repair = "rm -rf %1$s && cp -a /shared/good %1$s".formatted(onServer);
        String listing =
                "find %s -mindepth 1 -printf '%%p %%y %%s %%T@\\n' 2>&1 | sort".formatted(onServer);
        for (String damage :
                List.of(
                        "chown root tpm",
                        "chown root .",
                        "rm tpm",
                        "ln -sf /etc/shadow nvram",
                        "truncate --size 300M nvram",
                        "rm -r \"$PWD\"")) {
            // The clients cache attributes for a second.
            home.run("%s && cd %s && %s && sleep 1.1".formatted(repair, onServer, damage));
            String before = home.run(listing);
            Command start = other.attempt("virsh create " + secured.definition());
            assertFalse(start.succeeded(), damage);
            assertTrue(start.output().contains("can't be restored"), start.output());
            assertEquals(before, home.run(listing), damage);
        }

        domains.untilAtRisk(secured);
        int operations = domains.cluster().operations().size();
        assertNotEquals(0, domains.systole("start " + secured).exitCode());
        String why = domains.systole("why " + secured).output();
        assertTrue(why.contains("is missing"), why);
        assertFalse(
                domains.cluster().operations().stream()
                        .skip(operations)
                        .anyMatch(it -> it.action().equals("start")),
                "no start is tried");

        home.run(repair);
        domains.untilProtected();
        domains.systole("start " + secured).expectSuccess();
        assertEquals(List.of(), secured.losses());
        assertEquals(2, secured.boot());
    }

    @Test
    @Order(3)
    void aHungMountIsNamedAndHoldsUpNeitherAnotherVmNorAStop() {
        Host host = secured.host();
        // Only this host will have the last state.
        domains.systole("pin %s %s".formatted(secured, host)).expectSuccess();
        domains.systole("migrate %s %s".formatted(plain, host)).expectSuccess();
        for (Host it : domains.hosts()) it.run("kill -STOP $(cat /run/nas.pid)");
        try {
            // A new mark in its UEFI variables, which can't be saved.
            secured.virsh("reset " + secured);
            domains.untilAnswers(
                    "status",
                    "names the mount",
                    it -> it.contains("the mount /nas does not answer"));
            String overlay = plain.snapshot();
            until("the snapshot is followed", () -> domains.hasFollowed(plain, overlay));
            assertEquals(List.of(), secured.losses());
            domains.systole("stop %s --yes".formatted(secured)).expectSuccess();
            until(
                    "nothing of Systole keeps the mount busy",
                    () ->
                            host.attempt("umount --no-canonicalize --internal-only /nas")
                                    .succeeded());
        } finally {
            for (Host it : domains.hosts()) it.attempt("kill -CONT $(cat /run/nas.pid)");
        }
        assertEquals(List.of(), domains.cluster().power().fencings());

        host.run("mount-nas");
        domains.untilProtected();
        domains.systole("start " + secured).expectSuccess();
        assertEquals(List.of(), secured.losses());
        assertEquals(List.of(), plain.losses());
        assertEquals(1, plain.boot());
    }

    @Test
    @Order(4)
    void aResetGivesANewTpmAndKeepsTheVariables() {
        domains.systole("stop %s --yes".formatted(secured)).expectSuccess();
        domains.systole("edit %s --sync --reset-tpm".formatted(secured)).expectSuccess();
        domains.systole("start " + secured).expectSuccess();
        List<String> losses = secured.losses();
        assertEquals(1, losses.size(), losses.toString());
        assertTrue(
                losses.getFirst().matches(".* another TPM: \\w{16} instead .*"), losses.getFirst());
    }

    @Test
    @Order(5)
    void theHookGoesWithTheLastVmThatHasState() {
        domains.systole("remove %s --stop --yes".formatted(secured)).expectSuccess();
        until("no host has the hook", () -> hostsWithHook().isEmpty());
    }
}
