package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The commands for hosts and for the whole cluster.
class ClusterCommandsTest extends SimulatedCommands {
    // ---- Hosts.

    @Test
    void theFoundingScenarioIsSixCommands() {
        assertEquals(0, type("drain xen2"));
        assertReported("domU2 migrates live from xen2 to xen1");
        assertReported("domU2 has arrived on xen1.");
        assertReported("xen2 is empty. Shut it down");
        assertEquals(0, type("status"));
        assertReported(
                "In maintenance: xen2 is drained; until it is back, the cluster can lose no other host. After the work: systole undrain xen2");
        assertReported("xen2   empty · may be shut down");
        assertEquals(0, type("undrain xen2"));
        assertEquals(Optional.of(XEN2), host("domU2"));
        assertEquals(0, type("drain xen1"));
        assertEquals(0, type("undrain xen1"));
        assertEquals(Optional.of(XEN1), host("domU1"));
        assertEquals(0, type("status"));
        assertReported("Protected: all VMs run, and the cluster can lose any one host.");
        assertNothingStopped();
    }

    @Test
    void aPlanChangesNothing() {
        Element before = cluster.document();
        assertEquals(10, type("drain xen2 --plan"));
        assertReported("1 resource moves live, 0 outages");
        assertEquals(12, type("drain xen1 xen2 --plan"));
        assertEquals(0, type("undrain xen2 --plan"));
        assertEquals(before, cluster.document());
    }

    @Test
    void anOutageNeedsAYes() {
        cluster = started(SimulatedCommands::withoutLiveMigration);
        assertEquals(11, type("drain xen2 --plan"));
        assertEquals(11, type("drain xen2"));
        assertTrue(err.contains("To accept the interruption of domU2, add --yes."), err);
        assertFalse(Drain.isOn(cluster.document(), XEN2));
        assertEquals(0, type("drain xen2 --yes"));
        assertEquals(Optional.of(XEN1), host("domU2"));
    }

    @Test
    void aVmThatCannotLeaveBlocksTheDrain() {
        type("drain xen1");
        assertEquals(12, type("drain xen2 --partly"));
        assertReported("xen2 can NOT be emptied: ");
        assertNothingStopped();
    }

    @Test
    void aCommandThatDoesNotWaitReportsHowToContinue() {
        assertEquals(0, type("drain xen2 --no-wait --reason kernel"));
        assertReported("`systole undrain xen2` ends it");
        assertEquals(0, type("drain xen2"));
        assertReported("xen2 is being drained already.");
        assertEquals(0, type("why xen2"));
        assertReported("xen2 is drained (kernel), and empty.");
    }

    @Test
    void aTimeLimitEndsTheWaitingOnly() {
        assertEquals(75, type("drain xen2 --timeout 1s"));
        assertReported("Timed out. The drain continues.");
        assertEquals(64, type("drain xen2 --timeout soon"));
    }

    @Test
    void theVmsOfAnUndrainedHostCanStayWhereTheyAre() {
        type("drain xen2");
        assertEquals(0, type("undrain xen2 --stay"));
        assertEquals(0, type("why domU2"));
        assertFalse(cluster.document().toString().contains("cli-prefer"));
    }

    @Test
    void undrainWaitsForAHostThatIsOff() {
        type("drain xen2");
        cluster.membership().shutDown(XEN2);
        cluster.runTo(cluster.now().plusSeconds(60));
        assertEquals(0, type("drain xen2"));
        assertReported("xen2 is safe to power off.");
        assertEquals(12, type("undrain xen2 --no-wait"));
        assertEquals(75, type("undrain xen2 --timeout 5s"));
        assertTrue(err.contains("Timed out. Nothing has been changed."), err);
        cluster.membership().boot(XEN2);
        assertEquals(0, type("undrain xen2"));
        assertReported("xen2: not in the cluster yet.");
        assertEquals(Optional.of(XEN2), host("domU2"));
    }

    // ---- Virtual machines.

    @Test
    void aVmMigratesOnceAndNoRuleIsLeftBehind() {
        cluster = started(SimulatedCommands::withoutHomes);
        Element before = cluster.document();
        assertEquals(0, type("migrate domU2 xen1"));
        assertEquals(Optional.of(XEN1), host("domU2"));
        assertTrue(CibValues.hasSameConfiguration(before, cluster.document()));
        assertNothingStopped();
    }

    @Test
    void withoutAHostTheOtherOneIsTaken() {
        cluster = started(SimulatedCommands::withoutHomes);
        assertEquals(10, type("migrate domU2 --plan"));
        assertReported("domU2 migrates live from xen2 to xen1");
    }

