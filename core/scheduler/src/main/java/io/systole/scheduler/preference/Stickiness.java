package io.systole.scheduler.preference;

import io.systole.model.NodeName;
import io.systole.model.Score;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.placement.ScoreContribution.Cause;
import java.util.List;
import java.util.Optional;

/// Adds each resource's `resource-stickiness` to its score for the node where it runs. As in Pacemaker, it has no effect
/// if it is negative, or if the resource is unmanaged or active on several nodes.
final class Stickiness {
    private Stickiness() {}

    static void apply(ScoreTableBuilder builder) {
        for (Resource resource : builder.inventory().topLevel())
            resource.forEachPrimitive(primitive -> apply(primitive, builder));
        builder.inventory()
                .options()
                .shutdown()
                .filter(it -> it.isReturning(builder.inventory().now()))
                .ifPresent(shutdown ->
                        shutdown.ran()
                                .forEach((host, ran) -> applyAfterShutdown(host, ran, builder)));
    }

    /// After `systole shutdown`, a resource sticks to its former host as if it still ran there.
    private static void applyAfterShutdown(
            NodeName host, List<String> ran, ScoreTableBuilder builder) {
        Optional<Node> node = builder.inventory().node(host.value());
        for (String id : ran)
            for (Primitive it :
                    builder.inventory().resource(id).map(Resource::primitives).orElse(List.of()))
                if (node.isPresent()
                        && !builder.situation().of(it).isActive()
                        && builder.of(it).has(node.get()))
                    builder.add(
                            it,
                            node.get(),
                            new Score(Math.max(it.options().stickiness(), 1)),
                            Cause.STICKINESS,
                            /* detail= */ "");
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
