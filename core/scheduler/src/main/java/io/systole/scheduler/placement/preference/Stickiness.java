package io.systole.scheduler.placement.preference;

import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.FormerHosts;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import java.util.Map;

/// Adds each resource's `resource-stickiness` to its score for the node where it runs. As in Pacemaker, it has no effect
/// if it is negative, or if the resource is unmanaged or active on several nodes. After `systole shutdown`, one that is not up
/// yet sticks to its former host.
final class Stickiness {
    private Stickiness() {}

    static void apply(ScoreTableBuilder builder) {
        Map<Primitive, Node> returning = FormerHosts.in(builder.situation());
        returning.entrySet().removeIf(it -> !builder.of(it.getKey()).has(it.getValue()));
        for (Resource resource : builder.inventory().topLevel())
            resource.forEachPrimitive(it -> {
                if (!returning.containsKey(it)) apply(it, builder);
            });
        returning.forEach((it, node) ->
                builder.add(
                        it,
                        node,
                        new Score(Math.max(it.options().stickiness(), 1)),
                        Cause.STICKINESS,
                        /* detail= */ ""));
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
