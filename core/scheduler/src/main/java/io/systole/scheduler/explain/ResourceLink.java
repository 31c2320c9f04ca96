package io.systole.scheduler.explain;

import io.systole.scheduler.constraint.Colocation;
import io.systole.scheduler.constraint.ConstraintIndex;
import io.systole.scheduler.inventory.Group;
import io.systole.scheduler.inventory.Resource;
import java.util.Optional;

/// What makes two resources stay together, or apart.
///
/// @param id of the constraint or the group; of what lives in a container, the container's
public record ResourceLink(Kind kind, String id) {
    public enum Kind {
        CONSTRAINT,
        GROUP,
        /// The one lives in the other, or is its address.
        CONTAINER
    }

    /// `constraint 'web-with-db'`.
    public String describe() {
        return switch (kind) {
            case CONSTRAINT -> "constraint '" + id + "'";
            case GROUP -> "group '" + id + "'";
            case CONTAINER -> "container '" + id + "'";
        };
    }

    static ResourceLink of(Colocation colocation) {
        if (colocation.explicit()) return new ResourceLink(Kind.CONSTRAINT, colocation.id());
        return group(colocation.dependent(), colocation.primary())
                .orElseGet(() -> new ResourceLink(Kind.CONTAINER, colocation.primary().id()));
    }

    /// What makes `then` start after `first`.
    static Optional<ResourceLink> order(Resource first, Resource then, ConstraintIndex index) {
        return group(first, then)
                .filter(_ -> first.index() < then.index())
                .or(() ->
                        index.anyOrdering(first, then)
                                .map(id -> new ResourceLink(Kind.CONSTRAINT, id)));
    }

    private static Optional<ResourceLink> group(Resource one, Resource other) {
        return one.parent()
                .filter(parent -> parent instanceof Group && parent.isAncestorOf(other))
                .map(group -> new ResourceLink(Kind.GROUP, group.baseId()));
    }
}
