package io.systole.scheduler.placement.colocation;

import io.systole.scheduler.facts.constraint.Colocation;
import io.systole.scheduler.facts.constraint.ColocationPartners;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Resource;
import io.systole.scheduler.placement.decision.Placements;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;

/// Finds the resources that must run on the same node as a given one, so that the node needs room for all of them.
public final class ColocatedSet {
    private final ColocationPartners partners;
    private final Placements placements;
    private final Resource origin;
    private final Deque<Resource> members = new ArrayDeque<>();
    private final BitSet known = new BitSet();

    private ColocatedSet(Resource origin, ColocationPartners partners, Placements placements) {
        this.origin = origin;
        this.partners = partners;
        this.placements = placements;
    }

    /// Returns the resource itself and all that must run on its node.
    public static List<Resource> of(
            Resource resource, ColocationPartners partners, Placements placements) {
        var set = new ColocatedSet(resource, partners, placements);
        set.collect(resource);
        return new ArrayList<>(set.members);
    }

    /// Adds the resource, and follows its mandatory colocations in both directions. As in Pacemaker, only those dependents
    /// of a clone are followed that are clones, too. Other dependents may run with any instance, and so need no room on
    /// this node.
    private void collect(Resource resource) {
        // A group stands for its members if they share a node: it is collocated, or an instance of
        // a clone.
        if (resource instanceof Group group
                && (group.isCollocated() || group.parent().isPresent())) {
            add(group);
            for (Resource member : group.children()) collect(member);
            return;
        }
        if (known.get(resource.index())) return;
        add(resource);
        for (Colocation colocation : partners.thisWith(resource))
            if (colocation.primary() != origin
                    && forcesSameNode(colocation, resource, colocation.primary()))
                collect(colocation.primary());
        var dependents =
                resource instanceof Clone clone
                        ? partners.clonesWithThis(clone)
                        : partners.withThis(resource);
        for (Colocation colocation : dependents) {
            Resource dependent = colocation.dependent();
            if (dependent != origin && forcesSameNode(colocation, dependent, resource))
                collect(dependent);
        }
    }

    private void add(Resource resource) {
        members.addFirst(resource);
        known.set(resource.index());
    }

    /// Whether the colocation is mandatory, and would decide the dependent's node once the primary is placed. It would
    /// not if it names a role that its resource won't have, or decides only which instance is promoted.
    private boolean forcesSameNode(Colocation colocation, Resource dependent, Resource primary) {
        return colocation.score().isInfinity()
                && ColocationEffect.preview(colocation, dependent, primary, placements)
                        == ColocationEffect.LOCATION;
    }
}
