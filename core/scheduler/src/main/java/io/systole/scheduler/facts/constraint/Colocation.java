package io.systole.scheduler.facts.constraint;

import io.systole.model.Role;
import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Resource;

/// A resolved colocation constraint: the dependent should run where the primary runs, or elsewhere if the score is negative.
///
/// @param attribute     nodes with the same value of this attribute count as one place (`#uname` by default)
/// @param dependentRole UNKNOWN: any
/// @param primaryRole   UNKNOWN: any
/// @param influence     the dependent's preferences affect the placement of the primary
/// @param explicit      configured, not implied by a group or container
public record Colocation(
        String id,
        Resource dependent,
        Resource primary,
        Score score,
        String attribute,
        Role dependentRole,
        Role primaryRole,
        boolean influence,
        boolean explicit) {
    /// Creates a colocation that is not configured. It applies to the same node, in any role.
    public static Colocation implied(
            String id, Resource dependent, Resource primary, Score score, boolean influence) {
        Role any = Role.UNKNOWN;
        return new Colocation(
                id,
                dependent,
                primary,
                score,
                "#uname",
                any,
                any,
                influence,
                /* explicit= */ false);
    }

    /// Returns the other side, for a resource to which this colocation applies. The resource's own side may be the resource
    /// itself, an ancestor, or another member of its group.
    public Resource partnerOf(Resource resource) {
        boolean isPrimary =
                primary.includes(resource)
                        || (!dependent.includes(resource) && primary.top() == resource.top());
        return isPrimary ? dependent : primary;
    }

    /// Sets of colocations are built in each planning round, and these two parts tell them apart.
    @Override
    public int hashCode() {
        return 31 * dependent.index() + primary.index();
    }
}
