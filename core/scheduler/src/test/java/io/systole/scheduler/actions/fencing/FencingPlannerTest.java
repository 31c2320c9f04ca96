package io.systole.scheduler.actions.fencing;

import static io.systole.clusters.PastOperation.op;
import static io.systole.clusters.SmallCluster.LOST;
import static io.systole.clusters.SmallCluster.dummy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.scheduler.Stages;
import io.systole.scheduler.Steps;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// `web` runs on xen2.
class FencingPlannerTest {
    private final SmallCluster cluster =
            new SmallCluster("xen1", "xen2", "xen3")
                    .option("enable-startup-probes", "false")
                    .withFencing()
                    .resource(dummy("web"))
                    .running("web", "xen2");

    private List<String> steps() {
        return Steps.inRounds(Stages.schedule(cluster, Policy.PACEMAKER));
    }

    @Test
    void aResourceOfALostNodeStartsElsewhereOnlyAfterTheNodeWasFenced() {
        cluster.state("xen2", LOST);
        assertEquals(List.of("stonith-xen2-reboot on xen2", "web_start_0 on xen3"), steps());
    }

    @Test
    void withoutQuorumALostNodeIsNotFencedAndItsResourcesAreNotRecovered() {
        cluster.state("xen2", LOST).withoutQuorum().option("no-quorum-policy", "freeze");
        assertEquals(List.of(), steps());
    }

    @Test
    void aNodeIsFencedIfAResourceCanNotBeStoppedThere() {
        cluster.resource(dummy("db")).history("xen2", "db", op("stop").rc(1, 0));
        assertEquals("stonith-xen2-reboot on xen2", steps().getFirst());
    }

    @Test
    void aNodeShutsDownWhenItsResourcesHaveStopped() {
        cluster.transientAttribute("xen2", "shutdown", "1");
        assertEquals(
                List.of("web_stop_0 on xen2", "do_shutdown-xen2 on xen2 + web_start_0 on xen3"),
                steps());
    }

    @Test
    void theCoordinatorShutsDownLast() {
        for (String node : List.of("xen1", "xen2", "xen3"))
            cluster.transientAttribute(node, "shutdown", "1");
        assertEquals("do_shutdown-xen1 on xen1", steps().getLast());
    }

    @Test
    void inASplitClusterTheNodeWithTheHigherPriorityIsFencedAfterADelay() {
        assertEquals(Optional.of("15"), delay("5"));
        assertEquals(Optional.of("0"), delay("0"));
    }

    private static Optional<String> delay(String priorityOfWeb) {
        var split =
                new SmallCluster("xen1", "xen2")
                        .option("priority-fencing-delay", "15s")
                        .withFencing()
                        .resource(dummy("web", "priority", priorityOfWeb))
                        .resource(dummy("db", "priority", "1"))
                        .running("db", "xen1")
                        .running("web", "xen2")
                        .state("xen2", LOST);
        return Steps.named(Stages.schedule(split, Policy.PACEMAKER), "stonith-xen2-reboot on xen2")
                .meta("priority_fencing_delay");
    }
}
