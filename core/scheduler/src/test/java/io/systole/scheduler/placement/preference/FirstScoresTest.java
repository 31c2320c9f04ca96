package io.systole.scheduler.placement.preference;

import static io.systole.clusters.SmallCluster.dummy;
import static io.systole.clusters.SmallCluster.group;
import static io.systole.scheduler.placement.decision.ScoreLine.Stage.GROUP;
import static io.systole.scheduler.placement.decision.ScoreLine.Stage.PRIMITIVE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.clusters.SmallCluster;
import io.systole.scheduler.Stages;
import java.util.List;
import org.junit.jupiter.api.Test;

class FirstScoresTest {
    private final SmallCluster cluster = new SmallCluster("n1", "n2");

    @Test
    void aGroupsLocationCountsOnlyForItsFirstMember() {
        var placed =
                Stages.place(
                        cluster.resource(group("g", dummy("m1"), dummy("m2")))
                                .prefer("g", "n2", "100"));
        assertEquals(List.of("0", "100"), placed.scores(GROUP, "g"));
        assertEquals(List.of("0", "100"), placed.scores(GROUP, "m1"));
        assertEquals(List.of("0", "0"), placed.scores(GROUP, "m2"));
    }

    @Test
    void aRuleAppliesToEveryMatchingNode() {
        var placed =
                Stages.place(
                        cluster.attribute("n2", "site", "b")
                                .resource(dummy("a"))
                                .constraint(
                                        "<rsc_location id='l' rsc='a'><rule id='r' score='30'>"
                                                + "<expression id='e' attribute='site' operation='eq' value='b'/></rule></rsc_location>"));
        assertEquals(List.of("0", "30"), placed.scores(PRIMITIVE, "a"));
    }

    @Test
    void theScoreOfARuleCanComeFromANodeAttribute() {
        var placed =
                Stages.place(
                        cluster.attribute("n1", "weight", "12")
                                .resource(dummy("a"))
                                .constraint(
                                        "<rsc_location id='l' rsc='a'><rule id='r' score-attribute='weight'>"
                                                + "<expression id='e' attribute='weight' operation='defined'/></rule></rsc_location>"));
        assertEquals(List.of("12", "0"), placed.scores(PRIMITIVE, "a"));
    }

    @Test
    void exclusiveDiscoveryBansAllOtherNodes() {
        var placed =
                Stages.place(
                        cluster.resource(dummy("a"))
                                .constraint(
                                        "<rsc_location id='l' rsc='a' node='n2' score='5' resource-discovery='exclusive'/>"));
        assertEquals(List.of("-INFINITY", "5"), placed.scores(PRIMITIVE, "a"));
        assertTrue(placed.assignment().hasExclusiveDiscovery(placed.resource("a")));
    }

    @Test
    void aPatternAppliesToAllMatchingResources() {
        var placed =
                Stages.place(
                        cluster.resource(dummy("vm-web"))
                                .resource(dummy("db"))
                                .constraint(
                                        "<rsc_location id='l' rsc-pattern='^vm-' node='n2' score='5'/>"));
        assertEquals(List.of("0", "5"), placed.scores(PRIMITIVE, "vm-web"));
        assertEquals(List.of("0", "0"), placed.scores(PRIMITIVE, "db"));
    }

    @Test
    void aMissingTicketKeepsAResourceStopped() {
        var placed =
                Stages.place(
                        cluster.resource(dummy("a"))
                                .constraint(
                                        "<rsc_ticket id='t' rsc='a' ticket='site' loss-policy='stop'/>"));
        assertEquals("-", placed.node("a"));
    }

    @Test
    void aGrantedTicketChangesNothing() {
        var placed =
                Stages.place(
                        cluster.resource(dummy("a"))
                                .constraint(
                                        "<rsc_ticket id='t' rsc='a' ticket='site' loss-policy='stop'/>")
                                .grantTicket("site"));
        assertEquals("n1", placed.node("a"));
    }

    @Test
    void aLostTicketCanFreezeAResource() {
        var placed =
                Stages.place(
                        cluster.resource(dummy("a"))
                                .running("a", "n2")
                                .constraint(
                                        "<rsc_ticket id='t' rsc='a' ticket='site' loss-policy='freeze'/>"));
        assertEquals("n2", placed.node("a"));
        assertTrue(placed.assignment().isBlocked(placed.resource("a")));
    }

    @Test
    void resourcesLeaveAnUnhealthyNodeIfConfigured() {
        var placed =
                Stages.place(
                        cluster.option("node-health-strategy", "migrate-on-red")
                                .attribute("n1", "#health-disk", "red")
                                .resource(dummy("a")));
        assertEquals(List.of("-INFINITY", "0"), placed.scores(PRIMITIVE, "a"));
    }
}
