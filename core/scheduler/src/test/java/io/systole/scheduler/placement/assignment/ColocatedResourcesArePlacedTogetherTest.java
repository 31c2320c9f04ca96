package io.systole.scheduler.placement.assignment;

import static io.systole.clusters.SmallCluster.cloneOf;
import static io.systole.clusters.SmallCluster.dummy;
import static io.systole.clusters.SmallCluster.group;
import static io.systole.scheduler.placement.decision.ScoreLine.Stage.CLONE;
import static io.systole.scheduler.placement.decision.ScoreLine.Stage.PRIMITIVE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.clusters.SmallCluster;
import io.systole.scheduler.Stages;
import java.util.List;
import org.junit.jupiter.api.Test;

class ColocatedResourcesArePlacedTogetherTest {
    private final SmallCluster cluster = new SmallCluster("node1", "node2", "node3");

    @Test
    void aPrimaryGetsThePreferencesOfItsDependent() {
        var placed =
                Stages.place(
                        cluster.resource(dummy("primary"))
                                .resource(dummy("dependent"))
                                .together("dependent", "primary", "INFINITY")
                                .prefer("dependent", "node3", "100"));
        assertEquals(List.of("0", "0", "100"), placed.scores(PRIMITIVE, "primary"));
        assertEquals("node3", placed.node("primary"));
        assertEquals(
                List.of("-INFINITY", "-INFINITY", "100"), placed.scores(PRIMITIVE, "dependent"));
    }

    @Test
    void aWeakColocationWeakensPreferences() {
        var placed =
                Stages.place(
                        cluster.resource(dummy("primary"))
                                .resource(dummy("dependent"))
                                .together("dependent", "primary", "500000")
                                .prefer("dependent", "node2", "101"));
        assertEquals(List.of("0", "51", "0"), placed.scores(PRIMITIVE, "primary"));
    }

    @Test
    void anAvoidedNodeGainsAPointIfItsNegativeScoreIsRoundedAway() {
        var placed =
                Stages.place(
                        cluster.resource(dummy("primary"))
                                .resource(dummy("dependent"))
                                .together("dependent", "primary", "100")
                                .prefer("dependent", "node1", "-5"));
        assertEquals("1", placed.scores(PRIMITIVE, "primary").getFirst());
    }

    @Test
    void aDependentGetsNoNodeWithoutItsMandatoryPrimary() {
        var placed =
                Stages.place(
                        cluster.resource(dummy("primary", "target-role", "Stopped"))
                                .resource(dummy("dependent"))
                                .together("dependent", "primary", "INFINITY"));
        assertEquals("-", placed.node("dependent"));
    }

    @Test
    void anOptionalPrimaryWithoutANodeLeavesTheDependentItsNodes() {
        var placed =
                Stages.place(
                        cluster.resource(dummy("primary", "target-role", "Stopped"))
                                .resource(dummy("dependent"))
                                .together("dependent", "primary", "500"));
        assertEquals("node1", placed.node("dependent"));
        assertEquals(List.of("0", "0", "0"), placed.scores(PRIMITIVE, "dependent"));
    }

    @Test
    void resourcesThatMustBeApartGetDifferentNodes() {
        var placed =
                Stages.place(
                        cluster.resource(dummy("primary"))
                                .resource(dummy("dependent"))
                                .together("dependent", "primary", "-INFINITY")
                                .prefer("dependent", "node1", "100")
                                .prefer("primary", "node1", "100"));
        assertEquals("node1", placed.node("primary"));
        assertEquals("node2", placed.node("dependent"));
    }

    @Test
    void resourcesColocatedInACircleRunTogether() {
        var placed =
                Stages.place(
                        cluster.resource(dummy("a"))
                                .resource(dummy("b"))
                                .together("a", "b", "INFINITY")
                                .together("b", "a", "INFINITY")
                                .prefer("b", "node2", "10"));
        assertEquals("node2", placed.node("a"));
        assertEquals("node2", placed.node("b"));
    }

