package io.systole.control.cluster.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.Documents;
import io.systole.control.assessment.risk.Assessment;
import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.cluster.view.Snapshot;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchedulerNoticeTest {
    private static Element notedOnFirstHost(String kind, String dc) {
        var pair =
                Element.of(
                        "nvpair",
                        "id",
                        "n",
                        "name",
                        "systole-notice-" + kind,
                        "value",
                        "the cause");
        var attributes =
                Element.of("transient_attributes", "id", "1")
                        .adding(Element.of("instance_attributes", "id", "i").adding(pair));
        return Documents.settled()
                .with("dc-uuid", dc)
                .changingChild(
                        "status",
                        status ->
                                status.changingChild(
                                        "node_state", state -> state.adding(attributes)));
    }

    @ParameterizedTest
    @CsvSource({
        "incomplete, could do harm: the cause, CONTINUITY",
        "unreadable, read the configuration: the cause, PACEMAKER"
    })
    void statusAndDoctorReportIt(String kind, String words, String policy) {
        Policy inForce = policy.equals("CONTINUITY") ? Policy.CONTINUITY : Policy.PACEMAKER;
        var snapshot =
                new Snapshot(notedOnFirstHost(kind, "1"), Instant.EPOCH, _ -> Policy.CONTINUITY);
        var status = ClusterStatus.of(snapshot, ClusterView.of(snapshot), Map.of());
        assertTrue(status.protection().sentence().contains(words), status.protection().sentence());
        assertEquals(inForce, status.policy());
        var findings = Assessment.of(ClusterView.of(snapshot)).findings();
        assertTrue(
                findings.stream().anyMatch(it -> it.what().contains(words)), findings.toString());
    }

    @Test
    void whatAFormerDcHasLeftIsNotReported() {
        assertEquals(List.of(), SchedulerNotice.in(notedOnFirstHost("unreadable", "2")));
    }

    @Test
    void whilePacemakersSchedulerDecidesNothingIsReportedAsHeld() {
        var xen1 = new NodeName("xen1");
        Element fixed =
                CibValues.changingSection(
                        notedOnFirstHost("failing", "1"),
                        "constraints",
                        list ->
                                list.adding(
                                        Element.of(
                                                "rsc_location",
                                                "id",
                                                "not-2",
                                                "rsc",
                                                "web",
                                                "node",
                                                "xen2",
                                                "score",
                                                "-INFINITY")));

        var now = Instant.parse("2026-01-05T09:00:00Z");
        var view = ClusterView.of(Drain.begin(fixed, xen1, now), now, Policy.CONTINUITY);

        assertEquals(new HostState.Draining(List.of("web")), view.host(xen1), "it will be stopped");
    }
}
