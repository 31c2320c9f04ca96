package io.systole.scheduler.facts.constraint;

import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Bundle;
import io.systole.scheduler.facts.inventory.Clone;
import io.systole.scheduler.facts.inventory.Group;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// Adds the implied colocations: between members of a group, and between a resource and the one that contains it.
final class ImpliedColocations {
    /// Pacemaker's score for a bundle's connection with its container. It is finite because a container may run on a remote
    /// node, while a connection must run on a cluster node.
    private static final Score BUNDLE_CONNECTION = new Score(10_000);

    private final Predicate<Primitive> isManaged;
    private final Consumer<Colocation> found;

    ImpliedColocations(Predicate<Primitive> isManaged, Consumer<Colocation> found) {
        this.isManaged = isManaged;
        this.found = found;
    }

    void of(Resource resource) {
        switch (resource) {
            case Primitive primitive -> colocateWithLauncher(primitive);
            case Group group -> ofGroup(group);
            case Clone clone -> clone.children().forEach(this::of);
            case Bundle bundle -> ofBundle(bundle);
        }
    }

    private void ofGroup(Group group) {
        Resource previous = null;
        for (Resource member : group.children()) {
            of(member);
            if (previous != null && group.isCollocated()) {
                add(
                        "#group-members",
                        member,
                        previous,
                        Score.INFINITY,
                        /* influence= */ member.options().critical());
            }
            previous = member;
        }
    }

    private void ofBundle(Bundle bundle) {
        for (Bundle.Replica replica : bundle.replicas()) {
            of(replica.container());
            Primitive address = replica.address().orElse(null);
            if (address != null) {
                of(address);
                add(
                        "#ip-with-container",
                        address,
                        replica.container(),
                        Score.INFINITY,
                        /* influence= */ true);
            }
            replica.connection().ifPresent(this::of);
        }
        bundle.inner().ifPresent(this::of);
    }

    /// Colocates a resource with its launcher: the VM or container that runs its guest node, or the resource that its
    /// meta-attribute `container` names. A resource that is confined to a remote or guest node gets no colocation, because
    /// it runs on that node and not beside the launcher.
    private void colocateWithLauncher(Primitive primitive) {
        if (!isManaged.test(primitive) || primitive.launcher().isEmpty()) return;
        if (Constraints.confiningConnection(primitive).isPresent()) return;
        boolean isBundleConnection = primitive.isConnection() && primitive.isBundled();
        add(
                "#resource-with-container",
                primitive,
                primitive.launcher().get(),
                isBundleConnection ? BUNDLE_CONNECTION : Score.INFINITY,
                /* influence= */ true);
    }

    /// Adds a colocation that applies in any role.
    ///
    /// @param influence whether the dependent's preferences affect the placement of the primary
    private void add(
            String id, Resource dependent, Resource primary, Score score, boolean influence) {
        found.accept(Colocation.implied(id, dependent, primary, score, influence));
    }
}
