package io.systole.control.request.change;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.document.TreeEdit;
import io.systole.control.Documents;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.edit.PlacementPin;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.edit.TargetRole;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.cluster.workflow.PendingChanges;
import io.systole.control.request.change.ChangePlan.Verdict;
import io.systole.control.request.plan.WhatIf;
import io.systole.control.text.format.Display;
import io.systole.control.text.preview.ChangePlanText;
import io.systole.control.text.preview.PlanReport;
import io.systole.control.text.preview.PlanReport.Manner;
import io.systole.control.text.preview.RefusalText;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.simulator.Simulation;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// What operators may ask of a single resource: web runs on xen1, and the group shop on xen2.
class ResourceRequestsTest {
    private static final NodeName XEN1 = new NodeName("xen1");
    private static final NodeName XEN2 = new NodeName("xen2");
    private static final Instant NOW = Instant.parse("2026-01-05T09:00:00Z");

    private static Snapshot cluster(Element document) {
        return new Snapshot(document, NOW, named -> named.orElse(Policy.CONTINUITY));
    }

    private static Element after(Request request, Element document) {
        return request.in(document, NOW);
    }

    private static ClusterView view(Element document, Instant now) {
        return ClusterView.of(document, now, Policy.CONTINUITY);
    }

    // ---- Stop and start.

    @Test
    void whatIsStoppedStaysStoppedUntilItIsStarted() {
        Element stopped = after(new StopResource("web"), Documents.settled());
        assertTrue(TargetRole.isStopped(stopped, "web"));
        assertTrue(
                CibValues.hasSameConfiguration(
                        Documents.settled(), after(new StartResource("web"), stopped)));
    }

    @Test
    void aMemberOfAStoppedGroupCanBeStartedAlone() {
        Element stopped = after(new StopResource("shop"), Documents.settled());
        assertTrue(TargetRole.isStopped(stopped, "db"));
        Element started = after(new StartResource("db"), stopped);
        assertFalse(TargetRole.isStopped(started, "db"));
        assertTrue(TargetRole.isStopped(started, "shop"));
    }

    @Test
    void aStopIsNoSurpriseSoItsPlanGivesNoAdviceAgainstIt() {
        var plan = ChangePlan.of(cluster(Documents.settled()), new StopResource("web"));
        assertEquals(Verdict.OUTAGE, plan.verdict());
        assertEquals(
                "0 resources move live, 1 outage\n  web stops on xen1 and stays down\n    why: this is requested\n",
                new ChangePlanText(plan).render(new StopResource("web"), Display.PORTABLE));
        assertEquals(List.of(), plan.needingConsent(new StopResource("web")));
    }

    @Test
    void whatTheClusterDoesNotManageCannotBeStopped() {
        Element unmanaged = ResourceSettings.managed(Documents.settled(), "web", false);
        var request = new StopResource("web");
        Optional<String> refusal =
                request.refusal(ChangePlan.of(cluster(unmanaged), request)).map(RefusalText::of);
        assertTrue(
                refusal.orElse("").startsWith("The cluster would not stop web."),
                refusal.toString());
    }

    // ---- Restart and relocation.

    @Test
    void aRestartedResourceStartsAgainWhenItIsDownAndNothingIsLeftOfTheRequest() {
        Element stopping = after(new RestartResource("web"), Documents.settled());
        assertTrue(PendingChanges.hasUnfinishedRequests(stopping));
        assertEquals(Optional.empty(), PendingChanges.due(view(stopping, NOW)), "it still runs");
        Element down = Simulation.after(cluster(stopping).schedule()).root();
        assertTrue(
                CibValues.hasSameConfiguration(
                        Documents.settled(), PendingChanges.due(view(down, NOW)).orElseThrow()));
    }

    @Test
    void aRestartedResourceStartsAgainByItselfIfNobodyFollowsTheRequestUp() {
        Element stopping = after(new RestartResource("web"), Documents.settled());
        Element down = Simulation.after(cluster(stopping).schedule()).root();
        assertFalse(cluster(down).schedule().graph().hasWork());
        var later = NOW.plus(Duration.ofMinutes(11));
        assertTrue(new Snapshot(down, later, _ -> Policy.PACEMAKER).schedule().graph().hasWork());
    }

