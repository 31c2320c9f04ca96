package io.systole.scheduler.placement.assignment;

import static io.systole.clusters.SmallCluster.needy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.clusters.SmallCluster;
import io.systole.scheduler.Stages;
import io.systole.scheduler.facts.inventory.Utilization;
import io.systole.scheduler.placement.decision.UtilizationLine;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodeCapacityTest {
    private final SmallCluster cluster =
            new SmallCluster("node1", "node2").option("placement-strategy", "utilization");

    @Test
    void aNodeNeedsCapacityForAllResourcesThatMustRunTogether() {
        var placed =
                Stages.place(
                        cluster.capacity("node1", "cpu", 4)
                                .capacity("node2", "cpu", 6)
                                .resource(needy("rsc1", "cpu", 2))
                                .resource(needy("rsc2", "cpu", 2))
                                .resource(needy("rsc3", "cpu", 2))
                                .together("rsc2", "rsc1", "INFINITY")
                                .together("rsc3", "rsc1", "INFINITY"));
        assertEquals("node2", placed.node("rsc1"));
        assertEquals("node2", placed.node("rsc2"));
        assertEquals("node2", placed.node("rsc3"));
    }

    @Test
    void ifNoNodeHasCapacityForAllTheLargestTakesTheMostImportant() {
        var placed =
                Stages.place(
                        cluster.capacity("node1", "cpu", 2)
                                .capacity("node2", "cpu", 4)
                                .resource(needy("rsc1", "cpu", 2))
                                .resource(needy("rsc2", "cpu", 2))
                                .resource(needy("rsc3", "cpu", 2, "priority", "1"))
                                .together("rsc2", "rsc1", "INFINITY")
                                .together("rsc3", "rsc1", "INFINITY"));
        assertEquals("node2", placed.node("rsc1"));
        assertEquals("-", placed.node("rsc2"));
        assertEquals("node2", placed.node("rsc3"));
    }

    @Test
    void aResourceTooBigForEveryNodeStaysStopped() {
        var placed =
                Stages.place(
                        cluster.capacity("node1", "cpu", 1)
                                .capacity("node2", "cpu", 1)
                                .resource(needy("big", "cpu", 2)));
        assertEquals("-", placed.node("big"));
    }

    @Test
    void byDefaultCapacityIsIgnored() {
        var placed =
                Stages.place(
                        new SmallCluster("node1", "node2")
                                .capacity("node1", "cpu", 1)
                                .resource(needy("big", "cpu", 2)));
        assertEquals("node1", placed.node("big"));
    }

    @Test
    void balancedPrefersTheNodeWithMoreFreeCapacity() {
        var placed =
                Stages.place(
                        new SmallCluster("node1", "node2")
                                .option("placement-strategy", "balanced")
                                .capacity("node1", "cpu", 4)
                                .capacity("node2", "cpu", 8)
                                .resource(needy("a", "cpu", 1)));
        assertEquals("node2", placed.node("a"));
    }

    @Test
    void theRemainingCapacityIsReported() {
        var placed =
                Stages.place(cluster.capacity("node1", "cpu", 4).resource(needy("a", "cpu", 3)));
        var node = placed.inventory().node("node1").orElseThrow();
        assertTrue(
                placed.assignment()
                        .utilizationLines()
                        .contains(
                                new UtilizationLine.Remaining(
                                        node, Utilization.of(Map.of("cpu", 1)))));
    }
}
