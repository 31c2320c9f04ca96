package io.systole.scheduler.constraint;

import io.systole.scheduler.inventory.Bundle;
import io.systole.scheduler.inventory.Clone;
import io.systole.scheduler.inventory.Collective;
import io.systole.scheduler.inventory.Group;
import io.systole.scheduler.inventory.Primitive;
import io.systole.scheduler.inventory.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Collects the colocations that apply to a resource: its own, and those of its ancestors.
///
/// A group's colocations apply to its first member as dependent and to its last member as primary, a clone's to every
/// instance, a bundle's to its containers. Lists are sorted by partner, like each resource's own.
///
/// One quirk of Pacemaker is reproduced: a second list isn't merged into the first. Instead its first element is added
/// as many times as it has elements.
public final class ColocationPartners {
    /// The progress of placement, as far as it decides which colocations count.
    public interface Progress {
        boolean isManaged(Resource resource);

        /// Whether a resource inside a bundle already represents the bundle.
        boolean representsBundle(Resource inside);

        /// The progress after all resources have been placed.
        Progress DONE =
                new Progress() {
                    @Override
                    public boolean isManaged(Resource resource) {
                        return true;
                    }

                    @Override
                    public boolean representsBundle(Resource inside) {
                        return true;
                    }
                };
    }

    private final ColocationIndex index;
    private final Progress progress;
    private final Map<Clone, List<Colocation>> clonesWithThis = new HashMap<>();

    ColocationPartners(ColocationIndex index, Progress progress) {
        this.index = index;
        this.progress = progress;
    }

    /// Adds a colocation that arises during placement.
    public void add(Colocation colocation) {
        index.add(colocation);
        clonesWithThis.clear();
    }

    /// Returns the colocations in which the resource is the dependent, the most important primary first.
    public List<Colocation> thisWith(Resource dependent) {
        if (!(dependent.parent().isPresent() || dependent instanceof Group))
            return index.thisWith(dependent);
        return new Collector(Side.DEPENDENT, dependent).collect();
    }

    /// Returns the colocations in which the resource is the primary, the most important dependent first.
    public List<Colocation> withThis(Resource primary) {
        if (!(primary.parent().isPresent() || primary instanceof Group))
            return index.withThis(primary);
        return new Collector(Side.PRIMARY, primary).collect();
    }

    /// Returns the colocations of [#withThis] whose dependent is a clone. These are few but are requested often: once for each VM
    /// that is colocated with the clone.
    public List<Colocation> clonesWithThis(Clone primary) {
        if (primary.parent().isPresent()) return clonesAmong(withThis(primary));
        return clonesWithThis.computeIfAbsent(primary, _ -> clonesAmong(index.withThis(primary)));
    }

    private static List<Colocation> clonesAmong(List<Colocation> colocations) {
        var found = new ArrayList<Colocation>(1);
        for (Colocation colocation : colocations)
            if (colocation.dependent() instanceof Clone) found.add(colocation);
        return found;
    }

    private enum Side {
        DEPENDENT,
        PRIMARY
    }

    private final class Collector {
        private final Side side;
        private final Resource subject;
        private List<Colocation> found = List.of();
        private boolean shared = true;

        Collector(Side side, Resource subject) {
            this.side = side;
            this.subject = subject;
        }

        List<Colocation> collect() {
            from(subject);
            return found;
        }

        private void from(Resource resource) {
            switch (resource) {
                case Primitive primitive -> {
                    join(own(primitive));
                    primitive.parent().ifPresent(this::from);
                }
                case Group group -> fromGroup(group);
                case Clone clone -> {
                    join(own(clone));
                    clone.parent().ifPresent(this::from);
                }
                case Bundle bundle -> {
                    if (actsForBundle(bundle)) join(own(bundle));
                }
            }
        }

        private void fromGroup(Group group) {
            if (group.children().isEmpty()) return;
            Resource representative = side == Side.DEPENDENT ? group.first() : group.last();
            if (subject == group || subject == representative) {
                join(own(group));
                group.parent().ifPresent(this::from);
                if (group.isCollocated()) fromOtherMembers(group);
            } else if (side == Side.DEPENDENT) {
                afterUnmanagedMember(group);
            }
        }

        private void fromOtherMembers(Group group) {
            for (Resource member : group.children()) {
                if (member == subject) continue;
                for (Colocation colocation : own(member))
                    if (colocation.explicit()) add(colocation);
            }
        }

        /// An unmanaged member can't pass on the group's mandatory colocations, so the members after it get them
        /// directly.
        private void afterUnmanagedMember(Group group) {
            for (Resource member : group.children()) {
                if (member == subject) return;
                if (progress.isManaged(member)) continue;
                for (Colocation colocation : own(group))
                    if (colocation.score().isInfinity()) add(colocation);
                return;
            }
        }

        private boolean actsForBundle(Bundle bundle) {
            if (subject == bundle) return true;
            for (Bundle.Replica replica : bundle.replicas())
                if (replica.container() == subject) return true;
            return bundle.isPromotable()
                    && bundle.inner().filter(inner -> isIn(inner)).isPresent()
                    && progress.representsBundle(subject);
        }

        private boolean isIn(Collective inner) {
            return inner.includes(subject);
        }

        private List<Colocation> own(Resource resource) {
            return side == Side.DEPENDENT ? index.thisWith(resource) : index.withThis(resource);
        }

        private void join(List<Colocation> others) {
            if (others.isEmpty()) return;
            if (found.isEmpty()) found = others;
            else for (int i = 0; i < others.size(); i++) add(others.getFirst());
        }

        private void add(Colocation colocation) {
            if (shared) {
                found = new ArrayList<>(found);
                shared = false;
            }
            var order =
                    side == Side.DEPENDENT
                            ? ColocationIndex.BY_PRIMARY
                            : ColocationIndex.BY_DEPENDENT;
            ColocationIndex.insert(found, colocation, order);
        }
    }
}
