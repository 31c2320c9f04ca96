package io.systole.scheduler.facts.constraint;

import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.ClusterOptions.Health;
import io.systole.scheduler.facts.inventory.ClusterOptions.HealthStrategy;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.inventory.ResourceDiscovery;
import java.util.List;
import java.util.function.Consumer;

/// Converts the `#health` attributes of nodes to location constraints for every top-level resource.
final class NodeHealthReader {
    private static final String ATTRIBUTE = "#health";

    private NodeHealthReader() {}

    static void read(Inventory inventory, Consumer<Location> found) {
        Health health = inventory.options().health();
        if (health.strategy() == HealthStrategy.NONE) return;
        for (Node node : inventory.nodes()) {
            Score score = healthScore(node, health);
            if (score.points() == 0) continue;
            for (Resource resource : inventory.topLevel()) {
                if (score.isNegative() && resource.options().allowUnhealthyNodes()) continue;
                found.accept(
                        new Location(
                                "node-health",
                                resource,
                                Role.UNKNOWN, // any role
                                ResourceDiscovery.ALWAYS,
                                List.of(new Location.NodeScore(node, score)),
                                Location.Origin.PASSING));
            }
        }
    }

    private static Score healthScore(Node node, Health health) {
        Score sum = health.strategy() == HealthStrategy.PROGRESSIVE ? health.base() : Score.ZERO;
        for (var attribute : node.attributes().entrySet()) {
            if (!attribute.getKey().startsWith(ATTRIBUTE)) continue;
            sum = sum.plus(health.parse(attribute.getValue()).orElse(Score.ZERO));
        }
        return sum;
    }
}
