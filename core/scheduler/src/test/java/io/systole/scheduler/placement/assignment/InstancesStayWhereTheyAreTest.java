package io.systole.scheduler.placement.assignment;

import static io.systole.clusters.SmallCluster.cloneOf;
import static io.systole.clusters.SmallCluster.dummy;
import static io.systole.scheduler.placement.decision.ScoreLine.Stage.PRIMITIVE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.clusters.SmallCluster;
import io.systole.model.Role;
import io.systole.scheduler.Stages;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.placement.decision.ScoreLine;
import java.util.List;
import org.junit.jupiter.api.Test;

class InstancesStayWhereTheyAreTest {
    private final SmallCluster cluster = new SmallCluster("node1", "node2", "node3");

    @Test
    void runningInstancesDoNotMoveToABetterNode() {
        var placed =
                Stages.place(
                        cluster.resource(cloneOf("copies", dummy("copy")))
                                .prefer("copies", "node1", "100")
                                .running("copy", "node2")
                                .running("copy", "node3"));
        assertEquals("node2", placed.node("copy:0"));
        assertEquals("node3", placed.node("copy:1"));
        assertEquals("node1", placed.node("copy:2"));
    }

    /// The first attempt ends on the preferred node. In the second one, this node is reserved for another instance.
    @Test
    void anAttemptThatEndsOnAnotherNodeIsReportedAndRepeated() {
        var placed =
                Stages.place(
                        cluster.resource(cloneOf("copies", dummy("copy")))
                                .prefer("copies", "node1", "100")
                                .running("copy", "node2")
                                .running("copy", "node3"));
        long lines =
                placed.assignment().scoreLines().stream()
                        .filter(line ->
                                line
                                                instanceof
                                                ScoreLine.Allocation(
                                                        var stage,
                                                        var resource,
                                                        var node,
                                                        _)
                                        && stage == PRIMITIVE
                                        && resource.id().equals("copy:0")
                                        && node.name().value().equals("node1"))
                        .count();
        assertEquals(2, lines);
        assertEquals(List.of("-INFINITY", "1", "0"), placed.scores(PRIMITIVE, "copy:0"));
    }

    @Test
    void noMoreInstancesArePlacedThanConfigured() {
        var placed =
                Stages.place(cluster.resource(cloneOf("copies", dummy("copy"), "clone-max", "2")));
        assertEquals("node1", placed.node("copy:0"));
        assertEquals("node2", placed.node("copy:1"));
    }

    @Test
    void theInstanceWithTheBestPromotionScoreIsPromoted() {
        var placed =
                Stages.place(
                        cluster.resource(cloneOf("copies", dummy("copy"), "promotable", "true"))
                                .running("copy", "node1")
                                .running("copy", "node2")
                                .attribute("node1", "master-copy", "5")
                                .attribute("node2", "master-copy", "10"));
        assertEquals("node2", placed.node("copy:1"));
        assertEquals(Role.PROMOTED, placed.assignment().nextRole(placed.resource("copy:1")));
        assertEquals(Role.UNPROMOTED, placed.assignment().nextRole(placed.resource("copy:0")));
        assertEquals(Role.UNPROMOTED, placed.assignment().currentRole(placed.resource("copy:0")));
        var clone = (Clone) placed.resource("copies");
        assertEquals("copy:1", placed.assignment().instances(clone).getFirst().id());
    }

    @Test
    void theInstanceNextToAPrimitiveIsPromotedIfTheyAreColocated() {
        var placed =
                Stages.place(
                        cluster.resource(dummy("native"))
                                .resource(cloneOf("copies", dummy("copy"), "promotable", "true"))
                                .together("copies", "native", "INFINITY", "rsc-role", "Master")
                                .prefer("native", "node1", "INFINITY")
                                .running("copy", "node1")
                                .running("copy", "node2")
                                .attribute("node1", "master-copy", "5")
                                .attribute("node2", "master-copy", "10"));
        assertEquals(Role.PROMOTED, placed.assignment().nextRole(placed.resource("copy:0")));
        assertEquals(Role.UNPROMOTED, placed.assignment().nextRole(placed.resource("copy:1")));
    }
}
