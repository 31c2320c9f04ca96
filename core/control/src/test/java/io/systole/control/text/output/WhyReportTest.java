package io.systole.control.text.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.Documents;
import io.systole.control.assessment.why.PlacementExplainer;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.edit.PlacementPin;
import io.systole.control.cluster.edit.ResourceSettings;
import io.systole.control.cluster.report.DaemonReports;
import io.systole.control.cluster.report.FenceAction;
import io.systole.control.cluster.report.HostPrechecks;
import io.systole.control.cluster.report.PastFencing;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.request.change.ChangePlan;
import io.systole.control.request.change.MigrateResource;
import io.systole.control.text.format.WhyText;
import io.systole.control.text.output.WhyReport.ComparedHost;
import io.systole.control.text.preview.RefusalText;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.simulator.Simulation;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Reasons are told in the operator's words.
class WhyReportTest {
    private static final NodeName XEN1 = new NodeName("xen1");
    private static final NodeName XEN2 = new NodeName("xen2");
    private static final Instant NOW = Instant.parse("2026-01-05T09:00:00Z");

    private static Snapshot cluster(Element document) {
        return new Snapshot(document, NOW, _ -> Policy.CONTINUITY);
    }

    private static WhyReport why(Element document) {
        return WhyReport.of(cluster(document), "web").getFirst();
    }

    private static Element with(Element constraint) {
        return CibValues.changingSection(
                Documents.settled(), "constraints", rules -> rules.adding(constraint));
    }

    private static Element location(String host, String score) {
        return Element.of(
                "rsc_location", "id", "its-home", "rsc", "web", "node", host, "score", score);
    }

    @Test
    void aResourceThatStaysHasAReason() {
        assertEquals(
                List.of("it already runs there, and no other host is preferred"),
                why(Documents.settled()).because());
        assertEquals(
                List.of("xen1 is preferred: location 'its-home'"),
                why(with(location("xen1", "100"))).because());
        assertEquals(
                List.of("no other host can run it"),
                why(with(location("xen2", "-INFINITY"))).because());
    }

    @Test
    void aHostThatIsOnlyLessPreferredIsPossible() {
        assertEquals(
                List.of(true, true),
                why(Documents.settled()).hosts().stream().map(ComparedHost::possible).toList());
        assertEquals(
                List.of(true, false),
                why(with(location("xen2", "-INFINITY"))).hosts().stream()
                        .map(ComparedHost::possible)
                        .toList());
    }

    @Test
    void whatGoesBackAfterADrainRanThereBefore() {
        Element drained = Drain.begin(Documents.settled(), XEN1, NOW);
        Element left = Simulation.after(cluster(drained).schedule()).root();
        assertEquals(
                List.of("web ran on xen1 before the drain"),
                why(Drain.end(left, XEN1, NOW)).because());
        assertEquals(
                List.of("web was asked to move to xen2"),
                why(MigrationRule.begin(Documents.settled(), "web", XEN2, NOW)).because());
    }

    @Test
    void aWishIsNamedWithTheWayToEndIt() {
        var pin = new PlacementPin(PlacementPin.Kind.PIN, XEN1, Optional.of(NOW.plusSeconds(3600)));
        Element pinned =
                ResourceSettings.withReason(
                        pin.in(Documents.settled(), "web"), "web", "usb dongle");
        String reported = "web is pinned to xen1 until 2026-01-05T10:00:00Z (usb dongle)";
        assertEquals(List.of(reported), why(pinned).because());
        var whyNot = WhyReport.whyNot(cluster(pinned), "web", XEN2).getFirst();
        assertEquals(List.of(reported), whyNot.because());
        assertHas("`systole unpin web", whyNot.advice().getFirst());
        var migration = new MigrateResource("web", XEN2);
        String refusal =
                migration
                        .refusal(ChangePlan.of(cluster(pinned), migration))
                        .map(RefusalText::of)
                        .orElseThrow();
        assertHas(reported, refusal);
        assertHas("systole unpin web", refusal);
    }

    private static void assertHas(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    @Test
    void aMigrationIsAdvisedRatherThanALastingConstraint() {
        assertEquals(List.of(), why(Documents.settled()).advice());
        String text =
                WhyText.render(
                        PlacementExplainer.whyNot(cluster(Documents.settled()), "web", XEN2));
        assertHas("To run it on xen2: migrate web to xen2", text);
        assertHas("systole migrate web xen2", text);
    }

    @Test
    void aFailedFencingIsReportedFirst() {
        Element fenced =
                CibValues.changingSection(
                        CibValues.withOption(Documents.settled(), "stonith-enabled", "true"),
                        "resources",
                        it ->
                                it.adding(
                                        Element.of(
                                                "primitive",
                                                "id",
                                                "ipmi",
                                                "class",
                                                "stonith",
                                                "type",
                                                "fence_ipmilan")));
        var failed = new PastFencing(XEN1, FenceAction.REBOOT, Optional.of(XEN2), NOW, false);
        Snapshot whole =
                new Snapshot(
                        fenced,
                        NOW,
                        _ -> Policy.CONTINUITY,
                        new DaemonReports(Optional.empty(), List.of(failed), HostPrechecks.NONE));
        Snapshot lost = whole.at(whole.forecast().withLost(List.of(XEN1)).first());
        var why = WhyReport.of(lost, "web").getFirst();
        assertTrue(
                why.answer().startsWith("The fencing of xen1 has failed, and web waits for it."),
                why.answer());
        assertHas("`systole fence confirm xen1`", why.advice().getFirst());
    }

    @Test
    void theDrainOfItsOwnHostIsTheFirstCauseOfAStop() {
        Element drained = Drain.begin(Drain.begin(Documents.settled(), XEN2, NOW), XEN1, NOW);
        assertEquals(
                List.of(
                        "xen1 is drained",
                        "xen2 is drained",
                        "all hosts are on standby; to stop the whole cluster, use `systole shutdown` instead"),
                WhyReport.of(new Snapshot(drained, NOW, _ -> Policy.PACEMAKER), "web")
                        .getFirst()
                        .because());
    }
}
