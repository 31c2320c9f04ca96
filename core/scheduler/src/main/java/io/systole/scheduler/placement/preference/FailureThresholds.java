package io.systole.scheduler.placement.preference;

import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.inventory.ResourceDiscovery;
import io.systole.scheduler.facts.situation.RecoveryNeed;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import java.util.HashSet;
import java.util.Set;

/// Applies two kinds of bans to the initial scores:
///
/// - A resource is banned from a node where its fail count has reached `migration-threshold`.
/// - A resource is *exclusive* if one of its location constraints has `resource-discovery=exclusive`. It is then banned
///   from each node that none of these constraints names.
///
/// Both are applied node by node, in Pacemaker's sequence.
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
            boolean hasFailCounts = builder.situation().hasFailCounts(node);
            for (Resource resource : builder.inventory().topLevel()) {
                if (hasFailCounts)
                    resource.forEachPrimitive(
                            primitive -> thresholds.banIfThresholdReached(primitive, node));
                if (builder.isExclusive(resource)) banUnlessNamed(resource, node, builder);
            }
        }
    }

    /// Bans the primitive from the node. The failures of an anonymous instance ban its whole clone (`uniqueOwner`) with all
    /// instances, because these are interchangeable.
    private void banIfThresholdReached(Primitive primitive, Node node) {
        if (!isReached(primitive, node)) return;
        builder.addDeep(
                primitive.uniqueOwner(),
                node,
                Score.MINUS_INFINITY,
                Cause.FAILURES,
                primitive.id());
    }

    /// A threshold of 0 means no limit. Ignored and expired failures don't count.
    private boolean isReached(Primitive primitive, Node node) {
        int threshold = primitive.options().migrationThreshold();
        if (threshold == 0 || builder.situation().of(primitive).failureIgnored()) return false;
        if (expiredFailures.contains(new Place(primitive, node))) return false;
        int failures = builder.situation().failCount(primitive, node);
        return failures > 0 && failures >= threshold;
    }

    /// Applies the second ban to the resource, and to those children that are exclusive or have an exclusive top resource.
    private static void banUnlessNamed(Resource resource, Node node, ScoreTableBuilder builder) {
        for (Resource child : resource.children())
            if (builder.isExclusive(child) || builder.isExclusive(child.top()))
                banUnlessNamed(child, node, builder);
        var table = builder.of(resource);
        if (table.has(node) && table.discovery(node) != ResourceDiscovery.EXCLUSIVE)
            table.ban(node, Cause.NOT_NAMED, "");
    }
}
