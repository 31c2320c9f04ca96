package io.systole.scheduler.preference;

import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import io.systole.scheduler.migrationhistory.AvoidedTarget;
import io.systole.scheduler.migrationhistory.MigrationState;
import io.systole.scheduler.placement.ScoreContribution.Cause;
import io.systole.scheduler.situation.ResourceActivity;

/// Keeps a resource where an unsettled migration of it must be settled first, and away from targets to which its
/// migration has recently failed.
///
/// If a migration only has to be finished, its scores affect colocated resources as usual. What must run with a resource that
/// can't move at all is held instead, because a ban would stop it.
final class UnsettledMigrations {
    private UnsettledMigrations() {}

    static void apply(ScoreTableBuilder builder) {
        for (Resource resource : builder.inventory().topLevel())
            resource.forEachPrimitive(primitive -> {
                ResourceActivity activity = builder.situation().of(primitive);
                avoid(primitive, activity, builder);
                MigrationState state = activity.migration();
                if (activity.migrations().decidesNode() && !state.isWaiting())
                    keep(primitive, state.node().orElseThrow(), whyNotElsewhere(state), builder);
            });
    }

    /// The state's own words are about its target.
    private static String whyNotElsewhere(MigrationState state) {
        return switch (state) {
            case MigrationState.Copying _,
                    MigrationState.ArrivingUnprobed _,
                    MigrationState.AwaitingArrival _ ->
                    "it is migrating to " + state.node().orElseThrow();
            default -> state.describe();
        };
    }

    private static void avoid(
            Primitive primitive, ResourceActivity activity, ScoreTableBuilder builder) {
        for (AvoidedTarget avoidance : activity.migrations().avoided()) {
            if (activity.active().contains(avoidance.target())) continue;
            String why = "migrating it there failed; avoided until " + avoidance.until();
            builder.of(primitive).ban(avoidance.target(), Cause.MIGRATION, why);
        }
    }

    private static void keep(
            Primitive primitive, Node only, String why, ScoreTableBuilder builder) {
        for (Node node : builder.inventory().nodes())
            if (node != only) builder.of(primitive).ban(node, Cause.MIGRATION, why);
    }
}
