package io.systole.control.text.preview;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.Documents;
import io.systole.control.assessment.status.HostStatus;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.request.change.ChangePlan.Verdict;
import io.systole.control.request.change.DrainHosts;
import io.systole.control.request.change.MigrateResource;
import io.systole.control.request.change.Request;
import io.systole.control.request.change.UndrainHosts;
import io.systole.control.request.plan.WhatIf;
import io.systole.control.text.preview.PlanReport.PlannedStep;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The plan shows all transitions that follow from a what-if.
class PlanReportTest {
    private static final NodeName XEN1 = new NodeName("xen1");
    private static final NodeName XEN2 = new NodeName("xen2");
    private static final Instant NOW = Instant.parse("2026-01-05T09:00:00Z");

    private static PlanReport plan(Element document, Policy policy, WhatIf what) {
        return PlanReport.of(new Snapshot(document, NOW, _ -> policy), what);
    }

    private static PlanReport plan(Element document, Request request) {
        return plan(document, Policy.CONTINUITY, WhatIf.of(request));
    }

    private static PlanReport drainWithFailure(Policy policy) {
        var drain = new DrainHosts(List.of(XEN1), Optional.empty());
        return plan(
                Documents.settled(), policy, new WhatIf(List.of(drain), List.of(), List.of("web")));
    }

    @Test
    void whatHasNotLeftStaysWhenADrainEnds() {
        Element drained = Drain.begin(Documents.settled(), XEN1, NOW);
        var plan = plan(drained, new UndrainHosts(List.of(XEN1), false));
        assertEquals(List.of("web"), plan.cancelled());
        assertEquals(List.of(), plan.steps());
        assertEquals(Verdict.LIVE, plan.verdict(), "the host takes part again");
    }

    @Test
    void whatIsLeavingWhenADrainEndsArrivesAndComesBack() {
        Element drained = Drain.begin(Documents.migrating(), XEN1, NOW);
        var plan = plan(drained, new UndrainHosts(List.of(XEN1), false));
        assertEquals(List.of(), plan.cancelled());
        assertEquals(
                List.of(Optional.of(XEN2), Optional.of(XEN1)),
                plan.steps().stream().map(PlannedStep::to).toList());
    }

    @Test
    void aVmWhoseMigrationFailsRunsOnAndMigratesLater() {
        var plan = drainWithFailure(Policy.CONTINUITY);
        assertEquals(List.of(true, false), plan.steps().stream().map(PlannedStep::fails).toList());
        assertTrue(plan.steps().getLast().starts() > 0);
        assertEquals(List.of(), plan.outages());
        assertEquals(HostStatus.State.EMPTY, plan.after().hosts().getFirst().state());
        assertEquals("1 resource moves live, 0 outages", plan.summary());
    }

    @Test
    void underPacemakersPolicyAFailedMigrationIsAnOutage() {
        var plan = drainWithFailure(Policy.PACEMAKER);
        assertTrue(plan.steps().getFirst().fails());
        assertEquals("web", plan.outages().getFirst().vm());
    }

    @Test
    void aMigrationThatWouldBeUndoneAtOnceIsNotPlanned() {
        Element atHome =
                CibValues.changingSection(
                        Documents.settled(),
                        "constraints",
                        rules ->
                                rules.adding(
                                        Element.of(
                                                "rsc_location",
                                                "id",
                                                "home",
                                                "rsc",
                                                "web",
                                                "node",
                                                "xen1",
                                                "score",
                                                "100")));
        var plan = plan(atHome, new MigrateResource("web", XEN2));
        assertEquals(Verdict.BLOCKED, plan.verdict());
        assertEquals(List.of(), plan.steps());
        String reason = plan.blockers().getFirst().reason();
        assertEquals(
                "It would move back immediately: web prefers xen1 to xen2: xen1 has location 'home' +100; xen2 has stickiness +10. To keep it there: pin web to xen2: `systole pin web xen2`",
                reason);
    }
}
