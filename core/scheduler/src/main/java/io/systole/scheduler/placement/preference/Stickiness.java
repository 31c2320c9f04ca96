package io.systole.scheduler.placement.preference;

import io.systole.cib.config.RequestedLocation;
import io.systole.model.Behavior;
import io.systole.model.Score;
import io.systole.scheduler.facts.constraint.Inseparables;
import io.systole.scheduler.facts.constraint.Location;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.FormerHosts;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Adds each resource's `resource-stickiness` to its score for the node where it runs. As in Pacemaker, it has no effect
/// if it is negative, or if the resource is unmanaged or active on several nodes. After `systole shutdown`, one that is not up
/// yet sticks to its former host.
final class Stickiness {
    /// The most that counts during a requested move, so that it works with `INFINITY`, too.
    private static final int WHILE_MOVING = 1000;

    private Stickiness() {}

    static void apply(ScoreTableBuilder builder) {
        Map<Primitive, Node> returning = FormerHosts.in(builder.situation());
        returning.entrySet().removeIf(it -> !builder.of(it.getKey()).has(it.getValue()));
        Set<Primitive> moving = moving(builder);
        for (Resource resource : builder.inventory().topLevel())
            resource.forEachPrimitive(it -> {
                if (!returning.containsKey(it)) apply(it, moving.contains(it), builder);
            });
        returning.forEach((it, node) ->
                builder.add(
                        it,
                        node,
                        new Score(Math.max(it.options().stickiness(), 1)),
                        Cause.STICKINESS,
                        /* detail= */ ""));
    }

    /// Returns the resources that `migrate` or `undrain` moves, with those that must come along.
    private static Set<Primitive> moving(ScoreTableBuilder builder) {
        var moving = new HashSet<Primitive>();
        if (!builder.inventory().policy().has(Behavior.MOVE_DESPITE_STICKINESS)) return moving;
        for (Location it : builder.constraints().locations())
            if (it.id().startsWith(RequestedLocation.PREFER)
                    && it.nodeScores().stream()
                            .anyMatch(at ->
                                    at.score().toString().equals(RequestedLocation.MOVE_SCORE)))
                it.resource()
                        .forEachPrimitive(part ->
                                moving.addAll(Inseparables.of(part, builder.constraints())));
        return moving;
    }

    private static void apply(Primitive primitive, boolean isMoving, ScoreTableBuilder builder) {
        int stickiness =
                Math.min(
                        primitive.options().stickiness(),
                        isMoving ? WHILE_MOVING : Integer.MAX_VALUE);
        var active = builder.situation().of(primitive).active();
        if (stickiness < 1 || active.size() != 1 || !builder.isManaged(primitive)) return;
        Node node = active.getFirst();
        // In an asymmetric cluster, stickiness must not open a node that no location allows.
        if (!builder.inventory().options().symmetric() && !builder.of(primitive).has(node)) return;
        builder.add(primitive, node, new Score(stickiness), Cause.STICKINESS, /* detail= */ "");
    }
}
