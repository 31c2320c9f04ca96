package io.systole.scheduler.facts.status;

import static io.systole.clusters.PastOperation.op;
import static io.systole.clusters.SmallCluster.dummy;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.clusters.PastOperation;
import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.scheduler.Stages;
import org.junit.jupiter.api.Test;

/// A host that is lost during its shutdown looks as if it had left in good order. Here the migration of a VM from xen1 to xen2 has
/// failed before.
class LostDuringShutdownTest {
    private static final PastOperation STARTED = op("start").call(5).at(1_000);
    private static final PastOperation ABSENT = op("monitor").call(9).at(2_100).rc(7);
    private static final PastOperation FAILED =
            op("migrate_to").call(6).at(2_000).migrating("xen1", "xen2").rc(1);

    private static SmallCluster cluster() {
        return new SmallCluster("xen3", "xen1", "xen2")
                .withFencing()
                .resource(dummy("vm", "allow-migrate", "true"));
    }

    private static boolean isFenced(String host, SmallCluster cluster) {
        var situation =
                Stages.situation(
                        cluster.state(host, SmallCluster.LOST)
                                .transientAttribute(host, "shutdown", "1900"),
                        Policy.CONTINUITY);
        return situation.of(situation.inventory().node(host).orElseThrow()).fencing().isPresent();
    }

    @Test
    void theSourceIsFencedIfTheVmMayStillRunThere() {
        assertTrue(
                isFenced(
                        "xen1",
                        cluster()
                                .history("xen1", "vm", STARTED, FAILED)
                                .history("xen2", "vm", ABSENT)));
    }

    @Test
    void theTargetIsFencedIfTheVmWasFoundThere() {
        var found = op("monitor").call(9).at(2_100);
        assertTrue(
                isFenced(
                        "xen2",
                        cluster()
                                .history("xen1", "vm", STARTED, FAILED, ABSENT)
                                .history("xen2", "vm", found)));
    }

    @Test
    void aSourceThatHasStoppedTheVmIsNotFenced() {
        var stopped = op("stop").call(9).at(2_100);
        assertFalse(
                isFenced(
                        "xen1",
                        cluster()
                                .history("xen1", "vm", FAILED, stopped)
                                .history("xen2", "vm", ABSENT)));
    }

    @Test
    void aTargetThatHasNotSeenTheVmIsNotFenced() {
        var before = op("monitor").call(2).at(900).rc(7);
        assertFalse(
                isFenced(
                        "xen2",
                        cluster()
                                .history("xen1", "vm", STARTED, FAILED)
                                .history("xen2", "vm", before)));
    }
}
