package io.systole.scheduler.facts.constraint;

import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/// Indexes the colocations by dependent and by primary. Each list is sorted by the importance of the partner, and on a tie the
/// newest comes first. This is the order in which Pacemaker applies colocations.
final class ColocationIndex {
    /// Sorts by priority, the highest first. Then bundles come before clones, groups and primitives, and promotable clones
    /// before other clones.
    private static final Comparator<Resource> BY_IMPORTANCE =
            Comparator.comparingInt(Resource::priority)
                    .reversed()
                    .thenComparing(Comparator.comparingInt(ColocationIndex::kindRank).reversed())
                    .thenComparing(Comparator.comparing(ColocationIndex::isPromotable).reversed())
                    .thenComparing(Resource::id);

    static final Comparator<Colocation> BY_PRIMARY =
            Comparator.comparing(Colocation::primary, BY_IMPORTANCE);
    static final Comparator<Colocation> BY_DEPENDENT =
            Comparator.comparing(Colocation::dependent, BY_IMPORTANCE);

    /// By resource index, the colocations in which that resource is the dependent ("this resource with another").
    private final List<List<Colocation>> thisWith;

    /// By resource index, the colocations in which that resource is the primary ("another resource with this one").
    private final List<List<Colocation>> withThis;

    ColocationIndex(int resources) {
        thisWith = new ArrayList<>(Collections.nCopies(resources, List.of()));
        withThis = new ArrayList<>(thisWith);
    }

    /// Creates a copy that can be extended without changing the other index.
    ColocationIndex(ColocationIndex other) {
        thisWith = new ArrayList<>(other.thisWith);
        withThis = new ArrayList<>(other.withThis);
    }

    void add(Colocation colocation) {
        insert(thisWith, colocation.dependent(), colocation, BY_PRIMARY);
        insert(withThis, colocation.primary(), colocation, BY_DEPENDENT);
    }

    private static void insert(
            List<List<Colocation>> lists,
            Resource owner,
            Colocation colocation,
            Comparator<Colocation> order) {
        var list = new ArrayList<>(lists.get(owner.index()));
        insert(list, colocation, order);
        lists.set(owner.index(), list);
    }

    /// Inserts before the first element that isn't strictly smaller.
    static void insert(List<Colocation> list, Colocation colocation, Comparator<Colocation> order) {
        int low = 0;
        int high = list.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (order.compare(list.get(middle), colocation) < 0) low = middle + 1;
            else high = middle;
        }
        list.add(low, colocation);
    }

    List<Colocation> thisWith(Resource dependent) {
        return thisWith.get(dependent.index());
    }

    List<Colocation> withThis(Resource primary) {
        return withThis.get(primary.index());
    }

    private static boolean isPromotable(Resource resource) {
        return resource instanceof Clone clone && clone.isPromotable();
    }

    private static int kindRank(Resource resource) {
        return switch (resource) {
            case Primitive _ -> 0;
            case Group _ -> 1;
            case Clone _ -> 2;
            case Bundle _ -> 3;
        };
    }
}
