package io.systole.hosts;

import static io.systole.hosts.cluster.Await.until;
import static io.systole.hosts.cluster.Software.BACKUPS;
import static io.systole.hosts.cluster.Software.GUESTS;
import static io.systole.hosts.cluster.Software.GUEST_STATE;
import static io.systole.hosts.cluster.Software.LIBVIRT;
import static io.systole.hosts.cluster.Software.SYSTEMD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.hosts.cluster.RealHosts;
import io.systole.hosts.domain.DomainCluster;
import io.systole.hosts.domain.InterruptedScript;
import io.systole.hosts.domain.WritingGuest;
import io.systole.hosts.machine.Command;
import io.systole.hosts.machine.Host;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/// The manual's backups of a guest that moves, restarts and crashes. The guest is a linked clone with two disks, and counts in a
/// file. Backups are judged by the files in the restored file systems.
@RealHosts({GUESTS, LIBVIRT, GUEST_STATE, SYSTEMD, BACKUPS})
@Order(RealHosts.LONG)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GuestBackupIT {
    private static final String GUEST = "writer-files";
    private static final String WEEK = "/srv/backup/" + GUEST + "/week";

    /// Makes `virtnbdbackup` wait between the beginning of its job and the reading of the disks.
    private static final String SLOW_BACKUP =
            """
            import libvirt, os, time
            begin = libvirt.virDomain.backupBegin
            def begin_and_wait(*arguments):
                begin(*arguments)
                while not os.path.exists("/run/slow/continue"): time.sleep(0.1)
            libvirt.virDomain.backupBegin = begin_and_wait
            """;

    private enum Disturbance {
        FAILURE,
        MIGRATION,
        RESTART
    }

    /// The least and the greatest count that a backup may have.
    private record Counts(long first, long last) {}

    private static DomainCluster domains;
    private static WritingGuest guest;
    private static String template;

    @BeforeAll
    static void start() throws IOException {
        domains = DomainCluster.start("xen1", "xen2");
        for (Host host : domains.hosts()) {
            host.run("mkdir -p /shared/backup; ln -s /shared/backup /srv/backup");
            host.write("/run/backup-guests", manual("#!/bin/sh\n# backup-guests"));
            host.write("/run/backup-vm", manual("#!/bin/sh\n# backup-vm"));
        }
        guest = domains.define(GUEST, domains.host("xen1"));
        template = templateChecksum();
        // The guest comes with checkpoints.
        guest.host().run("sh /run/backup-guests");
        domains.add(guest);
    }

    @AfterAll
    static void end() throws IOException {
        if (domains != null) domains.close();
    }

    // ---- virtnbdbackup

    @Test
    @Order(1)
    void backupsBeforeDuringAndAfterADrainRestore() {
        Host source = guest.host();
        int boot = guest.boot();
        Counts before = backUp();

        source.run("mkdir /run/slow");
        source.write("/run/slow/sitecustomize.py", SLOW_BACKUP);
        long first = guest.writes();
        var backup =
                CompletableFuture.supplyAsync(
                        () -> source.attempt("PYTHONPATH=/run/slow sh /run/backup-guests"),
                        Thread::startVirtualThread);
        until("the backup has begun", () -> hasBackupJob(source));
        var during = new Counts(first, guest.writes() + 2);

        assertSays(
                domains.systole("drain %s --plan".formatted(source)), "until its backup has ended");
        var drain =
                CompletableFuture.supplyAsync(
                        () -> domains.systole("drain " + source), Thread::startVirtualThread);
        domains.untilAnswers(
                "why " + GUEST,
                "names the backup",
                it -> it.contains("virsh domjobabort " + GUEST));
        assertSays(domains.systole("status"), "waits for a backup");
        assertFalse(drain.isDone(), () -> drain.join().output());
        assertEquals(source, guest.host());
        source.run("touch /run/slow/continue");
        backup.join().expectSuccess();
        assertSays(drain.join(), "is not empty yet");
        drain.join().expectSuccess();
        assertFalse(domains.systole("history").output().contains("fail"));

        Counts after = backUp();
        assertNotEquals(source, guest.host());
        assertRestores("--until virtnbdbackup.1", before);
        assertRestores("--until virtnbdbackup.2", during);
        assertRestores("", after);

        // The first backup of a week is a full one.
        source.run("mv %1$s %1$s.1".formatted(WEEK));
        domains.systole("undrain " + source).expectSuccess();
        assertRestores("", backUp());
        assertEquals(List.of(), guest.losses());
        assertEquals(boot, guest.boot());
    }

    @Test
    @Order(2)
    void aDefinitionOnAnotherHostIsReportedAndRemoved() {
        Host other = otherHost();
        assertFalse(guest.virsh("list --name --persistent").contains(GUEST));
        other.run("virsh define " + guest.definition());
        String finding = "libvirt on %s has a definition of its own for %s".formatted(other, GUEST);
        assertSays(domains.systole("doctor"), finding);
        domains.systole("edit --sync").expectSuccess();
        assertEquals("", other.run("virsh list --all --name"));
    }

    @Test
    @Order(3)
    void backupsContinueAfterACrash() {
        int boot = guest.boot();
        guest.host().run("kill -KILL $(cat /run/libvirt/qemu/%s.pid)".formatted(GUEST));
        // A clean-up finds the crash sooner than the monitor.
        guest.host().run("crm_resource --refresh --resource " + GUEST);
        until("the guest is back", () -> guest.boot() > boot);
        guest.host().run(manual("cd /srv/backup/db"));
        backUp();
        assertRestores("", backUp());
    }

    private static Counts backUp() {
        guest.untilWrites();
        long first = guest.writes();
        for (Host host : domains.hosts()) host.run("sh /run/backup-guests");
        return new Counts(first, guest.writes() + 2);
    }

    private static void restore(String options) {
        guest.host()
                .run(
                        "rm -rf /srv/backup/restored; HOME=/root %s %s"
                                .formatted(manual("virtnbdrestore").strip(), options));
    }

    private static void assertRestores(String options, Counts counts) {
        restore(options);
        String image = "/srv/backup/restored/" + GUEST;
        assertFiles(image + ".qcow2", image + "-data.qcow2", counts);
    }

    // ---- libvirt alone

    @Test
    @Order(4)
    void aFullBackupIsCompleteOrSaysThatItHasFailed() {
        long first = guest.writes();
        guest.host().run("sh /run/backup-vm %s /srv/backup/calm".formatted(GUEST));
        assertFullBackup("/srv/backup/calm", first);

        // While the job runs a migration is refused, and the backup completes. All else makes it
        // fail.
        String poll = "domjobinfo\\ " + GUEST;
        int number = 0;
        for (String call : List.of("*domblklist*", "backup-begin*", poll, "*--completed*"))
            for (Disturbance disturbance : Disturbance.values()) {
                // Before the backup begins, a restart changes nothing, and a move is the same at
                // each step.
                if (call.contains("domblklist") && disturbance != Disturbance.FAILURE) continue;
                if (call.contains("begin") && disturbance == Disturbance.RESTART) continue;
                String directory = "/srv/backup/full-" + ++number;
                Host host = guest.host();
                first = guest.writes();
                var script =
                        new InterruptedScript(
                                host,
                                "sh /run/backup-vm %s %s".formatted(GUEST, directory),
                                call,
                                call.equals(poll));
                boolean isRefused = call.equals(poll) && disturbance == Disturbance.MIGRATION;
                disturb(disturbance, isRefused ? "until its backup has ended" : "");
                Command result = script.finish(disturbance == Disturbance.FAILURE);
                until("the job has ended", () -> !hasBackupJob(host));

                String what = disturbance + " before " + call + ": " + result.output();
                assertEquals(
                        result.succeeded(), host.attempt("test -e " + directory).succeeded(), what);
                assertTrue(result.succeeded() || !isRefused, what);
                if (result.succeeded()) assertFullBackup(directory, first);
                assertEquals(List.of(), guest.losses(), what);
            }
    }

    @Test
    @Order(5)
    void anAbortedFullBackupFails() {
        var script =
                new InterruptedScript(
                        guest.host(),
                        "sh /run/backup-vm %s /srv/backup/aborted".formatted(GUEST),
                        "domjobinfo*",
                        true);
        guest.virsh("domjobabort " + GUEST);
        assertFalse(script.finish(false).succeeded());
        guest.host().run("test ! -e /srv/backup/aborted");
    }

    private static void assertFullBackup(String directory, long first) {
        assertFiles(
                directory + "/hda.qcow2",
                directory + "/hdb.qcow2",
                new Counts(first, guest.writes() + 2));
    }

    // ---- Overlays

    @Test
    @Order(6)
    void noWriteIsLostWhileAnOverlayIsMerged() {
        String merge = manual("overlay=");
        String overlay = "/vms/%s.backup".formatted(GUEST);
        for (String call : List.of("blockcommit*", "*--pivot*", "dumpxml*"))
            for (Disturbance disturbance : Disturbance.values()) {
                // A restart before the first step changes nothing, and after the pivot a move is a
                // failure.
                if (call.contains("commit") && disturbance == Disturbance.RESTART) continue;
                if (call.contains("dumpxml") && disturbance == Disturbance.MIGRATION) continue;
                if (!guest.images().contains(overlay)) {
                    guest.host().run("rm -f " + overlay);
                    guest.virsh(
                            "snapshot-create-as %s backup --disk-only --atomic --no-metadata --diskspec hdb,snapshot=no"
                                    .formatted(GUEST));
                    guest.untilWrites();
                }
                var script = new InterruptedScript(guest.host(), merge, call, false);
                boolean hasJob = call.contains("pivot");
                disturb(disturbance, hasJob ? "until the block job on its disk hda has ended" : "");
                Command result = script.finish(disturbance == Disturbance.FAILURE);
                String what = disturbance + " before " + call + ": " + result.output();
                guest.host().run("ls " + String.join(" ", guest.images()));
                assertEquals(List.of(), guest.losses(), what);
                if (hasJob && disturbance == Disturbance.FAILURE) {
                    String abort = "blockjob %s hda --abort".formatted(GUEST);
                    domains.untilAnswers("status", "names the job", it -> it.contains(abort));
                    guest.virsh(abort);
                }
            }
        // The manual says to repeat it after a failure, even if the overlay is merged already.
        for (int repeat = 0; repeat < 2; repeat++) guest.host().attempt(merge);
        assertEquals(
                List.of("/vms/%s.qcow2".formatted(GUEST), "/vms/%s.img".formatted(GUEST)),
                guest.images());
        assertEquals(List.of(), guest.losses());
        assertEquals(template, templateChecksum());
    }

    /// Comes last, because the guest goes back in time.
    @Test
    @Order(7)
    void theGuestStartsFromARestoredBackup() {
        Host host = guest.host();
        restore("");
        domains.systole("stop %s --yes".formatted(GUEST)).expectSuccess();
        host.run(
                "cp /srv/backup/restored/*.qcow2 /vms; rm %1$s/../checkpoints/*; mv %1$s %1$s.2"
                        .formatted(WEEK));
        domains.systole("start " + GUEST).expectSuccess();
        assertEquals(1, guest.lostWrites().size());
        guest.host().run("sh /run/backup-guests");
    }

    // ---- Parts

    /// @param refusal why a migration must be refused; empty if it must succeed
    private static void disturb(Disturbance disturbance, String refusal) {
        switch (disturbance) {
            case FAILURE -> {}
            case RESTART -> domains.systole("restart %s --yes".formatted(GUEST)).expectSuccess();
            case MIGRATION -> {
                Command migration = domains.systole("migrate %s %s".formatted(GUEST, otherHost()));
                assertEquals(refusal.isEmpty() ? 0 : 12, migration.exitCode(), migration.output());
                assertSays(migration, refusal);
            }
        }
        guest.untilWrites();
    }

    /// Checks both file systems, the count in the guest's file, and the file on its second disk.
    private static void assertFiles(String firstDisk, String secondDisk, Counts counts) {
        String script =
                """
                set -e
                rm -rf /run/files; mkdir /run/files; cd /run/files
                qemu-img dd -f qcow2 bs=1M count=4 if=%s of=first
                qemu-img dd -f qcow2 bs=1M count=4 if=%s of=second
                for disk in first second; do e2fsck -f -n $disk >log 2>&1 || { cat log; exit 1; }; done
                debugfs -R 'cat data' second 2>log | cmp - /shared/%s.data
                debugfs -R 'cat counter' first 2>log | od -A n -t u4 -j 4 -N 4
                """
                        .formatted(firstDisk, secondDisk, GUEST);
        long count = Long.parseLong(guest.host().run(script));
        assertTrue(
                counts.first <= count && count <= counts.last + guest.boot(),
                count + " is outside " + counts);
    }

    private static String templateChecksum() {
        return guest.host().run("cksum /vms/%s.img".formatted(GUEST));
    }

    private static boolean hasBackupJob(Host host) {
        return host.attempt("LC_ALL=C virsh domjobinfo " + GUEST).output().contains("Backup");
    }

    private static Host otherHost() {
        return domains.hosts().stream().filter(it -> it != guest.host()).findFirst().orElseThrow();
    }

    /// Returns the manual's commands with the names of this test. The week must not change while it runs.
    private static String manual(String beginning) {
        return ManualPage.block("operate/guest-backups.md", beginning)
                .replaceAll("\\bdb\\b", GUEST)
                .replace("/srv/vms", "/vms")
                .replace("vda", "hda")
                .replace("$(date +%G-%V)", "week")
                .replace("2026-52", "week");
    }

    private static void assertSays(Command command, String part) {
        assertTrue(command.output().contains(part), command::output);
    }
}
