package io.systole.scheduler.order.graph;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.clusters.SmallCluster;
import io.systole.model.Policy;
import io.systole.scheduler.Stages;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// The attributes of the whole graph.
class GraphHeaderTest {
    private final SmallCluster cluster = new SmallCluster("xen1", "xen2");

    private Optional<String> limit(Policy policy) {
        return Stages.schedule(cluster, policy).graph().header("migration-limit");
    }

    private Optional<String> limit(Policy policy, String set) {
        cluster.option("migration-limit", set);
        return limit(policy);
    }

    @Test
    void aNodeTakesPartInTwoMigrationsAtOnceUnlessSomethingElseIsSet() {
        assertEquals(Optional.of("2"), limit(Policy.CONTINUITY));
        assertEquals(Optional.of("5"), limit(Policy.CONTINUITY, "5"));
        assertEquals(Optional.empty(), limit(Policy.CONTINUITY, "-1"));
        assertEquals(Optional.empty(), limit(Policy.CONTINUITY, "0"));
    }

    @Test
    void thePacemakerPolicyHasNoLimitUnlessOneIsSet() {
        assertEquals(Optional.empty(), limit(Policy.PACEMAKER));
        assertEquals(Optional.of("3"), limit(Policy.PACEMAKER, "3"));
    }
}
