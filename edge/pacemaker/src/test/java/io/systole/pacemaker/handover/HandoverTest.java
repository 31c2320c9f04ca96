package io.systole.pacemaker.handover;

import static io.systole.pacemaker.handover.Approval.GIVEN;
import static io.systole.pacemaker.handover.Approval.IF_HARMLESS;
import static io.systole.pacemaker.handover.Approval.PLAN_ONLY;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.model.Policy;
import io.systole.pacemaker.handover.HandoverResult.Done;
import io.systole.pacemaker.handover.HandoverResult.Planned;
import io.systole.pacemaker.handover.HandoverResult.Refused;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.SchedulerSwitch;
import io.systole.pacemaker.tools.ToolException;
import io.systole.pacemaker.tools.ToolException.Reason;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HandoverTest {
    private final FakeCluster cluster = new FakeCluster();
    private final List<String> reported = new ArrayList<>();
    private final Handover handover =
            new Handover(
                    new PacemakerTools(cluster),
                    new SchedulerSwitch(cluster, Path.of("/usr/lib/systole")),
                    new HandoverForecaster(
                            new PacemakerTools(cluster),
                            _ -> cluster.stockGraph(),
                            InstantSource.system()),
                    Duration.ZERO,
                    reported::add);

    @Test
    void eachHostReportsItsOwnScheduler() throws ToolException {
        cluster.versions.put("xen1", "7");
        var status = handover.status();
        assertEquals(List.of("xen2"), status.stockHosts());
        assertEquals(Policy.PACEMAKER, status.policy());
        assertEquals("xen2", status.dc().orElseThrow().host());
    }

    @Test
    void aHostThatIsNotDcIsExchangedAtOnce() throws ToolException {
        assertInstanceOf(Done.class, handover.useSystole(IF_HARMLESS));
        assertEquals(List.of("systole"), cluster.changes);
    }

    @Test
    void theDcComesLast() throws ToolException {
        cluster.dc = "xen1";
        assertEquals(List.of("xen2", "xen1"), handover.status().stockHosts());
        var refused = assertInstanceOf(Refused.class, handover.useSystole(IF_HARMLESS));
        assertTrue(refused.reason().contains("xen2"), refused.reason());
        assertEquals(List.of(), cluster.changes);

        cluster.versions.put("xen2", "7");
        assertInstanceOf(Done.class, handover.useSystole(IF_HARMLESS));
        assertEquals(List.of("systole"), cluster.changes);
    }

    @Test
    void pacemakersOwnSchedulerComesBackIfSystoleDoesNotStart() {
        cluster.startsSystole = false;
        var failure = assertThrows(ToolException.class, () -> handover.useSystole(IF_HARMLESS));
        assertEquals(Reason.FAILED, failure.reason());
        assertEquals(List.of("systole", "stock"), cluster.changes);
    }

    @Test
    void aStoppedClusterGetsItsSchedulerForTheNextStart() throws ToolException {
        cluster.isRunning = false;
        assertInstanceOf(Done.class, handover.useSystole(IF_HARMLESS));
        assertEquals("systole", cluster.program);
        assertInstanceOf(Done.class, handover.useStock(IF_HARMLESS));
        assertEquals("stock", cluster.program);
    }

    @Test
    void continuityIsRefusedWhileAHostHasPacemakersOwnScheduler() throws ToolException {
        cluster.versions.put("xen1", "7");
        var refused = assertInstanceOf(Refused.class, handover.usePolicy(Policy.CONTINUITY, GIVEN));
        assertTrue(refused.reason().contains("xen2"), refused.reason());
        assertEquals("", cluster.policy);
    }

    @Test
    void continuityWithAHostOfflineNeedsAWord() throws ToolException {
        cluster.versions.put("xen1", "7");
        cluster.offline.add("xen2");
        assertInstanceOf(Refused.class, handover.usePolicy(Policy.CONTINUITY, IF_HARMLESS));
        assertInstanceOf(Done.class, handover.usePolicy(Policy.CONTINUITY, GIVEN));
        assertEquals("continuity", cluster.policy);
    }

    @Test
    void thePolicyIsNotSetBackSilently() throws ToolException {
        decideByContinuity();
        assertInstanceOf(Refused.class, handover.useStock(IF_HARMLESS));
        assertEquals(List.of(), cluster.changes);

        assertInstanceOf(Done.class, handover.useStock(GIVEN));
        assertEquals(List.of("policy pacemaker", "stock"), cluster.changes);
    }

    @Test
    void oldFailuresAreForgottenOnTheWayOut() throws ToolException {
        decideByContinuity();
        cluster.curable.add("vm1");
        assertInstanceOf(Done.class, handover.useStock(GIVEN));
        assertEquals(
                List.of("crm_resource --refresh --resource vm1", "policy pacemaker", "stock"),
                cluster.changes);
    }

    @Test
    void whatWouldBeInterruptedKeepsThePolicyAndTheScheduler() throws ToolException {
        decideByContinuity();
        cluster.isDrained = true;
        cluster.incurable.add("vm1");
        var refused = assertInstanceOf(Refused.class, handover.useStock(GIVEN));
        assertTrue(refused.reason().contains("vm1 would be stopped on xen1"), refused.reason());
        assertEquals("continuity", cluster.policy);
        assertEquals("systole", cluster.program);

        assertInstanceOf(Refused.class, handover.usePolicy(Policy.PACEMAKER, IF_HARMLESS));
        assertInstanceOf(Done.class, handover.usePolicy(Policy.PACEMAKER, GIVEN));
    }

    @Test
    void whatOnlySystoleWouldStopIsNamedWithItsReasonAndNeedsConsent() throws ToolException {
        cluster.targetRole = "Stopped";
        String reason = assertInstanceOf(Refused.class, handover.useSystole(IF_HARMLESS)).reason();
        assertTrue(
                reason.contains("vm1 would be stopped on xen1, instead of left as it is."), reason);
        assertTrue(reason.contains("target-role"), reason);
        assertEquals(new Planned(reason, true), handover.useSystole(PLAN_ONLY));
        assertEquals(List.of(), cluster.changes);

        assertInstanceOf(Done.class, handover.useSystole(GIVEN));
        assertEquals(reason, reported.getFirst());
    }

    @Test
    void whatBothWouldDoNeedsNoConsent() throws ToolException {
        cluster.targetRole = "Stopped";
        cluster.incurable.add("vm1");
        assertInstanceOf(Done.class, handover.useSystole(IF_HARMLESS));
    }

    @Test
    void maintenanceModeHidesNoDifference() throws ToolException {
        cluster.targetRole = "Stopped";
        cluster.isInMaintenance = true;
        assertInstanceOf(Refused.class, handover.useSystole(IF_HARMLESS));
    }

    @Test
    void aPlanChangesNothing() throws ToolException {
        decideByContinuity();
        cluster.exchangeNote = "xen1";
        for (HandoverResult outcome :
                List.of(
                        handover.useSystole(PLAN_ONLY),
                        handover.useStock(PLAN_ONLY),
                        handover.restart(PLAN_ONLY),
                        handover.usePolicy(Policy.PACEMAKER, PLAN_ONLY)))
            assertInstanceOf(Planned.class, outcome);
        cluster.isRunning = false;
        assertInstanceOf(Planned.class, handover.useSystole(PLAN_ONLY));
        assertInstanceOf(Planned.class, handover.useStock(PLAN_ONLY));
        assertEquals(List.of(), cluster.changes);
    }

    @Test
    void aSchedulerWithoutAPlanNeedsConsent() throws ToolException {
        cluster.program = "systole";
        cluster.stockHasPlan = false;
        assertInstanceOf(Refused.class, handover.useStock(IF_HARMLESS));
        assertInstanceOf(Done.class, handover.useStock(GIVEN));
    }

    @Test
    void aNewVersionThatWouldStopSomethingIsNotStartedUnasked() throws ToolException {
        decideByContinuity();
        cluster.targetRole = "Stopped";
        assertInstanceOf(Refused.class, handover.restart(IF_HARMLESS));
        assertEquals(List.of(), cluster.changes);
        assertInstanceOf(Done.class, handover.restart(GIVEN));
        assertEquals(List.of("restart"), cluster.changes);
    }

    @Test
    void aRestartOnTheDcAlsoAsksTheSchedulerOfTheNextDc() throws ToolException {
        decideByContinuity();
        cluster.versions.remove("xen2");
        cluster.incurable.add("vm1");
        assertInstanceOf(Done.class, handover.restart(IF_HARMLESS));
        cluster.dc = "xen1";
        assertInstanceOf(Refused.class, handover.restart(IF_HARMLESS));
    }

    @Test
    void anInterruptedExchangeIsFinishedAlsoWhereSystoleDecidesAlready() throws ToolException {
        decideByContinuity();
        cluster.exchangeNote = "xen1";
        assertInstanceOf(Done.class, handover.useSystole(IF_HARMLESS));
        assertEquals(List.of("finish"), cluster.changes);
    }

    @Test
    void anExchangeThatWaitsForPacemakersNextStartIsNotUndone() throws ToolException {
        cluster.isFailFast = true;
        String text = assertInstanceOf(Done.class, handover.useSystole(IF_HARMLESS)).text();
        assertTrue(text.contains("next start") && text.contains("PCMK_fail_fast"), text);
        assertEquals(List.of("systole"), cluster.changes);
    }

    @Test
    void afterTheLastHostThePolicyIsNext() throws ToolException {
        cluster.meanwhile =
                () -> {
                    decideByContinuity();
                    cluster.policy = "pacemaker";
                };
        assertEquals(
                new Done(
                        "Systole decides on xen1, by the policy pacemaker. Next: `systole scheduler policy continuity`."),
                handover.useSystole(IF_HARMLESS));
    }

    @Test
    void theLastLineReportsTheClusterAsItIsAfterTheExchange() throws ToolException {
        cluster.meanwhile = this::decideByContinuity;
        assertEquals(
                new Done("Systole decides on xen1, by the policy continuity."),
                handover.useSystole(IF_HARMLESS));
        cluster.meanwhile = cluster.versions::clear;
        assertEquals(
                new Done("Pacemaker's own scheduler decides on xen1."), handover.useStock(GIVEN));
    }

    @Test
    void aPacemakerThatDoesNotAnswerIsNotTakenForStopped() {
        cluster.answers = false;
        assertThrows(ToolException.class, () -> handover.useSystole(IF_HARMLESS));
        cluster.program = "systole";
        assertThrows(ToolException.class, () -> handover.useStock(PLAN_ONLY));
        assertEquals(List.of(), cluster.changes);
    }

    @Test
    void aPlanThatIsNotKnownIsNotCalledTheSame() throws ToolException {
        cluster.stockHasPlan = false;
        String text = assertInstanceOf(Planned.class, handover.useSystole(PLAN_ONLY)).text();
        assertTrue(text.contains("the plan of Pacemaker's own scheduler is not known"), text);
    }

    private void decideByContinuity() {
        cluster.program = "systole";
        cluster.versions.putAll(Map.of("xen1", "7", "xen2", "7"));
        cluster.policy = "continuity";
    }
}
