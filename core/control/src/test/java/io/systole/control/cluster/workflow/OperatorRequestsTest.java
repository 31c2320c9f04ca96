package io.systole.control.cluster.workflow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.Documents;
import io.systole.control.cluster.edit.ActiveOnHost;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.MigrationRule;
import io.systole.control.cluster.edit.TemporaryRule;
import io.systole.control.cluster.view.ClusterView;
import io.systole.control.cluster.view.HostState;
import io.systole.control.past.history.ClusterEvent;
import io.systole.control.past.history.ClusterEventFinder;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Operators' requests are changes of the document, and the document shows their progress.
class OperatorRequestsTest {
    private static final NodeName XEN1 = new NodeName("xen1");
    private static final NodeName XEN2 = new NodeName("xen2");
    private static final Instant NOW = Instant.parse("2026-01-05T09:00:00Z");

    private static ClusterView view(Element document) {
        return ClusterView.of(document, NOW, Policy.CONTINUITY);
    }

    @Test
    void aDrainPutsTheHostOnStandbyAndRemembersWhatRanThere() {
        Element drained = Drain.begin(Documents.settled(), XEN2, NOW);
        assertTrue(Drain.isOn(drained, XEN2));
        assertEquals(List.of("shop"), Drain.ran(drained, XEN2), "the group, not its member");
        assertEquals(
                List.of("xen2 is being drained."),
                new ClusterEventFinder(Documents.settled(), Instant.EPOCH)
                        .after(drained, Instant.EPOCH).stream()
                                .map(ClusterEvent::message)
                                .toList());
    }

    @Test
    void aResourceThatIsLeavingWhenTheDrainEndsIsMovedBack() {
        Element ended = Drain.end(Drain.begin(Documents.migrating(), XEN1, NOW), XEN1, NOW);
        assertEquals(List.of("web"), TemporaryRule.resources(ended));
    }

    @Test
    void afterADrainOnlyResourcesThatHaveLeftAreMovedBack() {
        Element ended = Drain.end(Drain.begin(Documents.settled(), XEN1, NOW), XEN1, NOW);
        assertEquals(List.of(), TemporaryRule.resources(ended), "web has not left");
        assertEquals(
                Optional.empty(),
                PendingChanges.due(view(PendingChanges.due(view(ended)).orElseThrow())));
    }

    @Test
    void aGroupThatHasNotLeftIsNotMovedBack() {
        Element ended = Drain.end(Drain.begin(Documents.settled(), XEN2, NOW), XEN2, NOW);
        assertEquals(List.of(), TemporaryRule.resources(ended));
    }

    @Test
    void aHostIsDrainingAsLongAsAResourceIsMigrating() {
        Element migrating = Drain.begin(Documents.migrating(), XEN1, NOW);
        assertInstanceOf(HostState.Draining.class, view(migrating).host(XEN1));
        assertTrue(ActiveOnHost.on(migrating, XEN2).contains("web"), "it may arrive any moment");
    }

    @Test
    void aResourceThatMayNotMoveBlocksADrain() {
        Element document =
                CibValues.changingSection(
                        Documents.settled(),
                        "constraints",
                        rules ->
                                rules.adding(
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
        var state = view(Drain.begin(document, XEN1, NOW)).host(XEN1);
        var blocked = assertInstanceOf(HostState.Blocked.class, state);
        assertEquals("web", blocked.names());
    }

    @Test
    void aTemporaryRuleIsRemovedWhenTheResourceHasArrived() {
        Element moved = MigrationRule.begin(Documents.settled(), "web", XEN1, NOW);
        assertTrue(MigrationRule.isUnderWay(moved, "web"));
        Element tidy = PendingChanges.due(view(moved)).orElseThrow();
        assertTrue(CibValues.hasSameConfiguration(Documents.settled(), tidy));
    }

    @Test
    void aRuleThatAnAdministratorMadeWithPacemakersToolIsLeftAlone() {
        Element ours = MigrationRule.begin(Documents.settled(), "web", XEN1, NOW);
        Element theirs =
                CibValues.changingSection(
                        ours,
                        "constraints",
                        list ->
                                list.changingChild(
                                        "rsc_location",
                                        location ->
                                                location.changingChild(
                                                        "rule",
                                                        rule -> rule.with("score", "INFINITY"))));
        assertFalse(PendingChanges.hasUnfinishedRequests(theirs));
        assertEquals(Optional.empty(), PendingChanges.due(view(theirs)));
    }

    @Test
    void aRequestIsAwaitedUntilNothingOfItIsLeft() {
        Element document = Documents.settled();
        assertFalse(PendingChanges.hasUnfinishedRequests(document));
        assertTrue(
                PendingChanges.hasUnfinishedRequests(
                        MigrationRule.begin(document, "web", XEN1, NOW)));
        assertTrue(
                PendingChanges.hasUnfinishedRequests(
                        MaintenanceRun.begin(document, List.of(XEN1))));
        Element drained = Drain.begin(document, XEN1, NOW);
        assertFalse(PendingChanges.hasUnfinishedRequests(drained), "a drained host stays so");
        assertTrue(PendingChanges.hasUnfinishedRequests(Drain.end(drained, XEN1, NOW)));
    }

    @Test
    void nothingIsDueWhileTheStateOfTheHostsIsUnknown() {
        Element run = MaintenanceRun.begin(Documents.settled(), List.of(XEN1));
        Element unknown = CibValues.withStatus(run, Element.of("status"));
        assertEquals(Optional.empty(), PendingChanges.due(view(unknown)));
    }

    @Test
    void aMaintenanceRunTakesItsHostsInTheOrderGivenAndCanBePausedAndAborted() {
        Element run = MaintenanceRun.begin(Documents.settled(), List.of(XEN2, XEN1));
        assertEquals(List.of(XEN2, XEN1), List.copyOf(MaintenanceRun.of(run).keySet()));
        assertEquals(Optional.empty(), PendingChanges.due(view(MaintenanceRun.paused(run))));
        Element begun = PendingChanges.due(view(run)).orElseThrow();
        assertEquals(Optional.of(XEN2), MaintenanceRun.current(begun));
        assertTrue(Drain.isOn(begun, XEN2));
        Element aborted = MaintenanceRun.aborted(begun);
        assertEquals(MaintenanceRun.State.SKIPPED, MaintenanceRun.of(aborted).get(XEN1));
        assertEquals(
                Optional.of(XEN2),
                MaintenanceRun.current(aborted),
                "a host that has begun is finished");
    }

    @Test
    void theBeginningOfAMigrationIsReported() {
        assertEquals(
                List.of("web migrates from xen1 to xen2."),
                new ClusterEventFinder(Documents.settled(), Instant.EPOCH)
                        .after(Documents.migrating(), Instant.EPOCH).stream()
                                .map(ClusterEvent::message)
                                .toList());
    }
}
