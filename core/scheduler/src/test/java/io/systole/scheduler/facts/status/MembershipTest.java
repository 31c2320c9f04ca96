package io.systole.scheduler.facts.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.scheduler.Stages;
import io.systole.scheduler.facts.situation.NodeCondition;
import org.junit.jupiter.api.Test;

/// How each state of a node is interpreted.
class MembershipTest {
    private final SmallCluster cluster =
            new SmallCluster("xen1", "xen2")
                    .option("stonith-enabled", "true")
                    .resource("<primitive id='f' class='stonith' type='fence_xvm'/>")
                    .state("xen2", "");

    private record Seen(NodeCondition condition) {
        String reason() {
            return condition.fencing().map(it -> it.reason().words()).orElse("");
        }
    }

    private Seen see(String state) {
        var situation = Stages.situation(cluster.state("xen1", state), Policy.PACEMAKER);
        return new Seen(situation.of(situation.inventory().node("xen1").orElseThrow()));
    }

    private void assertClean(boolean online, Seen seen) {
        assertEquals("", seen.reason());
        assertFalse(seen.condition().unclean());
        assertEquals(online, seen.condition().online());
    }

    private void assertFenced(String reason, boolean online, Seen seen) {
        assertEquals(reason, seen.reason());
        assertTrue(seen.condition().unclean());
        assertEquals(online, seen.condition().online());
    }

    @Test
    void aMemberWithRunningProcessesIsOnline() {
        assertClean(true, see("in_ccm='true' crmd='online' join='member' expected='member'"));
    }

    @Test
    void aMemberWithoutProcessesIsFencedAlthoughOnline() {
        assertFenced(
                "peer process is no longer available",
                true,
                see("in_ccm='true' crmd='offline' join='member' expected='member'"));
    }

    @Test
    void aMissingMemberIsFencedWithThePriorityDelay() {
        var seen = see("in_ccm='false' crmd='offline' join='down' expected='member'");
        assertFenced("peer is no longer part of the cluster", false, seen);
        assertTrue(seen.condition().fencing().orElseThrow().considerPriorityDelay());
    }

    @Test
    void aNodeThatLeftCleanlyIsNotFenced() {
        assertClean(false, see("in_ccm='false' crmd='offline' join='down' expected='down'"));
    }

    @Test
    void aNodeThatWasNeverSeenIsFenced() {
        assertFenced(
                "peer has not been seen by the cluster",
                false,
                see("crmd='online' join='member' expected='member'"));
    }

    @Test
    void aBannedNodeIsFenced() {
        assertFenced(
                "peer failed Pacemaker membership criteria",
                true,
                see("in_ccm='true' crmd='online' join='banned' expected='member'"));
    }

    @Test
    void aNodeIsFencedOnRequest() {
        cluster.transientAttribute("xen1", "terminate", "true");
        assertFenced(
                "fencing was requested",
                true,
                see("in_ccm='true' crmd='online' join='member' expected='member'"));
    }

    @Test
    void aNodeThatIsAlreadyDownIsNotFencedOnRequest() {
        cluster.transientAttribute("xen1", "terminate", "1");
        assertClean(false, see("in_ccm='false' crmd='offline' join='down' expected='member'"));
    }

    @Test
    void aJoiningNodeIsPendingAndInStandby() {
        var seen = see("in_ccm='true' crmd='online' join='pending' expected='member'");
        assertClean(true, seen);
        assertTrue(seen.condition().pending() && seen.condition().standby());
    }

    @Test
    void anUnexpectedMemberIsPending() {
        assertTrue(see("in_ccm='true' crmd='offline' join='down'").condition().pending());
    }

    @Test
    void aNodeThatTakesTooLongToJoinIsFenced() {
        cluster.option("node-pending-timeout", "300s");
        long since = SmallCluster.NOW.getEpochSecond() - 300;
        assertFenced(
                "peer pending timed out on joining the process group",
                true,
                see("in_ccm='%d' crmd='0'".formatted(since)));
        assertTrue(see("in_ccm='%d' crmd='0'".formatted(since + 1)).condition().pending());
    }

    @Test
    void aNodeWithAnUnknownJoinStateIsFenced() {
        assertFenced(
                "peer was in an unknown state",
                true,
                see("in_ccm='true' crmd='online' join='something-else' expected='member'"));
    }

    @Test
    void aNodeThatShutsDownIsOnlineWhileItsProcessesRun() {
        cluster.transientAttribute("xen1", "shutdown", "999");
        assertClean(true, see("in_ccm='false' crmd='online' join='member' expected='member'"));
        assertClean(false, see("in_ccm='true' crmd='offline' join='member' expected='member'"));
    }

    @Test
    void withoutFencingALostNodeStaysUnclean() {
        cluster.option("stonith-enabled", "false");
        assertFenced(
                "peer is unexpectedly down",
                false,
                see("in_ccm='true' crmd='offline' join='member' expected='member'"));
        assertClean(false, see("in_ccm='false' crmd='online' join='member' expected='member'"));
        assertClean(false, see("in_ccm='true' crmd='online' join='pending' expected='member'"));
        assertClean(true, see("in_ccm='true' crmd='online' join='Member' expected='member'"));
    }

    @Test
    void aNodeWithoutStateIsUnclean() {
        var seen = see("");
        assertTrue(seen.condition().unclean());
        assertFalse(seen.condition().contact().seen());
    }
}
