package io.systole.scheduler.placement.colocation;

import io.systole.model.Role;
import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.decision.Placements;

/// The effect that a colocation has on its dependent at the current point of placement.
enum ColocationEffect {
    /// The colocation has no effect now: its primary is not placed yet, its dependent already is, or the roles don't match.
    NOTHING,
    /// The colocation affects the choice of a node for the dependent.
    LOCATION,
    /// The dependent is a promotable instance that is already placed, so the colocation affects the choice of its role.
    ROLE;

    /// Returns the effect under the placements so far.
    static ColocationEffect of(
            Colocation colocation, Resource dependent, Resource primary, Placements placements) {
        if (placements.isUnassigned(primary)) return NOTHING;
        Resource instance = insideOf(dependent);
        if (decidesRole(colocation, instance, placements)) return ROLE;
        if (!placements.isUnassigned(dependent)) return NOTHING;
        return fitsRoles(colocation, instance, insideOf(primary), placements) ? LOCATION : NOTHING;
    }

    /// Returns the effect as if the primary were placed and the dependent were not.
    static ColocationEffect preview(
            Colocation colocation, Resource dependent, Resource primary, Placements placements) {
        Resource instance = insideOf(dependent);
        if (decidesRole(colocation, instance, placements)) return ROLE;
        return fitsRoles(colocation, instance, insideOf(primary), placements) ? LOCATION : NOTHING;
    }

    /// Whether the colocation names the promoted or unpromoted role of a promotable instance that has its node already.
    private static boolean decidesRole(
            Colocation colocation, Resource instance, Placements placements) {
        boolean namesRole = !colocation.dependentRole().below(Role.UNPROMOTED);
        return namesRole && isPromotable(instance) && !placements.isUnassigned(instance);
    }

    /// Whether both resources will have the roles that the colocation names. `UNKNOWN` stands for any role.
    private static boolean fitsRoles(
            Colocation colocation, Resource dependent, Resource primary, Placements placements) {
        return fits(colocation.dependentRole(), dependent, placements)
                && fits(colocation.primaryRole(), primary, placements);
    }

    private static boolean fits(Role wanted, Resource resource, Placements placements) {
        return wanted == Role.UNKNOWN || wanted == placements.nextRole(resource);
    }

    private static boolean isPromotable(Resource instance) {
        return instance.parent()
                .filter(parent ->
                        parent.options().promotable()
                                || (parent instanceof Clone clone && clone.isPromotable()))
                .isPresent();
    }

    /// For a bundle's container, returns the resource inside, because that has the role. Returns any other resource itself.
    static Resource insideOf(Resource resource) {
        if (resource.parent().orElse(null) instanceof Bundle bundle)
            for (Bundle.Replica replica : bundle.replicas())
                if (replica.container() == resource && replica.instance().isPresent())
                    return replica.instance().get();
        return resource;
    }
}