    @Test
    void aVmThatWouldMigrateBackAtOnceIsNotMigrated() {
        assertEquals(12, type("migrate domU2 xen1"));
        assertTrue(err.contains("domU2 prefers xen2"), err);
        assertEquals(0, cluster.running().counters("domU2", cluster.now()).migrations());
    }

    @Test
    void aVmThatCannotMigrateLiveIsNotTouched() {
        cluster = started(SimulatedCommands::withoutLiveMigration);
        assertEquals(12, type("migrate domU2 xen1 --yes"));
        assertTrue(err.contains("domU2 can't migrate live"), err);
        assertEquals(Optional.of(XEN2), host("domU2"));
    }

    @Test
    void whyAndWhyNotGiveReasons() {
        assertEquals(0, type("why domU2"));
        assertReported("it stays on xen2");
        assertEquals(0, type("why-not domU2 xen1"));
        assertReported("domU2 prefers xen2");
        assertEquals(0, type("why-not domU2 xen1 -o json"));
        assertReported("\"answer\": \"domU2 will not run on xen1.\"");
    }

    @Test
    void aWrongNameIsAnsweredWithAGuess() {
        assertEquals(66, type("drain xen3"));
        assertTrue(err.startsWith("There is no host 'xen3'. Maybe you mean 'xen"), err);
        assertEquals(66, type("migrate domU3 xen1"));
        assertEquals(66, type("why db9"));
    }

    // ---- Maintenance and status.

    @Test
    void aMaintenanceRunHasEachHostWorkedOn() {
        assertEquals(0, type("maintenance run xen2 xen1 --work true"));
        assertReported("xen1 is back in service.");
        assertReported("The maintenance run is complete.");
        assertEquals(0, type("maintenance status"));
        assertReported("xen2: done\nxen1: done\n");
        assertEquals(Optional.of(XEN1), host("domU1"));
        assertEquals(Optional.of(XEN2), host("domU2"));
        assertNothingStopped();
    }

    @Test
    void workThatFailsStopsTheRunUntilItIsResumed() {
        assertEquals(1, type("maintenance run xen2 xen1 --work false"));
        assertReported("The work on xen2 failed with exit code 1. xen2 stays empty.");
        assertEquals(0, type("maintenance abort"));
        assertEquals(0, type("maintenance resume --work true"));
        assertEquals(0, type("maintenance status"));
        assertReported("xen2: done\nxen1: skipped, the run was aborted\n");
    }

    @Test
    void programsGetTheStatusAsData() {
        type("drain xen2");
        assertEquals(0, type("status -o json"));
        assertReported("\"level\": \"in-maintenance\"");
        assertReported("\"state\": \"empty\"");
        assertReported("\"safeToPowerOff\": false");
    }

    @Test
    void aWatchedStatusShowsEachChange() {
        typeAndInterrupt("status --watch", () -> cluster.membership().breakDown(XEN2));
        assertReported("Protected: ");
        assertReported("At risk: xen2 is lost.");
        assertTrue(Thread.interrupted());
    }

    @Test
    void programsGetAPlanAsATimetable() {
        assertEquals(10, type("drain xen2 --plan -o json"));
        assertReported("\"vm\": \"domU2\"");
        assertReported("\"how\": \"live\"");
        assertReported("\"command\": \"systole drain xen2\"");
    }

    @Test
    void aLostHostIsReportedFirst() {
        cluster.membership().breakDown(XEN2);
        cluster.runTo(cluster.now().plusSeconds(1));
        assertEquals(0, type("status"));
        cluster.runTo(cluster.now().plusSeconds(3));
        assertEquals(0, type("status"));
        assertReported("At risk: xen2 is lost.");
    }

    @Test
    void aHostThatWasFencedAndStaysOffIsARiskWithItsRemedy() {
        cluster.membership().breakDown(XEN2);
        cluster.runTo(cluster.now().plusSeconds(60));
        assertEquals(0, type("status"));
        assertReported("At risk: xen2 is down. If xen1 were lost too,");
        assertReported("Switch xen2 on, and start Pacemaker there.");
    }

    @Test
    void aVmWithoutASecondHostIsAtRisk() {
        cluster =
                started(document ->
                        document.changingChild(
                                "configuration",
                                configuration ->
                                        configuration.changingChild(
                                                "constraints",
                                                rules -> rules.adding(notOnXen2("domU1")))));
        assertEquals(0, type("status"));
        assertReported("At risk: if xen1 were lost, domU1 and domU2 would stay down.");
    }

    private static Element notOnXen2(String resource) {
        return Element.of(
                "rsc_location", "id", "ban", "rsc", resource, "node", "xen2", "score", "-INFINITY");
    }
}
