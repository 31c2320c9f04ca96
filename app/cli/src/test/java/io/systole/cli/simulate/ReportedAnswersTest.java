package io.systole.cli.simulate;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/// Situations that people reported, and what they had to learn.
class ReportedAnswersTest {
    private static final Path REPORTS =
            Path.of(System.getProperty("systole.home", "../..")).resolve("../shared/reports");

    private static void assertTold(String line, String... parts) {
        assumeTrue(Files.isDirectory(REPORTS), "there is no " + REPORTS);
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
                "simulate 27b-drbd-vm-drain-cold --standby n1 --policy continuity",
                "on-drain=relocate",
                "promoted-max=2",
                "It is not enough to set allow-migrate=true on erp");
        assertTold(
                "simulate 27-drbd-vm-drain --standby n1 --policy continuity --why erp",
                "only one instance may be promoted",
                "pcs resource meta erp on-drain=relocate",
                "pcs resource meta ms-r0 promoted-max=2");
    }

    @Test
    void theConstraintOfDrbdsFenceHandlerIsNamedWithItsRisk() {
        assertTold(
                "simulate 09-drbd-fence-constraint --why erp",
                "the data on n2 may be old",
                "bring n1 back",
                "pcs constraint delete drbd-fence-by-handler-r0-ms-r0");
        assertTold(
                "simulate 09-drbd-fence-constraint --why ms-r0",
                "the data on n2 may be old",
                "bring n1 back",
                "pcs constraint delete drbd-fence-by-handler-r0-ms-r0");
    }

    @Test
    void aFailedStopIsRepairedAndCleanedUp() {
        assertTold(
                "simulate 17-stop-failed-no-fencing --why pos-db",
                "disk full",
                "repair",
                "systole cleanup pos-db n1");
        assertTold("simulate 17-stop-failed-no-fencing --standby n1", "n1 can NOT be emptied");
        assertTold(
                "audit 17-stop-failed-no-fencing",
                "n1 can NOT be emptied",
                "pos-fs is ordered before pos-db");
    }

    @Test
    void anOrphanWhoseStopFailedCanBeGotRidOf() {
        assertTold(
                "simulate 25-orphan --why oldvm",
                "removed from the configuration",
                "the stop of oldvm on n1 failed",
                "systole cleanup oldvm n1");
    }

    @Test
    void aMemberOfAGroupInMaintenanceIsNotStopped() {
        assertTold(
                "simulate 02b-maintenance-leftover-last --policy continuity --why shop-db",
                "Nothing happens to shop-db",
                "maintenance=false of its own");
    }

    @Test
    void interleavingSparesAVmWhenAHostComesBack() {
        assertTold(
                "simulate 22-interleave-false --why vmx",
                "To avoid it: set interleave=true on gfs-clone");
        assertTold(
                "audit 22-interleave-false", "comes back, gfs and vmx restart", "interleave=true");
    }

    @Test
    void aBanThatAMoveLeftIsNamed() {
        assertTold(
                "simulate 04-ban-left -d n2 --why mail",
                "cli-ban-mail-on-n1",
                "systole unpin mail",
                "pcs resource clear mail");
        assertTold("audit 04-ban-left", "When n2 is lost, mail stops and doesn't come up again");
    }

    @Test
    void aLostTicketComesBeforeTheFencingThatItCauses() {
        assertTold(
                "simulate 21-ticket-gone --policy continuity --why geo",
                "because geo needs the ticket 'ticketA'",
                "To have it run: grant the ticket");
    }

    @Test
    void thePromotionScoresAreToldWithWhoSetsThem() {
        assertTold(
                "simulate 06-master-moves-on-join --why pgsql-ha",
                "the agent of pgsqld has set the promotion score 1001 on db1",
                "900 on db2",
                "pcs constraint location pgsql-ha rule");
    }

    @Test
    void anAuditTellsWhatItCouldNotTry() {
        assertTold(
                "audit 09-drbd-fence-constraint",
                "Not in service, and so not tried: n1.",
                "Not running, or about to stop: erp.");
    }

    @Test
    void noVmIsRestartedOnASuspicion() {
        for (String file : List.of("37-monitor-timed-out", "38-guest-was-rebooting"))
            assertTold(
                    "simulate " + file + " --policy continuity",
                    "0 outages",
                    "xen1 is asked again",
                    "monitor=10000 on xen1");
        assertTold(
                "simulate 40-harmless-parameter --policy continuity",
                "set on-change=keep on domU1");
    }

    @Test
    void aSingleMigrationMakesRoom() {
        assertTold("simulate 14c-knapsack-one-move --why kvm-c", "systole migrate kvm-a large");
        assertTold(
                "simulate 14c-knapsack-one-move --policy continuity --why kvm-c --why kvm-a",
                "kvm-c starts on small",
                "kvm-a migrates live from small to large");
    }

    @Test
    void aHealthyServiceIsNotStoppedToReturn() {
        assertTold(
                "simulate 28-failback-inf --policy continuity --why job",
                "it stays on n2",
                "systole relocate job n1",
                "pcs constraint delete location-job-n1-INFINITY");
    }
}
