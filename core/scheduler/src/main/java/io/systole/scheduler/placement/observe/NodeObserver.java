package io.systole.scheduler.placement.observe;

import io.systole.model.LenientParser;
import io.systole.scheduler.facts.inventory.ClusterOptions;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.situation.NodeCondition;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.observe.NodeStatus.Health;
import io.systole.scheduler.placement.observe.NodeStatus.Kind;
import io.systole.scheduler.placement.observe.NodeStatus.State;
import java.util.Optional;

/// Builds the displayed status of a node, a [NodeStatus], from the situation.
final class NodeObserver {
    private final Situation situation;

    NodeObserver(Situation situation) {
        this.situation = situation;
    }

    NodeStatus observe(Node node) {
        return new NodeStatus(
                node.name(), kind(node), state(node, situation.of(node)), health(node));
    }

    private static Kind kind(Node node) {
        return switch (node.kind()) {
            case CLUSTER -> Kind.CLUSTER;
            case REMOTE -> Kind.REMOTE;
            case GUEST, BUNDLE -> Kind.GUEST;
        };
    }

    private State state(Node node, NodeCondition condition) {
        boolean online = condition.online();
        if (condition.unclean()) {
            if (online) return State.UNCLEAN_ONLINE;
            return condition.pending() ? State.UNCLEAN_PENDING : State.UNCLEAN_OFFLINE;
        }
        if (condition.pending()) return State.PENDING;
        if (condition.standbyOnFail() && online) return State.STANDBY_ON_FAIL;
        if (condition.standby()) {
            if (!online) return State.OFFLINE_STANDBY;
            return situation.runningOn(node).isEmpty()
                    ? State.STANDBY
                    : State.STANDBY_WITH_RESOURCES;
        }
        if (condition.maintenance()) return online ? State.MAINTENANCE : State.OFFLINE_MAINTENANCE;
        return online ? State.ONLINE : State.OFFLINE;
    }

    /// Returns the worst value of all health attributes; empty if all are green or health is not checked.
    private Optional<Health> health(Node node) {
        var options = situation.options().health();
        if (options.strategy() == ClusterOptions.HealthStrategy.NONE) return Optional.empty();
        var worst = Optional.<Health>empty();
        for (var attribute : node.attributes().entrySet()) {
            if (!attribute.getKey().startsWith("#health")) continue;
            var health = health(attribute.getValue(), options);
            if (health.filter(Health.RED::equals).isPresent()) return health;
            if (health.isPresent()) worst = health;
        }
        return worst;
    }

    /// Returns the colour of one attribute; empty for green. A number is compared with the scores of the colours. If
    /// yellow and green have the same score, that score counts as green.
    private static Optional<Health> health(String value, ClusterOptions.Health options) {
        if (value.equalsIgnoreCase("red")) return Optional.of(Health.RED);
        if (value.equalsIgnoreCase("yellow")) return Optional.of(Health.YELLOW);
        var number = LenientParser.integer(value);
        if (number.isEmpty()) return Optional.empty();
        if (number.getAsLong() <= options.red().points()) return Optional.of(Health.RED);
        boolean yellowDiffers = !options.yellow().equals(options.green());
        if (yellowDiffers && number.getAsLong() <= options.yellow().points())
            return Optional.of(Health.YELLOW);
        return Optional.empty();
    }
}
