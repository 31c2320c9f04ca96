package io.systole.scheduler.result.hold;

import io.systole.model.Role;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.migrationhistory.MigrationState;
import io.systole.scheduler.placement.decision.FixedPlacement;
import io.systole.scheduler.placement.decision.Hold;
import io.systole.scheduler.placement.decision.HoldReason;
import io.systole.scheduler.result.replanning.PlanRestrictions;
import io.systole.scheduler.result.replanning.PlanReview;
import io.systole.scheduler.result.replanning.RunningResources;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Extends each hold to the resources that run on the same node and must stay together with the held one.
record ColocatedHolds(RunningResources running) {
    /// Extends the holds among the fixed placements that this round has found.
    /// This is one of the phases of [HoldPlanner].
    static PlanRestrictions extend(PlanReview review, PlanRestrictions found) {
        return new PlanRestrictions(
                new ColocatedHolds(review.running()).addTo(found.fixedPlacements()), found.bans());
    }

    /// Returns the placements, plus holds for the companions of each held resource, and for their companions in turn. The
    /// first placement of a resource wins.
    List<FixedPlacement> addTo(Collection<? extends FixedPlacement> placements) {
        var all = new LinkedHashMap<Primitive, FixedPlacement>();
        Deque<FixedPlacement> pending = new ArrayDeque<>(placements);
        while (!pending.isEmpty()) {
            FixedPlacement fixed = pending.poll();
            if (all.putIfAbsent(fixed.resource(), fixed) != null || !(fixed instanceof Hold hold))
                continue;
            companions(hold)
                    .forEach((partner, tiedBy) -> {
                        if (!all.containsKey(partner)) pending.add(holdWith(hold, partner, tiedBy));
                    });
        }
        return List.copyOf(all.values());
    }

    /// Returns holds for the resources that must run with a VM that can't move. Clone instances are left out: they are held only
    /// if a plan would stop or move them. A resource whose own migration decides its node is left out too.
    ///
    /// @param state the VM's unfinished migration, which keeps it on a node
    List<Hold> queuedBehind(Primitive vm, MigrationState state) {
        // Probes may find the VM on any node, so a partner on another one stays until then, too.
        List<Node> nodes =
                state instanceof MigrationState.Uncertain && !state.toProbe().isEmpty()
                        ? running.situation().nodes()
                        : List.of(state.node().orElseThrow());
        var holds = new ArrayList<Hold>();
        for (Node node : nodes) {
            var waiting =
                    new Hold(vm, node, Hold.Strength.KEEP_NODE, new HoldReason.Migration(state));
            companions(waiting)
                    .forEach((partner, tiedBy) -> {
                        if (!(partner.top() instanceof Clone) && !running.settlesMigration(partner))
                            holds.add(holdWith(waiting, partner, tiedBy));
                    });
        }
        return holds;
    }

    private static Hold holdWith(Hold hold, Primitive partner, String tiedBy) {
        return new Hold(
                partner,
                hold.node(),
                Hold.Strength.KEEP_NODE,
                new HoldReason.Accompanies(hold.resource(), tiedBy));
    }

    /// Returns the resources on the same node that must run with the held one. Each comes with the id of what ties them
    /// together: the constraint, or else the group or bundle.
    private Map<Primitive, String> companions(Hold hold) {

        var companions = new LinkedHashMap<Primitive, String>();
        for (Primitive part : replicaParts(hold.resource()))
            if (canJoin(hold, part)) companions.put(part, part.topIncludingBundle().id());
        for (Colocation colocation : running.colocations(hold.resource())) {
            if (!colocation.score().isInfinity()) continue;
            if (canUseOtherInstance(hold.resource(), colocation)) continue;
            for (Resource end : List.of(colocation.primary(), colocation.dependent())) {
                if (end.includes(hold.resource())) continue;
                end.forEachPrimitive(partner -> {
                    if (canJoin(hold, partner))
                        companions.put(
                                partner,
                                colocation.explicit()
                                        ? colocation.id()
                                        : colocation.primary().topIncludingBundle().id());
                });
            }
        }
        return companions;
    }

    /// Whether the partner can be held, and runs on the node of the hold.
    private boolean canJoin(Hold hold, Primitive partner) {
        return running.canBeHeld(partner) && running.node(partner) == hold.node();
    }

    /// Returns the container, address and connection of the bundle replica that the resource belongs to, if any. All three
    /// run on the same node.
    private static List<Primitive> replicaParts(Primitive held) {
        if (!(held.topIncludingBundle() instanceof Bundle bundle)) return List.of();
        for (var replica : bundle.replicas()) {
            var parts = new ArrayList<>(List.of(replica.container()));
            replica.address().ifPresent(parts::add);
            replica.connection().ifPresent(parts::add);
            if (parts.contains(held)) return List.copyOf(parts);
        }
        return List.of();
    }

    /// Whether the colocation's dependent can use another instance of the clone instead of the held one. That is impossible if
    /// the dependent needs a promoted instance. It is also impossible if the instances notify each other, because the dependent
    /// could move only after all notifications.
    private static boolean canUseOtherInstance(Primitive held, Colocation colocation) {
        return colocation.primary() instanceof Clone clone
                && clone.isAncestorOf(held)
                && !clone.options().notifies()
                && !colocation.dependent().includes(held)
                && colocation.primaryRole() != Role.PROMOTED;
    }
}