    @Test
    void thePlanOfARestartReportsWhereTheResourceStartsAgainAndHowLongItIsDown() {
        var plan =
                PlanReport.of(cluster(Documents.settled()), WhatIf.of(new RestartResource("web")));
        assertEquals(
                List.of(Manner.STOP, Manner.START),
                plan.steps().stream().map(PlanReport.PlannedStep::how).toList());
        assertEquals(1, plan.outages().size());
        assertEquals(Optional.of(40L), plan.outages().getFirst().seconds());
    }

    @Test
    void aRelocatedResourceStopsAndStartsOnItsTarget() {
        var request = new RelocateResource("web", XEN2);
        var plan = ChangePlan.of(cluster(Documents.settled()), request);
        assertEquals(Optional.empty(), request.refusal(plan));
        assertEquals(Optional.of(XEN2), plan.outages().getFirst().to());
        assertEquals(List.of("web"), plan.needingConsent(request));
        Element banned =
                after(new AvoidResource("web", XEN2, Optional.empty()), Documents.settled());
        assertTrue(request.refusal(ChangePlan.of(cluster(banned), request)).isPresent());
    }

    // ---- Wishes for a place.

    @Test
    void aPinnedResourceGoesToItsHostAndCanBeReleased() {
        Element pinned = after(new PinResource("web", XEN2, Optional.empty()), Documents.settled());
        assertEquals(
                List.of(new PlacementPin(PlacementPin.Kind.PIN, XEN2, Optional.empty())),
                PlacementPin.of(pinned, "web", NOW));
        assertEquals(1, cluster(pinned).schedule().impact().live().size());
        assertTrue(
                CibValues.hasSameConfiguration(
                        Documents.settled(), after(new UnpinResource("web"), pinned)));
    }

    @Test
    void aWishEndsWhenItsTimeHasCome() {
        Instant end = NOW.plus(Duration.ofHours(1));
        Element pinned = after(new PinResource("web", XEN2, Optional.of(end)), Documents.settled());
        assertEquals(Optional.of(end), PlacementPin.of(pinned, "web", NOW).getFirst().until());
        assertEquals(List.of(), PlacementPin.of(pinned, "web", end));
        assertEquals(
                Optional.empty(), view(pinned, NOW).nextTry(), "the end of a wish is no retry");
    }

    @Test
    void aNewWishReplacesTheOneItContradicts() {
        Element avoided =
                after(new AvoidResource("web", XEN2, Optional.empty()), Documents.settled());
        Element pinned = after(new PinResource("web", XEN2, Optional.empty()), avoided);
        assertEquals(1, PlacementPin.of(pinned, "web", NOW).size());
        Element both = after(new AvoidResource("web", XEN1, Optional.empty()), pinned);
        assertEquals(
                List.of(PlacementPin.Kind.PIN, PlacementPin.Kind.AVOID),
                PlacementPin.of(both, "web", NOW).stream().map(PlacementPin::kind).toList());
    }

    @Test
    void aDrainDoesNotRemoveAPin() {
        Element pinned = after(new PinResource("web", XEN1, Optional.empty()), Documents.settled());
        Element drained = Drain.begin(pinned, XEN1, NOW);
        Element moved = MigrationRule.begin(drained, "web", XEN2, NOW);
        assertEquals(PlacementPin.of(pinned, "web", NOW), PlacementPin.of(moved, "web", NOW));
        assertFalse(MigrationRule.isUnderWay(moved, "web"));
    }

    // ---- Reasons.

    @Test
    void theReasonForTheLatestRequestIsKeptWithTheResource() {
        var cluster = cluster(Documents.settled());
        Element stopped =
                ChangePlan.of(cluster, new StopResource("web"), Optional.of("new disk"), false)
                        .changed();
        assertEquals(Optional.of("new disk"), ResourceSettings.reason(stopped, "web"));
        Element started = after(new StartResource("web"), stopped);
        assertEquals(Optional.empty(), ResourceSettings.reason(started, "web"));
        assertTrue(TreeEdit.same(Documents.settled(), started));
    }
}
