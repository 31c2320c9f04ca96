package io.systole.cli.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.cli.Output;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InteractiveSessionTest {
    private final StringBuilder text = new StringBuilder();

    private MaintenanceSummary type(String... lines) throws InterruptedException {
        return type(Documents.read(Example.FOUNDING).root(), lines);
    }

    private MaintenanceSummary type(Element document, String... lines) throws InterruptedException {
        var keyboard = new DevSession.Keyboard();
        for (String line : lines) keyboard.typed(line);
        keyboard.closed();
        return new DevSession(document, "by hand", new ClockSpeed.Max(), 1, _ -> {})
                .runInteractive(keyboard, true, line -> text.append(line).append('\n'));
    }

    private void assertSaid(String part) {
        assertTrue(
                Output.shows(text.toString(), part), () -> "'" + part + "' should be in:\n" + text);
    }

    @Test
    void aHostIsDrainedAndTakesPartAgain() throws InterruptedException {
        var result = type("drain xen2", "status", "undrain xen2");
        assertSaid("domU2 migrates from xen2 to xen1.");
        assertSaid("empty · may be shut down");
        assertEquals(2, result.migrations());
        assertEquals(0, result.exitCode());
    }

    @Test
    void thePlanAndTheWordsAreThoseOfTheCommandsOnALiveCluster() throws InterruptedException {
        type("standby xen2", "why-not domU2 xen2");
        assertSaid("Here, 'standby' is called 'drain'.");
        assertSaid("domU2 migrates live from xen2 to xen1");
        assertSaid("domU2 will not run on xen2.");
    }

    @Test
    void aMisspelledNameIsAnsweredWithAGuess() throws InterruptedException {
        type("drain xen3", "drian xen1", "fail domU3", "kill", "drain", "status");
        assertSaid("There is no host 'xen3'. Maybe you mean 'xen");
        assertSaid("There is no command 'drian'. Maybe you mean 'drain'.");
        assertSaid("There is no resource 'domU3'. Maybe you mean 'domU");
        assertSaid("Which host? There are xen1, xen2.");
        assertSaid("Missing required parameter: 'HOST'");
    }

    @Test
    void aHopelessDrainIsRefusedAsOnALiveCluster() throws InterruptedException {
        var result = type("drain xen2", "drain xen1", "undrain xen2");
        assertSaid("xen1 can NOT be emptied");
        assertSaid("Nothing has been changed.");
        assertFalse(text.toString().contains("xen1 is being drained"), text::toString);
        assertEquals(12, result.exitCode());
    }

    @Test
    void commandsTakeTheirOptionsExceptThoseThatLeaveTheSimulation() throws InterruptedException {
        type(
                "systole drain xen2 --reason 'R&D kernel'",
                "why xen2",
                "history",
                "maintenance run xen1 --work true");
        assertSaid("xen2 is drained (R&D kernel), and empty.");
        assertSaid("'history' is not available at this prompt.");
        assertSaid("'--work' is not available at this prompt.");
    }

    @Test
    void aPausedRunIsResumedButNotByAskingForThePlan() throws InterruptedException {
        type(
                "maintenance run xen1 &",
                "maintenance pause",
                "maintenance resume --plan",
                "maintenance resume",
                "maintenance status");
        assertSaid("--plan\nxen1: paused");
        assertSaid("xen1: done");
    }

    @ParameterizedTest
    @CsvSource({
        "false-alarm domU2, false",
        "stall-monitor domU2, false",
        "stall-monitor domU2 20, true",
        "sicken domU2, true"
    })
    void onlyAMonitorThatKeepsFailingCostsARestart(String fault, boolean isRestarted)
            throws InterruptedException {
        type(fault, "wait 300");
        assertTrue(
                text.toString().matches("(?s).*The monitor of domU2 will.*\\n08:[^\\n]*domU2.*"),
                text::toString);
        assertEquals(isRestarted, text.toString().contains("domU2 is stopped"), text::toString);
    }

    @Test
    void aCrashIsNoPlannedStop() throws InterruptedException {
        var result = type("kill xen2", "fail domU2", "revive xen2", "quit", "drain xen1");
        assertSaid("xen2 has been fenced.");
        assertEquals(0, result.stops());
        assertEquals(0, result.exitCode());
        assertTrue(String.join("\n", result.table()).contains("CRASHES"));
    }

    @Test
    void whatCannotBeIsSaid() throws InterruptedException {
        type("undrain xen1", "revive xen1", "kill xen2", "kill xen2");
        assertSaid("xen1 is not being drained.");
        assertSaid("xen1 is up already.");
        assertSaid("xen2 is down already.");
    }

    @Test
    void aSecondMigrationAfterAFailedOneIsCarriedOut() throws InterruptedException {
        Element homeless =
                Documents.read(Example.FOUNDING)
                        .root()
                        .changingChild(
                                "configuration",
                                it ->
                                        it.changingChild(
                                                "constraints",
                                                rules -> rules.withChildren(List.of())));
        var result =
                type(
                        homeless,
                        "fail-migration domU2 xen1",
                        "migrate domU2 xen1",
                        "migrate domU2 xen1");
        assertSaid("domU2 could not migrate from xen2 to xen1: simulated failure.");
        assertSaid("domU2 has arrived on xen1.");
        assertEquals(0, result.stops());
    }

    @Test
    void aMaintenanceRunTakesHostAfterHostInTheOrderGiven() throws InterruptedException {
        var result = type("maintenance run xen2 xen1", "maintenance status");
        assertTrue(text.indexOf("Work on xen2") < text.indexOf("Work on xen1"), text.toString());
        assertSaid("xen2: done");
        assertSaid("xen1: done");
        assertEquals(4, result.migrations());
    }

    @Test
    void aHostThatCannotBeEmptiedIsReportedFirstAndByTheExitCode() throws InterruptedException {
        var result = type("fail-migration domU2 xen1 1000", "drain xen2");
        assertTrue(
                result.table().getFirst().startsWith("xen2 can NOT be emptied: domU2 stays"),
                result.table().getFirst());
        assertEquals(12, result.exitCode());
    }

    @Test
    void machinesThatNeverRanAreNoSuccess() throws InterruptedException {
        var result = type(loop());
        assertTrue(result.table().getFirst().contains("never ran"), result.table().toString());
        assertEquals(1, result.exitCode());
    }

    @Test
    void aPromotableCloneIsPromoted() throws InterruptedException {
        type(promotable());
        assertSaid("db is promoted on");
    }

    // ---- Documents.

    private static Element document(String resources, String constraints) {
        String xml =
                """
                <cib><configuration><crm_config><cluster_property_set id="o">
                <nvpair id="o1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
                <nodes><node id="1" uname="kvm1"/><node id="2" uname="kvm2"/></nodes>
                <resources>%s</resources><constraints>%s</constraints></configuration><status/></cib>
                """
                        .formatted(resources, constraints);
        var in = new ByteArrayInputStream(xml.getBytes(StandardCharsets.UTF_8));
        return ((XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(in, "a test")).root();
    }

    /// dns, ldap and mail wait for one another.
    private static Element loop() {
        var resources = new StringBuilder();
        for (String name : new String[] {"dns", "ldap", "mail"})
            resources.append(
                    "<primitive id=\"%s\" class=\"ocf\" provider=\"heartbeat\" type=\"VirtualDomain\"/>"
                            .formatted(name));
        return document(
                resources.toString(),
                """
                <rsc_order id="dns-ldap" first="dns" then="ldap"/>
                <rsc_order id="ldap-mail" first="ldap" then="mail"/>
                <rsc_order id="mail-dns" first="mail" then="dns"/>
                """);
    }

    private static Element promotable() {
        return document(
                """
                <clone id="dbs"><meta_attributes id="m"><nvpair id="m1" name="promotable" value="true"/></meta_attributes>
                <primitive id="db" class="ocf" provider="heartbeat" type="pgsql"/></clone>
                """,
                "");
    }

    @Test
    void aRecoveryThatWaitsForAMigrationSaysSo() throws InterruptedException {
        failDuringAMigration("Dummy");
        assertSaid("vm3 waits for the migration of vm1");
    }

    @Test
    void aMigrationOfLibvirtIsAbortedForARecovery() throws InterruptedException {
        failDuringAMigration("VirtualDomain");
        assertSaid(
                "vm1 could not migrate from kvm1 to kvm2: it was aborted for the recovery of vm3.");
        assertSaid("08:00:13  vm3 is started on kvm2.");
    }

    private void failDuringAMigration(String agent) throws InterruptedException {
        String vm =
                "<primitive id='%s' class='ocf' provider='heartbeat' type='"
                        + agent
                        + "'><meta_attributes id='%<s-m'><nvpair id='%<s-live' name='allow-migrate' value='true'/><nvpair id='%<s-sticks' name='resource-stickiness' value='100'/></meta_attributes><operations><op id='%<s-monitor' name='monitor' interval='10s'/></operations></primitive>";
        type(
                document(vm.formatted("vm1") + vm.formatted("vm3"), ""),
                "slow vm1 600",
                "migrate vm1 kvm2 &",
                "fail vm3 &",
                "wait 30",
                "why vm3");
    }
}
