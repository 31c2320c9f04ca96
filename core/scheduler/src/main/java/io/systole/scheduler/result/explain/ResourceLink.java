package io.systole.scheduler.result.explain;

import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.constraint.ConstraintIndex;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.facts.storage.StorageUse;
import java.util.Optional;

/// The constraint, group or container that ties two resources together or keeps them apart, as explanations name it.
///
/// @param id the id of the constraint, the group or the container
public record ResourceLink(Kind kind, String id) {
    public enum Kind {
        CONSTRAINT,
        GROUP,
        /// One resource runs in the other, or is its address.
        CONTAINER
    }

    /// Returns a text such as `constraint 'web-with-db'`.
    public String describe() {
        return switch (kind) {
            case CONSTRAINT ->
                    StorageUse.isSupplied(id)
                            ? "the use of the storage"
                            : "constraint '" + id + "'";
            case GROUP -> "group '" + id + "'";
            case CONTAINER -> "container '" + id + "'";
        };
    }

    static ResourceLink of(Colocation colocation) {
        if (colocation.explicit()) return new ResourceLink(Kind.CONSTRAINT, colocation.id());
        return group(colocation.dependent(), colocation.primary())
                .orElseGet(() -> new ResourceLink(Kind.CONTAINER, colocation.primary().id()));
    }

    /// Returns the link that makes `then` start after `first`.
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
