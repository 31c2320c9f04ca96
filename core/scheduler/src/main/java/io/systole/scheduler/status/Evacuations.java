package io.systole.scheduler.status;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.NodeState;
import io.systole.cib.status.ResourceHistory;
import io.systole.model.Policy;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.situation.FencingReason;
import io.systole.scheduler.situation.NodeCondition.FencingDemand;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/// Decides whether resources may migrate away from a node before it is fenced. This concerns nodes that are alive and
/// are fenced only because something failed on them. The two policies differ here.
sealed interface Evacuations {
    static Evacuations under(Policy policy, SituationBuilder builder) {
        return switch (policy) {
            case PACEMAKER -> new FencedAtOnce();
            case CONTINUITY -> new EmptiedFirst(builder);
        };
    }

    /// @param failedAt when the failure happened, in epoch seconds, or −1
    FencingDemand demand(NodeConditionBuilder node, FencingReason reason, long failedAt);

    /// All other resources on the node go down with it.
    record FencedAtOnce() implements Evacuations {
        @Override
        public FencingDemand demand(
                NodeConditionBuilder node, FencingReason reason, long failedAt) {
            return new FencingDemand(reason, false);
        }
    }

    /// Healthy resources may migrate away live for a limited time.
    ///
    /// The time starts with the first migration away from the node after the failure. Without one it hasn't started
    /// yet, because a failure that was left alone for long requires no haste. When the time is over, the node is fenced
    /// even if migrations are still in progress.
    record EmptiedFirst(SituationBuilder builder) implements Evacuations {
        @Override
        public FencingDemand demand(
                NodeConditionBuilder node, FencingReason reason, long failedAt) {
            var fencedAtOnce = new FencingDemand(reason, false);
            Duration limit = builder.inventoryBuilder.options().evacuateBeforeFencing();
            boolean alive =
                    node.node.isClusterNode() && node.online && !node.pending && !isLost(node);
            if (!alive || limit.isZero()) return fencedAtOnce;
            Instant now = builder.inventoryBuilder.now();
            var evacuationStart = evacuationStart(node.node, failedAt);
            Instant since =
                    evacuationStart.isPresent()
                            ? Instant.ofEpochSecond(evacuationStart.getAsLong())
                            : now;
            Instant until = since.plus(limit);
            if (!now.isBefore(until)) return fencedAtOnce;
            builder.inventoryBuilder.changes().at(until);
            return new FencingDemand(reason, false, Optional.of(until));
        }

        private static boolean isLost(NodeConditionBuilder node) {
            return node.unclean && !node.isBeingEvacuated();
        }

        private OptionalLong evacuationStart(Node node, long failedAt) {
            if (failedAt < 0) return OptionalLong.empty();
            long first = Long.MAX_VALUE;
            for (NodeState state : builder.inventoryBuilder.cib().status().nodes()) {
                for (ResourceHistory history : state.resources()) {
                    for (HistoryEntry entry : history.entries())
                        if (entry.lastChange() >= failedAt && leaves(entry, node))
                            first = Math.min(first, entry.lastChange());
                }
            }
            return first == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(first);
        }

        private static boolean leaves(HistoryEntry entry, Node node) {
            boolean migration = entry.task().isMigration();
            return migration
                    && entry.attribute("migrate_source")
                            .filter(source -> node.name().isSame(source))
                            .isPresent();
        }
    }
}
