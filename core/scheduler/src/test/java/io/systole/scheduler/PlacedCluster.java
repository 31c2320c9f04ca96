package io.systole.scheduler;

import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.ScoreLine;
import java.util.LinkedHashMap;
import java.util.List;

/// A cluster after all resources have been placed.
public record PlacedCluster(
        Inventory inventory, Situation situation, Constraints constraints, Assignment assignment) {
    public Resource resource(String id) {
        return inventory.resource(id).orElseThrow();
    }

    /// The name of the node, or a dash.
    public String node(String id) {
        return assignment.node((Primitive) resource(id)).map(Node::toString).orElse("-");
    }

    /// The last scores noted for a resource, in the order of the nodes.
    public List<String> scores(ScoreLine.Stage stage, String id) {
        var last = new LinkedHashMap<Node, String>();
        for (ScoreLine line : assignment.scoreLines())
            if (line instanceof ScoreLine.Allocation(var at, var resource, var node, var score)
                    && at == stage
                    && resource.id().equals(id)) last.put(node, score.toString());
        return List.copyOf(last.values());
    }
}
