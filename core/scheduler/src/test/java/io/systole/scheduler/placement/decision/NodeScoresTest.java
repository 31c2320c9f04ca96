package io.systole.scheduler.placement.decision;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.clusters.SmallCluster;
import io.systole.model.Score;
import io.systole.scheduler.Stages;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import java.util.List;
import org.junit.jupiter.api.Test;

class NodeScoresTest {
    @Test
    void aRemovedNodeNoLongerHasAScoreOfZero() {
        List<Node> nodes = Stages.place(new SmallCluster("n1")).inventory().nodes();
        var scores = new NodeScores(nodes);
        scores.set(nodes.getFirst(), Score.ZERO, Cause.CAPACITY, "");
        assertEquals(List.of(), scores.nonZeroNodes());
        scores.remove(nodes.getFirst());
        assertEquals(nodes, scores.nonZeroNodes());
    }
}
