package io.systole.scheduler.result.ban;

import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.situation.Situation;
import io.systole.scheduler.placement.decision.Assignment;
import io.systole.scheduler.placement.decision.BanReason;
import io.systole.scheduler.placement.decision.FixedPlacement;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.Holds;
import io.systole.scheduler.result.replanning.PlanRestrictions;
import io.systole.scheduler.result.replanning.PlanReview;
import io.systole.scheduler.result.replanning.RunningResources;
import java.util.ArrayList;
import java.util.List;

/// Adds the bans that follow from holds and colocations. If web is held on node1, a resource that must not run with web is banned
/// from node1. A stopped resource that web must run with is banned from all other nodes.
public record PlacementBans(Situation situation, Assignment assignment, RunningResources running) {
    /// Returns the restrictions that this round has `found` so far, with the bans that follow from them and from earlier
    /// rounds.
    public static PlanRestrictions extend(PlanReview review, PlanRestrictions found) {
        var bans = new PlacementBans(review.situation(), review.assignment(), review.running());
        return found.withBans(bans.bansFor(found.addedTo(review.holds())));
    }

    private List<Holds.Ban> bansFor(Holds holds) {
        var bans = new ArrayList<Holds.Ban>();
        for (FixedPlacement hold : holds.all())
            for (Colocation colocation : running.colocations(hold.resource())) {
                if (colocation.score().isMinusInfinity())
                    keepOff(colocation, hold.resource(), hold.node(), bans);
                if (isStartedElsewhere(colocation, hold))
                    bans.addAll(banFromAllBut(hold.node(), (Primitive) colocation.primary(), hold));
            }
        for (Primitive it : situation.primitives())
            if (!situation.of(it).managed())
                for (Colocation colocation : running.colocations(it))
                    if (colocation.score().isMinusInfinity())
                        situation
                                .of(it)
                                .active()
                                .forEach(node -> keepOff(colocation, it, node, bans));
        return bans;
    }

    /// Bans resources from the node of one that is held or unmanaged, if the plan moves them there although they must not run with it.
    private void keepOff(
            Colocation colocation, Primitive staying, Node node, List<Holds.Ban> bans) {
        for (Resource end : List.of(colocation.primary(), colocation.dependent())) {
            if (end.includes(staying)) continue;
            end.forEachPrimitive(other -> {
                if (assignment.isOn(other, node) && !situation.isActiveOn(other, node))
                    bans.add(new Holds.Ban(other, node, new BanReason.Excluded(staying)));
            });
        }
    }

    /// Whether the colocation's primary is down, and the plan starts it on another node although it could start on the node of
    /// the held dependent.
    private boolean isStartedElsewhere(Colocation colocation, FixedPlacement hold) {
        return colocation.score().isInfinity()
                && hold instanceof Hold
                && colocation.dependent() == hold.resource()
                && colocation.primary() instanceof Primitive primary
                && !situation.of(primary).isActive()
                && assignment.isOn(primary, node -> node != hold.node())
                && assignment.of(hold.node()).isUsable()
                && !assignment.scores(primary).of(hold.node()).isNegative();
    }

    private List<Holds.Ban> banFromAllBut(Node only, Primitive resource, FixedPlacement hold) {
        return situation.nodes().stream()
                .filter(node -> node != only)
                .map(node ->
                        new Holds.Ban(
                                resource, node, new BanReason.NeededElsewhere(hold.resource())))
                .toList();
    }
}
