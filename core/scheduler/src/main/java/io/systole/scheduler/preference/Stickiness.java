package io.systole.scheduler.preference;

import io.systole.model.Score;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.placement.ScoreContribution.Cause;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Adds each resource's `resource-stickiness` to its score for the node where it runs. As in Pacemaker, it has no effect
/// if it is negative, or if the resource is unmanaged or active on several nodes.
final class Stickiness {
    private Stickiness() {}

    static void apply(ScoreTableBuilder builder) {
        Map<Primitive, Node> returning = returning(builder);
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

    /// After `systole shutdown`, a resource that is not up yet sticks to its former host as if it still ran there.
    private static Map<Primitive, Node> returning(ScoreTableBuilder builder) {
        var inventory = builder.inventory();
        var hosts = new LinkedHashMap<Primitive, Node>();
        var shutdown = inventory.options().shutdown().filter(it -> it.isReturning(inventory.now()));
        if (shutdown.isEmpty()) return hosts;
        for (var ran : shutdown.get().ran().entrySet()) {
            Node node = inventory.node(ran.getKey().value()).orElse(null);
            if (node == null) continue;
            for (String id : ran.getValue())
                for (Primitive it :
                        inventory.resource(id).map(Resource::primitives).orElse(List.of()))
                    if (!builder.situation().isServing(it) && builder.of(it).has(node))
                        hosts.put(it, node);
        }
        return hosts;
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
