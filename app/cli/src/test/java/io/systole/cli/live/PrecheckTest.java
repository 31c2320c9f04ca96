package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cli.Output;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The disk of domU1 is missing on xen2.
class PrecheckTest extends SimulatedCommands {
    private static final String FINDING =
            "domU1 can't migrate to xen2: its disk /srv/vms/domU1.img is missing there.";
    private static final String ERROR = "Cannot access storage file '/srv/vms/domU1.img'";

    @BeforeEach
    void removeDisk() {
        cluster.change(cluster.document(), withoutHomes(cluster.document()));
        cluster.resourceFaults().removeDisk("domU1", XEN2);
    }

    @Test
    void drainMigrateAndMaintenanceAreRefusedBeforeAnythingMoves() {
        // The host reports its defect, which is a change of the status.
        cluster.repeatPrechecks();
        Element before = cluster.document();
        for (String command :
                List.of(
                        "drain xen1",
                        "migrate domU1 xen2",
                        "drain xen1 --plan",
                        "maintenance run xen1 --work true")) {
            assertEquals(12, type(command), () -> command + out + err);
            assertTrue(
                    Output.shows(out + err, FINDING + " Make the file available on xen2"),
                    out + err);
            assertEquals(before, cluster.document());
        }
    }

    @Test
    void anotherVmIsNotAffected() {
        assertEquals(0, type("migrate domU2 xen1"), () -> out + err);
    }

    @Test
    void doctorNamesItUnlessTheVmMayNotGoThere() {
        type("doctor");
        assertReported(FINDING);
        type("avoid domU1 xen2");
        type("doctor");
        assertFalse(out.contains(FINDING), out);
    }

    @Test
    void doctorNamesACheckAfterMigrationsThatChecksNothing() {
        String finding = "migration-check checks nothing for domU1";
        cluster.change(
                cluster.document(),
                ResourceSettings.with(cluster.document(), "domU1", "migration-check", "20"));
        type("doctor");
        assertReported(finding);
        cluster.change(
                cluster.document(),
                ResourceSettings.withParameter(
                        cluster.document(), "domU1", "monitor_scripts", "/bin/check"));
        type("doctor");
        assertFalse(out.contains(finding), out);
    }

    @Test
    void aMigrateThatFailsEndsWithTheErrorAndLeavesNoConstraint() {

        Element before = cluster.document();
        assertEquals(12, type("migrate domU1 xen2 --force"), () -> out + err);
        assertReported("domU1 stays where it is: its migration has failed once to xen2 (" + ERROR);
        assertTrue(CibValues.hasSameConfiguration(before, cluster.document()));
    }

    @Test
    void aMigrateIsNotRetriedAfterAShortBackoff() {
        cluster.change(
                cluster.document(),
                ResourceSettings.with(cluster.document(), "domU1", "migration-backoff", "2s"));
        assertEquals(12, type("migrate domU1 xen2 --force"), () -> out + err);
        assertEquals(1, out.lines().filter(it -> it.contains("could not migrate")).count(), out);
    }

    @Test
    void aDrainGivesUpAfterItsAttemptsAndContinuesAfterTheRepair() {
        assertEquals(12, type("drain xen1 --force --timeout 10m"), () -> out + err);
        assertReported(
                "xen1 can NOT be emptied: domU1 stays: its migration has failed 3 times to xen2 ("
                        + ERROR);
        assertReported("xen1 is not empty yet: domU1 stays: its migration has failed once");
        type("why domU1");
        assertReported(ERROR);

        cluster.resourceFaults().restoreDisk("domU1", XEN2);
        assertEquals(0, type("cleanup domU1"), () -> out + err);
        assertEquals(0, type("drain xen1"), () -> out + err);
        assertNothingStopped();
    }
}
