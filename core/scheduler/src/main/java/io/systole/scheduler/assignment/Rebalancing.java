package io.systole.scheduler.assignment;

import io.systole.model.Policy;
import io.systole.scheduler.inventory.ClusterOptions.PlacementStrategy;
import io.systole.scheduler.inventory.Inventory;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.migrationhistory.RequiredNode.Because;
import io.systole.scheduler.situation.Situation;

/// Decides whether a running resource without stickiness or preferences should move to an equally good node that is
/// emptier.
sealed interface Rebalancing {
    boolean isWorthwhile(Primitive resource, Node from, Node to);

    static Rebalancing under(Policy policy, Inventory inventory, Situation situation) {
        return switch (policy) {
            case PACEMAKER -> new Always();
            case CONTINUITY ->
                    inventory.topLevel().stream().anyMatch(it -> isMigrating(it, situation))
                            ? new Never()
                            : Lasting.of(inventory, situation);
        };
    }

    /// As in Pacemaker, the emptier node always wins, even if the resource has to move.
    record Always() implements Rebalancing {
        @Override
        public boolean isWorthwhile(Primitive resource, Node from, Node to) {
            return true;
        }
    }

    /// While a resource is migrating, it is unclear which node is emptier. A resource that moved for balance now would
    /// move back after the arrival, and others after it.
    record Never() implements Rebalancing {
        @Override
        public boolean isWorthwhile(Primitive resource, Node from, Node to) {
            return false;
        }
    }

    /// Only if the new balance lasts. With a difference of one, the move would just reverse the difference, and two
    /// resources could swap places forever.
    final class Lasting implements Rebalancing {
        private final PlacementStrategy strategy;
        private final int[] running;

        private Lasting(PlacementStrategy strategy, int[] running) {
            this.strategy = strategy;
            this.running = running;
        }

        private static Rebalancing of(Inventory inventory, Situation situation) {
            var running = new int[inventory.nodes().size()];
            for (Resource resource : inventory.topLevel())
                resource.forEachPrimitive(primitive ->
                        situation.of(primitive).active().forEach(node -> running[node.index()]++));
            return new Lasting(inventory.options().placement(), running);
        }

        @Override
        public boolean isWorthwhile(Primitive resource, Node from, Node to) {
            boolean shiftsLoad =
                    strategy == PlacementStrategy.BALANCED && !resource.utilization().isEmpty();
            return shiftsLoad || running[from.index()] - running[to.index()] > 1;
        }
    }

    private static boolean isMigrating(Resource resource, Situation situation) {
        if (!(resource instanceof Primitive primitive))
            return resource.children().stream().anyMatch(it -> isMigrating(it, situation));
        var activity = situation.of(primitive);
        return activity.partialMigration().isPresent()
                || activity.requiredNode()
                        .filter(it -> it.because() == Because.UNDER_WAY)
                        .isPresent();
    }
}
