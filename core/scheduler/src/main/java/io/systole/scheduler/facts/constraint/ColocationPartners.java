package io.systole.scheduler.facts.constraint;

import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Collects the colocations that apply to a resource: its own, and those of its ancestors.
///
/// Where a group is the dependent, the colocation applies to the group's first member; where it is the primary, to the last
/// member. A clone's colocations apply to every instance, and a bundle's to its containers. All lists are sorted by the
/// importance of the partner.
///
/// One quirk of Pacemaker is reproduced: if a resource already has colocations, those of an ancestor are not merged in. Instead
/// the ancestor's first colocation is added once for each of its colocations: `[a]` and `[b, c]` give `a`, `b` and `b`.
public final class ColocationPartners {
    /// The progress of placement, as far as it decides which colocations count.
    public interface Progress {
        boolean isManaged(Resource resource);

        /// Whether a promotable bundle's colocations apply to this resource inside the bundle yet. They apply to the inner
        /// clone once its roles are being chosen, and to an instance once it is placed.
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
        if (dependent.parent().isEmpty() && !(dependent instanceof Group))
            return index.thisWith(dependent);
        return new Collector(Side.DEPENDENT, dependent).collect();
    }

    /// Returns the colocations in which the resource is the primary, the most important dependent first.
    public List<Colocation> withThis(Resource primary) {
        if (primary.parent().isEmpty() && !(primary instanceof Group))
            return index.withThis(primary);
        return new Collector(Side.PRIMARY, primary).collect();
    }

    /// Returns the colocations of [#withThis] whose dependent is a clone. The short list is cached, because it is requested once
    /// for each VM that is colocated with `primary`.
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

    /// The part that a resource plays in the colocations that are collected.
    private enum Side {
        DEPENDENT,
        PRIMARY
    }

    /// Collects the colocations for one resource, the subject, by walking up from the subject through its ancestors.
    private final class Collector {
        private final Side side;
        private final Resource subject;
        private List<Colocation> found = List.of();

        /// Whether `found` may still be a list of the index, which must be copied before it is changed.
        private boolean needsCopy = true;

        Collector(Side side, Resource subject) {
            this.side = side;
            this.subject = subject;
        }

        List<Colocation> collect() {
            collectFrom(subject);
            return found;
        }

        private void collectFrom(Resource resource) {
            switch (resource) {
                case Primitive _, Clone _ -> {
                    addAsPacemaker(own(resource));
                    resource.parent().ifPresent(this::collectFrom);
                }
                case Group group -> fromGroup(group);
                case Bundle bundle -> {
                    if (actsForBundle(bundle)) addAsPacemaker(own(bundle));
                }
            }
        }

        /// Adds the group's colocations if the subject is the group, or the member that represents it.
        private void fromGroup(Group group) {
            if (group.children().isEmpty()) return;
            Resource representative = side == Side.DEPENDENT ? group.first() : group.last();
            if (subject == group || subject == representative) {
                addAsPacemaker(own(group));
                group.parent().ifPresent(this::collectFrom);
                if (group.isCollocated()) fromOtherMembers(group);
            } else if (side == Side.DEPENDENT) {
                afterUnmanagedMember(group);
            }
        }

        /// Adds the configured colocations of the other members, which concern the whole group because its members share a
        /// node.
        private void fromOtherMembers(Group group) {
            for (Resource member : group.children()) {
                if (member == subject) continue;
                for (Colocation colocation : own(member))
                    if (colocation.explicit()) add(colocation);
            }
        }

        /// An unmanaged member can't pass on the group's mandatory colocations, so the later members get these colocations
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

        /// Whether the bundle's colocations apply to the subject. They apply to the bundle and its containers. In a
        /// promotable bundle they also apply to the inner clone and its instances, once placement has come so far that they
        /// can affect the roles.
        private boolean actsForBundle(Bundle bundle) {
            if (subject == bundle) return true;
            for (Bundle.Replica replica : bundle.replicas())
                if (replica.container() == subject) return true;
            return bundle.isPromotable()
                    && bundle.inner().filter(it -> it.includes(subject)).isPresent()
                    && progress.representsBundle(subject);
        }

        private List<Colocation> own(Resource resource) {
            return side == Side.DEPENDENT ? index.thisWith(resource) : index.withThis(resource);
        }

        /// Adds a list of colocations, with the quirk that the class comment describes.
        private void addAsPacemaker(List<Colocation> others) {
            if (others.isEmpty()) return;
            if (found.isEmpty()) found = others;
            else for (int i = 0; i < others.size(); i++) add(others.getFirst());
        }

        private void add(Colocation colocation) {
            if (needsCopy) {
                found = new ArrayList<>(found);
                needsCopy = false;
            }
            var order =
                    side == Side.DEPENDENT
                            ? ColocationIndex.BY_PRIMARY
                            : ColocationIndex.BY_DEPENDENT;
            ColocationIndex.insert(found, colocation, order);
        }
    }
}
