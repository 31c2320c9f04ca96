package io.systole.scheduler.placement.preference;

import io.systole.scheduler.facts.constraint.Constraints;
import io.systole.scheduler.facts.constraint.Location;
import io.systole.scheduler.facts.constraint.TicketEffect;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.inventory.ResourceDiscovery;
import io.systole.scheduler.facts.situation.ScoreChange;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Holds;
import io.systole.scheduler.placement.decision.ScoreContribution.Cause;
import io.systole.scheduler.placement.decision.ScoreTables;

/// Calculates the initial score of every resource for every node, as the input of placement. Scores are added in the same order
/// as in Pacemaker, which matters if sums reach infinity.
public final class Preferences {
    private Preferences() {}

    public static ScoreTables gather(
            Inventory inventory, Situation situation, Constraints constraints, Holds holds) {
        var builder = new ScoreTableBuilder(inventory, situation, constraints);
        // These changes follow from the histories, such as the ban after a hard error.
        for (ScoreChange change : situation.scoreChanges()) apply(change, builder);
        for (TicketEffect effect : constraints.ticketEffects()) apply(effect, builder);
        // With `resource-discovery=exclusive`, a resource may use only the nodes that such
        // locations name.
        for (Location location : constraints.locations().reversed())
            if (location.discovery() == ResourceDiscovery.EXCLUSIVE)
                builder.markExclusive(location.resource());

        // Resources with `on-drain=stop` stay stopped while their node is drained.
        DrainStops.apply(builder);
        // With `shutdown-lock`, resources wait for the return of a node that was shut down.
        var locks = ShutdownLocks.apply(builder);
        LocationScores.apply(builder);
        Stickiness.apply(builder);
        FailureThresholds.applyWithExclusiveDiscovery(builder);
        // Some resources, such as fence devices, can't run on remote or guest nodes.
        NodeKindLimits.apply(builder);
        // A resource whose migration is not over is confined to the node where it is or will
        // arrive.
        UnsettledMigrations.apply(builder);
        for (Holds.Ban ban : holds.bans())
            builder.of(ban.resource()).ban(ban.node(), Cause.HOLD, ban.reason().describe());
        return new ScoreTables(
                builder.tables(), builder.exclusive(), locks.held(), locks.obsolete(), holds);
    }

    private static void apply(ScoreChange change, ScoreTableBuilder builder) {
        switch (change) {
            case ScoreChange.Add(var resource, var node, var score, var reason) ->
                    builder.addDeep(resource, node, score, Cause.HISTORY, reason);
            case ScoreChange.AddEverywhere(var resource, var score, var reason) ->
                    builder.inventory()
                            .nodes()
                            .forEach(node ->
                                    builder.addDeep(resource, node, score, Cause.HISTORY, reason));
            case ScoreChange.BanFromAll(var resource, var reason) ->
                    builder.banEverywhere(resource, Cause.HISTORY, reason);
        }
    }

    private static void apply(TicketEffect effect, ScoreTableBuilder builder) {
        switch (effect) {
            case TicketEffect.Ban(Resource resource, var ticket) ->
                    builder.banEverywhere(resource, Cause.TICKET, ticket);
            // A freeze changes no score.
            case TicketEffect.Freeze _ -> {}
        }
    }
}
