package io.systole.scheduler.result.explain;

import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// The primitives that a resource's name stands for in `why-not`: one primitive, the members of a group, or copies. A copy is an
/// instance of a clone or a replica of a bundle.
///
/// @param collective the named resource, or the clone or bundle that the named copies belong to
/// @param name       the name to use in messages
/// @param all        one primitive for each copy; for a group, its members
/// @param most       how many copies there may be
record NamedInstances(Resource collective, String name, List<Primitive> all, int most) {

    /// Whether these are copies of one thing, any of which will do.
    boolean isMany() {
        return collective instanceof Clone || collective instanceof Bundle;
    }

    static NamedInstances of(Resource resource) {
        return switch (resource) {
            case Primitive primitive ->
                    new NamedInstances(
                            primitive, primitive.id(), List.of(primitive), /* most= */ 1);
            case Group group ->
                    new NamedInstances(group, group.id(), group.members(), /* most= */ 1);
            case Clone clone -> of(clone, clone.baseId(), _ -> true);
            case Bundle bundle -> {
                var containers = bundle.replicas().stream().map(Bundle.Replica::container).toList();
                yield new NamedInstances(bundle, bundle.id(), containers, containers.size());
            }
        };
    }

    /// Returns all copies of a cloned resource, or of a member of a cloned group. `bareName` is the id without instance number.
    static NamedInstances of(Resource instance, String bareName) {
        if (instance.isBundled()) return of(instance.topIncludingBundle());
        return instance.top() instanceof Clone clone
                ? of(
                        clone,
                        bareName,
                        it -> it.baseId().equals(bareName) || instance instanceof Group)
                : of(instance);
    }

    /// Represents each instance of the clone by its first primitive that is `meant`.
    private static NamedInstances of(Clone clone, String name, Predicate<Primitive> meant) {
        var found = new ArrayList<Primitive>();
        for (Resource instance : clone.children())
            instance.primitives().stream().filter(meant).findFirst().ifPresent(found::add);
        return new NamedInstances(clone, name, found, clone.copies().max());
    }
}
