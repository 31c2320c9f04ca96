package io.systole.cli.simulate;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// Situations that people reported, rebuilt with invented names, and what the answer has to explain.
class ReportedAnswersTest {
    private static final Path REPORTS =
            Path.of(System.getProperty("systole.home", "../.."))
                    .resolve("app/cli/src/test/resources/reported");

    private static void assertTold(String line, String... parts) {
        String[] words = line.split(" ", -1);
        words[1] = REPORTS.resolve(words[1] + ".xml").toString();
        var out = new StringWriter();
        new CommandLine(
                        words[0].equals("audit")
                                ? new AuditCommand().command()
                                : new Simulate().command())
                .setOut(new PrintWriter(out))
                .execute(Arrays.copyOfRange(words, 1, words.length));
        for (String part : parts)
            assertTrue(out.toString().contains(part), () -> part + " is not in:\n" + out);
    }

    @Test
    void replicatedStorageWithOnePrimaryNeedsMoreThanAllowMigrate() {
        assertTold(
                "simulate vm-on-single-primary-not-migratable --standby n1 --policy continuity",
                "on-drain=relocate",
                "promoted-max=2",
                "It is not enough to set allow-migrate=true on erp");
        assertTold(
                "simulate vm-on-single-primary --standby n1 --policy continuity --why erp",
                "only one instance may be promoted",
                "pcs resource meta erp on-drain=relocate",
                "pcs resource meta ms-r0 promoted-max=2");
    }

    @Test
    void theConstraintOfDrbdsFenceHandlerIsNamedWithItsRisk() {
        assertTold(
                "simulate drbd-fence-constraint --why erp",
                "the data on n2 may be old",
                "bring n1 back",
                "pcs constraint delete drbd-fence-by-handler-r0-ms-r0");
        assertTold(
                "simulate drbd-fence-constraint --why ms-r0",
                "the data on n2 may be old",
                "bring n1 back",
                "pcs constraint delete drbd-fence-by-handler-r0-ms-r0");
    }

    @Test
    void aVmInDoubtIsNotCountedAsUnharmed() {
        assertTold(
                "simulate xml-missing-on-target --policy continuity --standby xen2",
                "0 resources move live, 1 in doubt",
                "can't check that (not installed)",
                "next step: restore what the agent lacks on xen2",
                "xen2 can NOT be emptied: web");
        assertTold(
                "simulate p2p-still-copying --policy continuity --format json",
                "\"doubts\"",
                "`virsh domjobabort DOMAIN` on xen1");
    }

    @Test
    void aFailedStopIsRepairedAndCleanedUp() {
        assertTold(
                "simulate failed-stop-without-fencing --why pos-db",
                "disk full",
                "repair",
                "systole cleanup pos-db n1");
        assertTold("simulate failed-stop-without-fencing --standby n1", "n1 can NOT be emptied");
        assertTold(
                "audit failed-stop-without-fencing",
                "n1 can NOT be emptied",
                "pos-fs is ordered before pos-db");
    }

    @Test
    void anOrphanWhoseStopFailedCanBeGotRidOf() {
        assertTold(
                "simulate orphan-with-failed-stop --why oldvm",
                "removed from the configuration",
                "the stop of oldvm on n1 failed",
                "systole cleanup oldvm n1");
    }

    @Test
    void aMemberOfAGroupInMaintenanceIsNotStopped() {
        assertTold(
                "simulate managed-member-of-group-in-maintenance --policy continuity --why shop-db",
                "Nothing happens to shop-db",
                "maintenance=false of its own");
    }

    @Test
    void interleavingSparesAVmWhenAHostComesBack() {
        assertTold(
                "simulate clones-not-interleaved --why vmx",
                "To avoid it: set interleave=true on gfs-clone");
        assertTold(
                "audit clones-not-interleaved",
                "comes back, gfs and vmx restart",
                "interleave=true");
    }

    @Test
    void aBanThatAMoveLeftIsNamed() {
        assertTold(
                "simulate ban-left-by-move -d n2 --why mail",
                "cli-ban-mail-on-n1",
                "systole unpin mail",
                "pcs resource clear mail");
        assertTold(
                "audit ban-left-by-move", "When n2 is lost, mail stops and doesn't come up again");
    }

    @Test
    void aLostTicketComesBeforeTheFencingThatItCauses() {
        assertTold(
                "simulate lost-ticket --policy continuity --why geo",
                "because geo needs the ticket 'ticketA'",
                "To have it run: grant the ticket");
    }

    @Test
    void thePromotionScoresAreToldWithWhoSetsThem() {
        assertTold(
                "simulate promotion-moves-to-joining-host --why pgsql-ha",
                "the agent of pgsqld has set the promotion score 1001 on db1",
                "900 on db2",
                "pcs constraint location pgsql-ha rule");
    }

    @Test
    void anAuditTellsWhatItCouldNotTry() {
        assertTold(
                "audit drbd-fence-constraint",
                "Not in service, and so not tried: n1.",
                "Not running, or about to stop: erp.");
    }

    @Test
    void noVmIsRestartedOnASuspicion() {
        for (String file : List.of("monitor-timed-out", "guest-was-rebooting"))
            assertTold(
                    "simulate " + file + " --policy continuity",
                    "0 outages",
                    "xen1 is asked again",
                    "monitor=10000 on xen1");
        assertTold(
                "simulate harmless-parameter-changed --policy continuity",
                "set on-change=keep on domU1");
    }

    @Test
    void aSingleMigrationMakesRoom() {
        assertTold("simulate one-migration-makes-room --why kvm-c", "systole migrate kvm-a large");
        assertTold(
                "simulate one-migration-makes-room --policy continuity --why kvm-c --why kvm-a",
                "kvm-c starts on small",
                "kvm-a migrates live from small to large");
    }

    @Test
    void aHealthyServiceIsNotStoppedToReturn() {
        assertTold(
                "simulate preferred-host-returns --policy continuity --why job",
                "it stays on n2",
                "systole relocate job n1",
                "pcs constraint delete location-job-n1-INFINITY");
    }
}
