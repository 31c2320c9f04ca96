package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.xml.CibReader;
import io.systole.cli.Output;
import io.systole.control.assessment.risk.Assessment;
import io.systole.control.assessment.risk.AuditReport;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.Policy;
import io.systole.simulator.audit.Audit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A deliberate choice does not ring for ever, and hides nothing else.
class AcceptTest extends SimulatedCommands {

    private void expect(String line, int exitCode, String text) {
        assertEquals(exitCode, type(line), () -> out + err);
        assertTrue(Output.shows(out + err, text), () -> out + err);
    }

    @Test
    void aPlanNamesTheDangerThatItAddsButNotThoseThatAreThere() {
        expect("avoid domU2 xen1", 0, "New danger: if xen2 were lost, domU2 would stay down.");
        type("pin domU1 xen1 --plan");
        assertFalse(out.contains("New danger"), out);
    }

    @Test
    void anAcceptedDangerIsListedButLeavesTheClusterProtected() {
        type("avoid domU2 xen1");
        expect("doctor", 11, "If intended: systole accept stays-down domU2 --reason TEXT");
        expect("wait", 0, "At risk: if xen2 were lost");
        expect("accept stays-down --reason GPU --plan", 10, "Would be accepted: stays-down domU2");
        expect("accept", 0, "No risk is accepted.");
        expect(
                "accept stays-down domU2 --reason <GPU>&%s",
                0, "Accepted: stays-down domU2 (<GPU>&%s)");
        type("wait");
        expect(
                "status",
                0,
                "Protected: all VMs run, and the cluster can lose any one host, apart from what is accepted (stays-down).");
        expect("doctor", 10, "Accepted: If xen2 is lost, domU2 will stay down.");
        assertReported("Accepted because: <GPU>&%s");
        assertFalse(audit().isPassed());
        type("accept avoidable-outage --reason GPU");
        type("accept restart-after-loss --reason ordering");
        expect("doctor", 0, "No problems found");
        assertFalse(out.contains("accepted-risk"), out);
        assertTrue(audit().isPassed(), () -> audit().toString());
        assertEquals(List.of(XEN1), audit().protection().mayLose());
        type("accept stays-down --remove");
        expect("status", 0, "At risk: if xen2 were lost");
        assertNothingStopped();
    }

    private AuditReport audit() {
        return Assessment.audit(
                Snapshot.ofSaved(
                        CibReader.fromTree(cluster.document()), cluster.now(), Policy.CONTINUITY),
                true,
                Audit.Workers.ONE_BY_ONE);
    }

    @Test
    void theSameRiskOfAnotherVmCounts() {
        type("avoid domU2 xen1");
        expect("accept stays-down --reason GPU", 0, "domU2");
        type("avoid domU1 xen2");
        expect("status", 0, "At risk: if xen1 were lost, domU1 and domU2 would stay down.");
    }

    @Test
    void acceptedLackOfFencingHidesNoOtherDanger() {
        cluster = started(it -> CibValues.withOption(it, "stonith-enabled", "false"));
        type("accept fencing-disabled --reason lab");
        expect("status", 0, "Protected: ");
        type("avoid domU2 xen1");
        expect("status", 0, "domU2 would stay down");
    }

    @Test
    void aFaultCannotBeAcceptedByHandEither() {
        cluster =
                started(it ->
                        CibValues.withOption(
                                CibValues.withOption(it, "maintenance-mode", "true"),
                                "accepted-risk-maintenance-mode",
                                "mine"));
        expect("status", 0, "Unprotected: ");
    }

    @ParameterizedTest
    @CsvSource({
        "stays-down, 64, --reason",
        "stays-down --reason x --remove, 64, --remove",
        "--reason x, 64, Name the risk",
        "stays-dwn --reason x, 64, stays-down",
        "no-quorum --reason x, 64, no choice",
        "fence-race --reason x, 12, does not have",
        "stays-down domU2 domU1 --reason x, 12, does not have",
        "stays-down --remove, 12, not accepted"
    })
    void badInputChangesNothing(String arguments, int exitCode, String message) {
        type("avoid domU2 xen1");
        expect("accept " + arguments, exitCode, message);
        expect("accept", 0, "No risk is accepted.");
    }

    @Test
    void anAcceptedDangerDoesNotReturnDuringADrain() {
        type("avoid domU2 xen1");
        type("avoid domU1 xen1");
        expect("accept stays-down --reason GPU", 0, "domU2");
        assertEquals(0, type("drain xen1 --yes"), () -> out + err);
        type("doctor");
        assertFalse(Output.shows(out, "will stay down"), out);
        expect(
                "status",
                0,
                "In maintenance: xen1 is drained; until it is back, the cluster can lose no other host");
    }
}
