package io.systole.control;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.assessment.risk.Assessment;
import io.systole.control.assessment.risk.ClusterStatus;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.LocationRule;
import io.systole.control.cluster.quorum.QuorumLoss;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.Snapshot;
import io.systole.control.past.history.ClusterEvent;
import io.systole.control.past.history.ClusterEventFinder;
import io.systole.model.Policy;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// What the operator is shown rests on the scheduler's reading of the CIB.
class SameReadingTest {

    private static final Instant NOW = Instant.parse("2026-01-05T09:00:00Z");

    private static Snapshot snapshot(Element document) {
        return new Snapshot(document, NOW, _ -> Policy.CONTINUITY);
    }

    private static ClusterStatus status(Snapshot snapshot) {
        return ClusterStatus.of(snapshot, ClusterView.of(snapshot), Map.of());
    }

    /// The option is set by a rule that has expired.
    private static Snapshot withExpired(String name, String value) {
        Element set =
                Element.of("cluster_property_set", "id", "old")
                        .adding(
                                Element.of("rule", "id", "rule", "score", "INFINITY")
                                        .adding(LocationRule.until("end", NOW.minusSeconds(60))))
                        .adding(Element.pair("pair", name, value));
        return snapshot(
                CibValues.changingSection(Documents.settled(), "crm_config", it -> it.adding(set)));
    }

    @Test
    void aDocumentThatDoesNotMentionTheQuorumHasNone() {
        Element document =
                Element.of("cib", "validate-with", "pacemaker-3.9")
                        .withChildren(Documents.settled().children());

        var status = status(snapshot(document));

        assertFalse(status.quorum());
        assertTrue(
                status.protection().sentence().contains("no quorum"),
                status.protection().sentence());
    }

    @Test
    void noFencingIsAwaitedIfItIsDisabledUnderItsNewName() {
        Element before =
                CibValues.withOption(
                        CibValues.changingSection(
                                Documents.settled(),
                                "crm_config",
                                it -> it.withChildren(List.of())),
                        "fencing-enabled",
                        "false");
        Element after =
                before.changingChild(
                        "status",
                        status ->
                                status.changingChild(
                                        "node_state",
                                        state ->
                                                state.with("in_ccm", "false")
                                                        .with("crmd", "offline")));

        var awaited =
                new ClusterEventFinder(before, NOW)
                        .after(after, NOW).stream()
                                .flatMap(it ->
                                        it instanceof ClusterEvent.WentDown down
                                                ? Optional.of(down.awaitsFencing()).stream()
                                                : Optional.<Boolean>empty().stream())
                                .distinct()
                                .toList();

        assertEquals(List.of(false), awaited);
    }

    @Test
    void anExpiredQuorumPolicyDoesNotCount() {
        assertEquals(
                QuorumLoss.named("stop"), withExpired("no-quorum-policy", "ignore").quorumLoss());
    }

    @Test
    void anExpiredPlacementStrategyDoesNotCount() {
        assertFalse(withExpired("placement-strategy", "balanced").observe().countsCapacity());
    }

    @Test
    void doctorDoesNotWarnOfAnExpiredMaintenanceMode() {
        var snapshot = withExpired("maintenance-mode", "true");

        var findings = Assessment.of(ClusterView.of(snapshot)).findings();

        assertTrue(
                findings.stream().noneMatch(it -> it.what().contains("maintenance mode")),
                findings.toString());
    }
}
