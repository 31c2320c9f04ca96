package io.systole.scheduler.placement.preference;

import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.facts.situation.ResourceActivity;
import io.systole.scheduler.facts.transfer.AvoidedTarget;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;

/// Applies the state of migrations to the initial scores. A migration is *unsettled* while it is running, half done, or
/// not yet cleaned up. Its resource is then confined to the node where it is or will arrive. A resource is also banned
/// from targets to which a migration has recently failed.
///
/// If a migration only has to be finished, these bans affect colocated resources as usual. A resource that can't move at
/// all, because it is in doubt or has used up its attempts, is not confined here: the bans would stop the resources that
/// must run with it. Those resources get holds instead. A VM without attempts left also prefers its node, so that a partner
/// which has gone ahead returns there, and not to a third node.
final class UnsettledMigrations {
    private UnsettledMigrations() {}

    static void apply(ScoreTableBuilder builder) {
        for (Resource resource : builder.inventory().topLevel())
            resource.forEachPrimitive(primitive -> {
                ResourceActivity activity = builder.situation().of(primitive);
                banFailedTargets(primitive, activity, builder);
                MigrationState state = activity.migration();
                if (state instanceof MigrationState.GivenUp(Node host))
                    builder.of(primitive)
                            .add(host, Score.INFINITY, Cause.MIGRATION, state.describe());
                // A waiting resource is in doubt, or has used up its attempts.
                if (activity.migrations().decidesNode() && !state.isWaiting())
                    confineTo(
                            primitive, state.node().orElseThrow(), whyNotElsewhere(state), builder);
            });
    }

    /// Returns the reason for the bans from the other nodes. The usual description of a running migration would not fit, because
    /// it is worded for the target.
    private static String whyNotElsewhere(MigrationState state) {
        return switch (state) {
            case MigrationState.Copying _,
                    MigrationState.ArrivingUnprobed _,
                    MigrationState.AwaitingArrival _ ->
                    "it is migrating to " + state.node().orElseThrow();
            default -> state.describe();
        };
    }

    /// Bans the resource from the targets whose backoff lasts, except from a node on which it is active.
    private static void banFailedTargets(
            Primitive primitive, ResourceActivity activity, ScoreTableBuilder builder) {
        // A failed or lost resource that has to leave needs a start, not a migration.
        if (!builder.situation().isServing(primitive)
                && activity.active().stream()
                        .noneMatch(it -> builder.situation().of(it).isUsable())) return;
        for (AvoidedTarget avoidance : activity.migrations().avoided()) {
            if (activity.active().contains(avoidance.target())) continue;
            String why = "migrating it there failed; avoided until " + avoidance.until();
            builder.of(primitive).ban(avoidance.target(), Cause.MIGRATION, why);
        }
    }

    private static void confineTo(
            Primitive primitive, Node only, String why, ScoreTableBuilder builder) {
        for (Node node : builder.inventory().nodes())
            if (node != only) builder.of(primitive).ban(node, Cause.MIGRATION, why);
    }
}
