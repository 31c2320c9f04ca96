package io.systole.scheduler.preference;

import io.systole.model.Score;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.placement.ScoreContribution.Cause;

/// Adds each resource's `resource-stickiness` to its score for the node where it runs. As in Pacemaker, it has no effect
/// if it is negative, or if the resource is unmanaged or active on several nodes.
final class Stickiness {
    private Stickiness() {}

    static void apply(ScoreTableBuilder builder) {
        for (Resource resource : builder.inventory().topLevel())
            resource.forEachPrimitive(primitive -> apply(primitive, builder));
    }

    private static void apply(Primitive primitive, ScoreTableBuilder builder) {
        int stickiness = primitive.options().stickiness();
        var active = builder.situation().of(primitive).active();
        if (stickiness < 1 || active.size() != 1 || !builder.isManaged(primitive)) return;
        Node node = active.getFirst();
        // In an asymmetric cluster, stickiness must not open a node that no location allows.
        if (!builder.inventory().options().symmetric() && !builder.of(primitive).has(node)) return;
        builder.add(primitive, node, new Score(stickiness), Cause.STICKINESS, /* detail= */ "");
    }
}
