package io.systole.scheduler.preference;

import io.systole.model.Score;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.inventory.ResourceDiscovery;
import io.systole.scheduler.placement.ScoreContribution.Cause;
import io.systole.scheduler.situation.RecoveryNeed;
import java.util.HashSet;
import java.util.Set;

/// Bans resources from nodes where they failed too often, and resources with exclusive discovery from nodes that no
/// location names. Both are done node by node, because their order matters.
final class FailureThresholds {
    private record Place(Resource resource, Node node) {}

    private final ScoreTableBuilder builder;
    private final Set<Place> expiredFailures = new HashSet<>();

    private FailureThresholds(ScoreTableBuilder builder) {
        this.builder = builder;
        for (RecoveryNeed finding : builder.situation().recoveryNeeds())
            if (finding instanceof RecoveryNeed.FailuresExpired expired)
                expiredFailures.add(new Place(expired.resource(), expired.node()));
    }

    static void applyWithExclusiveDiscovery(ScoreTableBuilder builder) {
        var thresholds = new FailureThresholds(builder);
        for (Node node : builder.inventory().nodes()) {
            boolean failures = builder.situation().hasFailCounts(node);
            for (Resource resource : builder.inventory().topLevel()) {
                if (failures)
                    resource.forEachPrimitive(primitive -> thresholds.consider(primitive, node));
                if (builder.isExclusive(resource)) confine(resource, node, builder);
            }
        }
    }

    private void consider(Primitive primitive, Node node) {
        if (!isReached(primitive, node)) return;
        builder.addDeep(
                primitive.uniqueOwner(),
                node,
                Score.MINUS_INFINITY,
                Cause.FAILURES,
                primitive.id());
    }

    private boolean isReached(Primitive primitive, Node node) {
        int threshold = primitive.options().migrationThreshold();
        if (threshold == 0 || builder.situation().of(primitive).failureIgnored()) return false;
        if (expiredFailures.contains(new Place(primitive, node))) return false;
        int failures = builder.situation().failCount(primitive, node);
        return failures > 0 && failures >= threshold;
    }

    private static void confine(Resource resource, Node node, ScoreTableBuilder builder) {
        for (Resource child : resource.children())
            if (builder.isExclusive(child) || builder.isExclusive(child.top()))
                confine(child, node, builder);
        var table = builder.of(resource);
        if (table.has(node) && table.discovery(node) != ResourceDiscovery.EXCLUSIVE)
            table.ban(node, Cause.NOT_NAMED, "");
    }
}
