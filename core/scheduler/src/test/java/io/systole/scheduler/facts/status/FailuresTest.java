package io.systole.scheduler.facts.status;

import static io.systole.clusters.PastOperation.op;
import static io.systole.clusters.SmallCluster.dummy;
import static io.systole.clusters.SmallCluster.meta;
import static io.systole.clusters.SmallCluster.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.clusters.PastOperation;
import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.model.Role;
import io.systole.model.Task;
import io.systole.scheduler.Stages;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.situation.RecoveryNeed;
import io.systole.scheduler.facts.situation.ResourceActivity;
import io.systole.scheduler.facts.situation.ScoreChange;
import io.systole.scheduler.facts.situation.Situation;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// What a failure leads to, and when it expires.
class FailuresTest {
    private static final long NOW = SmallCluster.NOW.getEpochSecond();

    private final SmallCluster cluster = new SmallCluster("xen1", "xen2");
    private String meta = "";
    private String operations = "<op id='m' name='monitor' interval='10s'/>";

    private Situation after(PastOperation... entries) {
        return Stages.situation(
                cluster.resource(
                                primitive(
                                        "web",
                                        meta + "<operations>" + operations + "</operations>"))
                        .history("xen1", "web", entries),
                Policy.PACEMAKER);
    }

    private static Primitive web(Situation situation) {
        return (Primitive) situation.inventory().resource("web").orElseThrow();
    }

    private static ResourceActivity of(Situation situation) {
        return situation.of(web(situation));
    }

    private static PastOperation started() {
        return op("start").call(2).at(NOW - 500);
    }

    private static PastOperation failedMonitor(long secondsAgo) {
        return op("monitor").every(10_000).call(3).rc(1, 0).lastFailure().at(NOW - secondsAgo);
    }

    private void failedOnce(long secondsAgo) {
        cluster.transientAttribute("xen1", "fail-count-web#monitor_10000", "1")
                .transientAttribute(
                        "xen1", "last-failure-web#monitor_10000", Long.toString(NOW - secondsAgo));
    }

    private static List<String> clearings(Situation situation) {
        return situation.recoveryNeeds().stream()
                .filter(RecoveryNeed.FailuresExpired.class::isInstance)
                .map(finding -> ((RecoveryNeed.FailuresExpired) finding).reason())
                .distinct()
                .toList();
    }

    @Test
    void aFailedMonitorMakesTheResourceFailWhereItRuns() {
        var situation = after(started(), failedMonitor(5));
        assertTrue(of(situation).failed() && of(situation).stopToRecover());
        assertEquals(Role.STARTED, of(situation).role());
        assertTrue(
                situation.recoveryNeeds().stream()
                        .anyMatch(RecoveryNeed.StopWanted.class::isInstance));
    }

    @Test
    void aLaterStartCancelsAFailure() {
        var situation = after(started().call(9), failedMonitor(5));
        assertFalse(of(situation).failed());
    }

    @Test
    void anExpiredFailureIsIgnoredAndItsCountIsCleared() {
        meta = meta("web", "failure-timeout", "60s");
        failedOnce(100);
        var situation = after(started(), failedMonitor(100));
        assertFalse(of(situation).failed());
        assertEquals(List.of("it expired"), clearings(situation));
        assertEquals(1, situation.histories().getFirst().rescheduled().size());
    }

    @Test
    void aRecentFailureCountsUntilItExpires() {
        meta = meta("web", "failure-timeout", "60s");
        failedOnce(20);
        var situation = after(started(), failedMonitor(20));
        assertTrue(of(situation).failed());
        assertEquals(Optional.of(Instant.ofEpochSecond(NOW + 41)), situation.recheckBy());
        assertEquals(
                1,
                situation.ownFailCount(web(situation), situation.inventory().nodes().getFirst()));
    }

    @Test
    void aFailureThatBlocksNeverExpires() {
        meta = meta("web", "failure-timeout", "60s");
        operations = "<op id='m' name='monitor' interval='10s' on-fail='block'/>";
        failedOnce(100);
        var situation = after(failedMonitor(100));
        assertTrue(of(situation).blocked());
        assertFalse(of(situation).managed());
        assertEquals(List.of(), clearings(situation));
        assertEquals(
                1,
                situation.ownFailCount(web(situation), situation.inventory().nodes().getFirst()));
    }

    @Test
    void changedParametersClearAFailure() {
        var situation = after(started(), failedMonitor(5).with("op-digest", "ffff"));
        assertEquals(List.of("resource parameters have changed"), clearings(situation));
    }

    @Test
    void anIgnoredFailureLeavesTheResourceRunning() {
        operations = "<op id='m' name='monitor' interval='10s' on-fail='ignore'/>";
        var activity = of(after(started(), failedMonitor(5)));
        assertTrue(activity.failureIgnored());
        assertFalse(activity.failed());
        assertEquals(Role.STARTED, activity.role());
    }

    @Test
    void onFailStopKeepsTheResourceStoppedOnAllNodes() {
        operations = "<op id='m' name='monitor' interval='10s' on-fail='stop'/>";
        var situation = after(started(), failedMonitor(5));
        assertEquals(Role.STOPPED, of(situation).requestedRole());
        assertTrue(
                situation.scoreChanges().stream()
                        .anyMatch(ScoreChange.BanFromAll.class::isInstance));
    }

    @Test
    void aFailedStopWithoutFencingBlocksTheResource() {
        var activity = of(after(started(), op("stop").call(5).rc(1, 0)));
        assertTrue(activity.blocked());
        assertEquals(Role.STARTED, activity.role());
    }

    @Test
    void aProbeWithoutAnInstalledAgentMeansStoppedAndBansTheNode() {
        var situation = after(op("monitor").call(1).rc(5, 7));
        assertEquals(Role.STOPPED, of(situation).role());
        assertFalse(of(situation).failed());
        assertTrue(situation.failedOperations().getFirst().masked());
        assertEquals(1, situation.scoreChanges().size());
    }

    @Test
    void aDegradedMonitorIsASuccessButIsListed() {
        var situation = after(started(), op("monitor").every(10_000).call(3).rc(190, 0));
        assertFalse(of(situation).failed());
        assertEquals(1, situation.failedOperations().size());
    }

    @Test
    void aPendingStartCountsAsStarted() {
        var activity = of(after(op("start").pending()));
        assertTrue(activity.startPending());
        assertEquals(Task.START, activity.pending().orElseThrow().task());
        assertEquals(Role.STARTED, activity.role());
    }

    @Test
    void nodesOfAMultiplyActiveResourceAreInTheOrderOfReading() {
        var situation =
                Stages.situation(
                        new SmallCluster("xen2", "xen1")
                                .resource(dummy("web"))
                                .running("web", "xen2")
                                .running("web", "xen1"),
                        Policy.PACEMAKER);
        assertEquals("[xen2, xen1]", of(situation).active().toString());
    }

    /// The executor restarts, for example because Pacemaker took it for hung.
    @Test
    void aMonitorWithoutAnAnswerIsAFailureOnlyForPacemaker() {
        PastOperation unanswered =
                op("monitor").every(10_000).call(3).rc(1, 0).with("op-status", "8").at(NOW - 5);
        assertTrue(of(after(started(), unanswered)).failed());
        var continuity = Stages.situation(cluster, Policy.CONTINUITY);
        assertFalse(of(continuity).failed());
        assertEquals(Role.STARTED, of(continuity).role());
    }
}
