package io.systole.scheduler.placement.promotion;

import static io.systole.clusters.SmallCluster.cloneOf;
import static io.systole.clusters.SmallCluster.dummy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.clusters.SmallCluster;
import io.systole.model.Role;
import io.systole.scheduler.Stages;
import java.util.List;
import org.junit.jupiter.api.Test;

/// An instance of `db` runs on each of three nodes, and its agent has set promotion scores.
class PromotionTest {
    private final SmallCluster cluster = new SmallCluster("xen1", "xen2", "xen3");

    private void scores(int onXen1, int onXen2, int onXen3) {
        cluster.transientAttribute("xen1", "master-db", Integer.toString(onXen1))
                .transientAttribute("xen2", "master-db", Integer.toString(onXen2))
                .transientAttribute("xen3", "master-db", Integer.toString(onXen3));
    }

    /// The nodes on which an instance gets the promoted role.
    private List<String> promoted(int most) {
        var placed =
                Stages.place(
                        cluster.resource(
                                        cloneOf(
                                                "dbs",
                                                dummy("db"),
                                                "promotable",
                                                "true",
                                                "promoted-max",
                                                Integer.toString(most)))
                                .running("db", "xen1")
                                .running("db", "xen2")
                                .running("db", "xen3"));
        return placed.resource("dbs").children().stream()
                .filter(instance -> placed.assignment().nextRole(instance) == Role.PROMOTED)
                .map(instance -> placed.node(instance.id()))
                .toList();
    }

    @Test
    void theInstancesWithTheHighestScoresArePromoted() {
        scores(5, 20, 10);
        assertEquals(List.of("xen2"), promoted(1));
    }

    @Test
    void asManyInstancesArePromotedAsConfigured() {
        scores(5, 20, 10);
        assertEquals(List.of("xen2", "xen3"), promoted(2));
    }

    @Test
    void anInstanceWithANegativeScoreIsNeverPromoted() {
        scores(-1, 20, -1);
        assertEquals(List.of("xen2"), promoted(2));
    }

    @Test
    void aLocationForThePromotedRoleIsAddedToTheScore() {
        scores(5, 20, 10);
        cluster.constraint(
                "<rsc_location id='l' rsc='dbs'><rule id='r' role='Promoted' score='100'>"
                        + "<expression id='e' attribute='#uname' operation='eq' value='xen1'/></rule></rsc_location>");
        assertEquals(List.of("xen1"), promoted(1));
    }

    @Test
    void withoutQuorumNoInstanceIsPromotedIfResourcesAreFrozen() {
        scores(5, 20, 10);
        cluster.option("no-quorum-policy", "freeze").withoutQuorum();
        assertEquals(List.of(), promoted(1));
    }
}
