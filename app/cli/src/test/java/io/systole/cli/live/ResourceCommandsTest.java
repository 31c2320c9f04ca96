package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.ResourceSettings;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The commands for a single VM.
class ResourceCommandsTest extends SimulatedCommands {
    // ---- Stop and start.

    @Test
    void aStopNamesWhatElseStopsAndNeedsAYesForIt() {
        assertEquals(11, type("stop domU1 --plan"));
        assertReported("domU2 stops on xen2 and stays down");
        assertEquals(11, type("stop domU1"));
        assertTrue(err.contains("To accept the interruption of domU2, add --yes."), err);
        assertEquals(Optional.of(XEN1), host("domU1"));
    }

    @Test
    void aVmThatNothingDependsOnIsStoppedWithoutAQuestionAndStartedAgain() {
        Element before = cluster.document();
        assertEquals(0, type("stop domU2"));
        assertReported("domU2 is stopped. To start it: systole start domU2");
        assertEquals(Optional.empty(), host("domU2"));
        assertEquals(0, type("stop domU2"));
        assertReported("domU2 is stopped on request already.");
        assertEquals(0, type("start domU2"));
        assertReported("domU2 runs on xen2.");
        assertTrue(CibValues.hasSameConfiguration(before, cluster.document()));
    }

    @Test
    void aVmThatCannotStartIsReportedWithTheWayToTheReason() {
        type("stop domU1 --yes");
        assertEquals(12, type("start domU2"));
        assertReported("domU2 does not start. `systole why domU2` explains why.");
    }

    // ---- Restart and relocation.

    @Test
    void aRestartLeavesNothingBehind() {
        Element before = cluster.document();
        assertEquals(0, type("restart domU2"));
        assertReported("domU2 stops on xen2 and starts again there");
        assertReported("domU2 runs on xen2.");
        assertEquals(1, cluster.running().counters("domU2", cluster.now()).stops());
        assertTrue(CibValues.hasSameConfiguration(before, cluster.document()));
    }

    @Test
    void aVmIsStartedAgainEvenIfTheCommandThatRestartsItDies() {
        assertEquals(0, type("restart domU2 --no-wait"));
        cluster.runTo(cluster.now().plus(Duration.ofMinutes(5)));
        assertEquals(Optional.empty(), host("domU2"), "nothing follows the request up");
        cluster.runTo(cluster.now().plus(Duration.ofMinutes(10)));
        assertEquals(Optional.of(XEN2), host("domU2"));
    }

    @Test
    void aVmThatCannotMigrateLiveIsRelocatedAfterAYes() {
        cluster = started(document -> withoutHomes(withoutLiveMigration(document)));
        assertEquals(12, type("migrate domU2 xen1"));
        assertEquals(11, type("relocate domU2"));
        assertReported("domU2 stops on xen2 and starts again on xen1");
        assertEquals(0, type("relocate domU2 --yes"));
        assertEquals(Optional.of(XEN1), host("domU2"));
        assertFalse(cluster.document().toString().contains("cli-prefer"));
    }

    @Test
    void aVmThatWouldGoBackAtOnceIsNotRelocated() {
        assertEquals(12, type("relocate domU2 xen1 --yes"));
        assertTrue(err.contains("It would move back immediately:"), err);
        assertEquals(Optional.of(XEN2), host("domU2"));
    }

    // ---- Wishes for a place.

    @Test
    void aPinnedVmGoesToItsHostAndIsListed() {
        assertEquals(0, type("pin domU2 xen1 --until 2h"));
        assertReported("domU2 migrates live from xen2 to xen1");
        assertReported("domU2 is pinned to xen1 until ");
        assertEquals(0, type("status"));
        assertReported("domU2 is pinned to xen1 until ");
        assertEquals(0, type("status -o yaml"));
        assertReported("    wishes:\n      - kind: pin\n        host: xen1\n");
        assertEquals(0, type("unpin domU2"));
        assertEquals(Optional.of(XEN2), host("domU2"));
        assertNothingStopped();
    }

    @Test
    void allWishesForAVmAreListed() {
        type("pin domU2 xen2");
        type("avoid domU2 xen1");
        assertEquals(0, type("status"));
        assertReported("domU2 is pinned to xen2.\ndomU2 avoids xen1.\n");
    }

    @Test
    void aPinOutlastsADrain() {
        type("pin domU2 xen2");
        assertEquals(0, type("drain --yes xen2"));
        assertEquals(0, type("undrain xen2"));
        assertEquals(Optional.of(XEN2), host("domU2"));
        assertEquals(0, type("status"));
        assertReported("domU2 is pinned to xen2");
    }

    @Test
    void aVmLeavesTheHostThatItShallAvoid() {
        assertEquals(0, type("avoid domU2 xen2"));
        assertReported("domU2 avoids xen2. To end it: systole unpin domU2");
        assertEquals(Optional.of(XEN1), host("domU2"));
        assertEquals(64, type("avoid domU2 xen2 --until 2020-01-01"));
        assertNothingStopped();
    }

    // ---- Other commands.

    @Test
    void theReasonForAChangeIsReportedByWhy() {
        type("stop domU2 --reason restore");
        assertEquals(0, type("why domU2"));
        assertReported("restore");
    }

    @Test
    void failuresAreForgottenOnRequest() {
        assertEquals(0, type("cleanup domU2"));
        assertEquals(0, type("cleanup domU2 xen1 --reason repaired"));
        assertEquals(Optional.of("repaired"), ResourceSettings.reason(cluster.document(), "domU2"));
        assertEquals(66, type("cleanup domU9"));
    }

    @Test
    void aVmInMaintenanceIsOnlyObserved() {
        assertEquals(0, type("maintenance on domU2"));
        assertReported("The cluster only observes domU2.");
        assertEquals(12, type("stop domU2"));
        assertTrue(err.contains("The cluster would not stop domU2."), err);
        assertEquals(0, type("maintenance off domU2"));
        assertEquals(0, type("stop domU2"));
    }
}
