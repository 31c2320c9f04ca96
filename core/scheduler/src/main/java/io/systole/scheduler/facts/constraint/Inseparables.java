package io.systole.scheduler.facts.constraint;

import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;

/// Finds the primitives that mandatory colocations or a group keep on one node with a resource. Clones are left out, because
/// each node can have an instance. Unlike `ColocatedSet`, this does not depend on how far placement has come.
public final class Inseparables {
    private Inseparables() {}

    /// Returns the resource, followed by the others that are meant to run.
    public static List<Primitive> of(Primitive resource, Constraints constraints) {
        var found = new LinkedHashSet<Primitive>();
        var open = new ArrayDeque<>(List.of(resource));
        while (!open.isEmpty()) {
            Primitive next = open.poll();
            if (next.top() instanceof Clone || constraints.isSwitchedOff(next) || !found.add(next))
                continue;
            for (Resource owner : next.lineage()) {
                for (Colocation it : constraints.thisWith(owner))
                    if (binds(it)) open.addAll(it.primary().primitives());
                for (Colocation it : constraints.withThis(owner))
                    if (binds(it)) open.addAll(it.dependent().primitives());
            }
        }
        return List.copyOf(found);
    }

    private static boolean binds(Colocation colocation) {
        return colocation.score().isInfinity() && colocation.attribute().equals("#uname");
    }
}