    @Test
    void theFirstMemberOfAGroupGetsTheScoresOfAllMembers() {
        var placed =
                Stages.place(
                        cluster.resource(
                                        group(
                                                "group",
                                                dummy("m1", "resource-stickiness", "10"),
                                                dummy("m2", "resource-stickiness", "10"),
                                                dummy("m3", "resource-stickiness", "10")))
                                .running("m1", "node2")
                                .running("m2", "node2")
                                .running("m3", "node2"));
        assertEquals(List.of("0", "30", "0"), placed.scores(PRIMITIVE, "m1"));
        assertEquals(List.of("-INFINITY", "20", "-INFINITY"), placed.scores(PRIMITIVE, "m2"));
        assertEquals(List.of("-INFINITY", "10", "-INFINITY"), placed.scores(PRIMITIVE, "m3"));
    }

    /// Observed in Pacemaker: the first of the group's two colocations counts twice, the second not at all.
    @Test
    void onlyTheFirstColocationWithAGroupCountsAndCountsTwice() {
        var placed =
                Stages.place(
                        cluster.resource(group("g", dummy("m1"), dummy("m2")))
                                .resource(dummy("a"))
                                .resource(dummy("b"))
                                .resource(dummy("c"))
                                .together("a", "m2", "100000")
                                .together("b", "g", "500000")
                                .together("c", "g", "200000")
                                .prefer("a", "node1", "1000")
                                .prefer("b", "node2", "1000")
                                .prefer("c", "node3", "10000"));
        assertEquals(List.of("100", "1000", "0"), placed.scores(PRIMITIVE, "m1"));
    }

    /// Observed in Pacemaker: a clone keeps avoided nodes possible. An instance that would have no node left ignores
    /// the preferences.
    @Test
    void aCloneAvoidsTheNodesItsDependentAvoidsButKeepsThemPossible() {
        var placed =
                Stages.place(
                        cluster.resource(cloneOf("C", dummy("x")))
                                .resource(dummy("d"))
                                .together("d", "C", "INFINITY")
                                .prefer("d", "node1", "-100")
                                .prefer("d", "node2", "30")
                                .prefer("C", "node1", "50"));
        assertEquals(List.of("1", "30", "0"), placed.scores(CLONE, "C"));
        assertEquals(List.of("-50", "30", "0"), placed.scores(PRIMITIVE, "x:0"));
        assertEquals(List.of("-50", "-INFINITY", "0"), placed.scores(PRIMITIVE, "x:1"));
        assertEquals(List.of("50", "-INFINITY", "-INFINITY"), placed.scores(PRIMITIVE, "x:2"));
        assertEquals(List.of("-100", "30", "0"), placed.scores(PRIMITIVE, "d"));
        assertEquals("node2", placed.node("d"));
    }

    /// Observed in Pacemaker: for containers only the first colocation with the bundle counts, as often as there are
    /// such colocations.
    @Test
    void onlyTheFirstColocationWithABundleCountsForItsContainers() {
        var placed =
                Stages.place(
                        cluster.resource(
                                        "<bundle id='B'><podman image='i' replicas='1'/>"
                                                + "<network control-port='3121'/>"
                                                + dummy("inside")
                                                + "</bundle>")
                                .resource(dummy("a"))
                                .resource(dummy("c"))
                                .together("a", "B", "100000")
                                .together("c", "B", "100000")
                                .prefer("a", "node1", "1000")
                                .prefer("c", "node2", "5000"));
        assertEquals(List.of("200", "0", "0"), placed.scores(PRIMITIVE, "B-podman-0"));
        assertEquals("node1", placed.node("B-podman-0"));
        assertEquals("node1", placed.node("B-0"));
        assertEquals("B-0", placed.node("inside:0"));
    }

    @Test
    void nodesOfTheSameSiteCountAsOnePlace() {
        var placed =
                Stages.place(
                        cluster.attribute("node1", "site", "a")
                                .attribute("node2", "site", "b")
                                .attribute("node3", "site", "A")
                                .resource(dummy("primary"))
                                .resource(dummy("dependent"))
                                .together(
                                        "dependent",
                                        "primary",
                                        "INFINITY",
                                        "node-attribute",
                                        "site")
                                .prefer("primary", "node1", "100")
                                .prefer("dependent", "node1", "-INFINITY"));
        assertEquals("node1", placed.node("primary"));
        assertEquals("node3", placed.node("dependent"));
    }
}
