package io.systole.scheduler.result.explain;

import static io.systole.clusters.SmallCluster.cloneOf;
import static io.systole.clusters.SmallCluster.dummy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.scheduler.Stages;
import java.util.List;
import org.junit.jupiter.api.Test;

class MissingPromotionScoresTest {
    private static final String MISSING =
            "the agent of disk has set no promotion score on xen1 (the node attribute master-disk)";

    private static SmallCluster disks(String... meta) {
        var cluster = new SmallCluster("xen1", "xen2");
        return cluster.resource(cloneOf("disks", dummy("disk", meta), "promotable", "true"))
                .running("disk", "xen1")
                .running("disk", "xen2");
    }

    private static Why why(SmallCluster cluster) {
        return Stages.schedule(cluster, Policy.PACEMAKER).explanation().why("disks").getFirst();
    }

    @Test
    void whereNothingIsPromotedTheMissingScoresAreTheReason() {
        var why = why(disks());
        assertEquals("Nothing happens to disk: it stays on xen1, and is not promoted.", why.what());
        assertEquals(List.of(MISSING), why.because());
    }

    @Test
    void oneScoreIsEnoughForAPromotion() {
        var why = why(disks().attribute("xen1", "master-disk", "10"));
        assertEquals("disk is promoted on xen1.", why.what());
    }

    @Test
    void whatShallNotBePromotedLacksNoScore() {
        assertEquals(
                List.of("target-role=Unpromoted is set on disk"),
                why(disks("target-role", "Unpromoted")).because());
    }
}
