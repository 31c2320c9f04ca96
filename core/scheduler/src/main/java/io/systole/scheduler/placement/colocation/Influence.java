package io.systole.scheduler.placement.colocation;

import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.decision.Placements;

/// Decides whether the node preferences of a colocation's dependent may affect the placement of its primary.
public record Influence(Placements placements) {
    public boolean affectsPrimary(Colocation colocation) {
        return affectsPrimary(colocation, colocation.primary());
    }

    /// Whether the dependent's preferences count for this primary. With `influence=false` they don't move a primary that is
    /// active. As in Pacemaker, the connection of a bundle does not move its healthy container either.
    ///
    /// @param primary the instance of the primary in question
    public boolean affectsPrimary(Colocation colocation, Resource primary) {
        if (!colocation.influence() && placements.isActive(primary)) return false;
        // A dependent with a hold (`keepsRole`) stays where it is, so the instances on other nodes
        // need not make way for it.
        if (primary.top() instanceof Clone && placements.keepsRole(colocation.dependent()))
            return false;
        return !isBundleConnection(colocation.dependent())
                || !placements.runsWithoutFailure(primary);
    }

    private static boolean isBundleConnection(Resource resource) {
        return resource instanceof Primitive primitive
                && primitive.isBundled()
                && primitive.isConnection();
    }
}
