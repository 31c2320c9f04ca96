package io.systole.scheduler.facts.status;

import static io.systole.clusters.PastOperation.op;
import static io.systole.clusters.SmallCluster.cloneOf;
import static io.systole.clusters.SmallCluster.dummy;
import static io.systole.clusters.SmallCluster.group;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.clusters.PastOperation;
import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.model.Role;
import io.systole.scheduler.Stages;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.ScoreChange;
import io.systole.scheduler.facts.situation.Situation;
import org.junit.jupiter.api.Test;

/// Which clone instance a history belongs to, and what happens to resources that are no longer configured.
class CloneHistoryTest {
    private final SmallCluster cluster = new SmallCluster("xen1", "xen2");

    private Situation interpret() {
        return Stages.situation(cluster, Policy.PACEMAKER);
    }

    private static Resource resource(Situation situation, String id) {
        return situation.inventory().resource(id).orElseThrow();
    }

    private static PastOperation foundStopped() {
        return op("monitor").rc(7);
    }

    @Test
    void everyNodeHasItsOwnInstance() {
        cluster.resource(cloneOf("c", dummy("a"))).running("a", "xen1").running("a", "xen2");
        var situation = interpret();
        assertEquals("[xen1]", situation.of(resource(situation, "a:0")).active().toString());
        assertEquals("[xen2]", situation.of(resource(situation, "a:1")).active().toString());
        assertEquals("a", situation.of(resource(situation, "a:1")).historyId().orElseThrow());
        assertEquals("[xen1, xen2]", situation.of(resource(situation, "c")).active().toString());
    }

    @Test
    void aSecondInstanceOnANodeCountsAsRemoved() {
        cluster.resource(
                        cloneOf(
                                "service",
                                group("web", dummy("fs"), dummy("apache")),
                                "clone-max",
                                "2"))
                .history("xen1", "fs:0", foundStopped())
                .running("fs:1", "xen1")
                .running("apache:1", "xen1")
                .running("apache:0", "xen1");
        var situation = interpret();
        assertEquals("fs:1", situation.of(resource(situation, "fs:0")).historyId().orElseThrow());
        assertEquals(
                "apache:1",
                situation.of(resource(situation, "apache:0")).historyId().orElseThrow());
        var surplus = resource(situation, "apache:2");
        assertTrue(surplus.isRemoved());
        assertEquals(Role.STARTED, situation.of(surplus).role());
        assertEquals("apache:0", situation.of(surplus).historyId().orElseThrow());
    }

    @Test
    void aResourceThatIsNoLongerConfiguredIsBanned() {
        cluster.resource(dummy("a")).running("old", "xen1");
        var situation = interpret();
        var old = resource(situation, "old");
        assertTrue(old.isRemoved());
        assertEquals("[xen1]", situation.of(old).active().toString());
        assertTrue(situation.scoreChanges().getFirst() instanceof ScoreChange.AddEverywhere);
        assertEquals(old, situation.inventory().topLevel().getLast());
    }

    @Test
    void aResourceThatIsNoLongerConfiguredCanBeLeftAlone() {
        cluster.option("stop-removed-resources", "false").running("old", "xen1");
        var situation = interpret();
        assertTrue(!situation.of(resource(situation, "old")).managed());
    }

    @Test
    void theStateOfAnInstanceIsKnownForItsCloneToo() {
        cluster.resource(cloneOf("c", dummy("a"))).history("xen1", "a", foundStopped());
        var situation = interpret();
        assertEquals("[xen1]", situation.of(resource(situation, "c")).knownOn().toString());
    }

    @Test
    void aPromotedInstanceMakesItsClonePromoted() {
        cluster.resource(cloneOf("c", dummy("a"), "promotable", "true"))
                .history("xen1", "a", op("promote"));
        var situation = interpret();
        assertEquals(Role.PROMOTED, situation.of(resource(situation, "c")).role());
    }
}
