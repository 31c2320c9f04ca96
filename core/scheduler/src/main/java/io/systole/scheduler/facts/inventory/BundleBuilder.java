package io.systole.scheduler.facts.inventory;

import io.systole.cib.config.ResourceDefinition.BundleDefinition;
import io.systole.cib.config.ResourceDefinition.PrimitiveDefinition;
import io.systole.model.Score;
import io.systole.scheduler.facts.inventory.Bundle.Replica;
import io.systole.scheduler.facts.inventory.ResourceBuilder.Place;
import java.util.Map;
import java.util.Optional;

/// Builds a bundle and the resources it implies: first the clone of the bundled primitive, then for each replica its
/// container, address, guest node and connection.
final class BundleBuilder {
    private static final String ATTRIBUTE_TARGET = "container-attribute-target";

    private final InventoryBuilder inventoryBuilder;
    private final ResourceBuilder builder;
    private final Bundle bundle;
    private final BundleLayout layout;
    private final BundleParts parts;
    private final Optional<Clone> inner;

    private BundleBuilder(
            InventoryBuilder inventoryBuilder,
            ResourceBuilder builder,
            Bundle bundle,
            BundleLayout layout) {
        this.inventoryBuilder = inventoryBuilder;
        this.builder = builder;
        this.bundle = bundle;
        this.layout = layout;
        this.parts = new BundleParts(layout);
        this.inner =
                layout.definition()
                        .primitive()
                        .flatMap(it -> builder.clone(parts.innerClone(it), bundle));
    }

    /// Adds the bundle, unless the definition is invalid: the cluster can't reach the bundled primitive, or the
    /// bundle is promotable and the primitive's agent is not.
    static void build(
            BundleDefinition definition,
            InventoryBuilder inventoryBuilder,
            ResourceBuilder builder) {
        var layout = BundleLayout.of(definition);
        if (!layout.isReachable()) return;
        boolean promotable = layout.promotedMax() > 0;
        if (promotable
                && definition
                        .primitive()
                        .filter(it -> !it.agent().supportsPromotion())
                        .isPresent()) {
            return;
        }
        // Lets the plan warn if fewer replicas are created than were requested.
        inventoryBuilder.noteCopies(definition.id(), layout.wanted(), layout.replicas());
        var meta = builder.meta(definition, /* parent= */ null);
        var options =
                builder.options(
                        definition,
                        /* parent= */ null,
                        meta,
                        layout.unique(),
                        /* promotable= */ false);
        int index = inventoryBuilder.nextIndex();
        var bundle = new Bundle(index, definition, meta, options, layout.perHost());
        inventoryBuilder.register(bundle);
        new BundleBuilder(inventoryBuilder, builder, bundle, layout).expand();
        // Some of Pacemaker's rules ignore the nodes that were created after a resource. The count
        // is taken again here, so that it includes the bundle's own guest nodes.
        bundle.setNodesAtCreation(inventoryBuilder.nodes().size());
    }

    /// Creates one replica for each instance of the inner clone; without one, as many as the layout says. The clone has
    /// fewer instances than that if its agent supports no unique instances, and so gets at most one for each node.
    private void expand() {
        int replicas = inner.map(clone -> clone.children().size()).orElse(layout.replicas());
        for (int replica = 0; replica < replicas; replica++) bundle.add(replica(replica));
        inner.ifPresent(clone -> {
            bundle.add(clone);
            bundle.setInner(clone);
            liftFromInstances(clone);
        });
    }

    /// Copies settings of the bundled primitive upwards: `notify` to its clone, and `container-attribute-target` to the clone
    /// and the bundle.
    private void liftFromInstances(Clone clone) {
        for (Resource instance : clone.children()) {
            if (instance.options().notifies()) clone.setOptions(clone.options().notifying());
            instance.meta(ATTRIBUTE_TARGET)
                    .ifPresent(target -> {
                        clone.mutableMeta().put(ATTRIBUTE_TARGET, target);
                        bundle.mutableMeta().put(ATTRIBUTE_TARGET, target);
                    });
        }
    }

    private Replica replica(int number) {
        var instance = inner.map(clone -> (Primitive) clone.children().get(number));
        var place = Place.in(bundle);
        var container = builder.primitive(parts.container(number), place, utilizationOf(instance));
        var addressText = layout.address(number);
        var address = addressText.map(it -> builder.primitive(parts.address(it), place));
        var connection = instance.map(inside -> connection(inside, container, number, place));
        if (addressText.isPresent() && instance.isPresent()) {
            instance.get().mutableMeta().put("external-ip", addressText.get());
        }
        return new Replica(
                number,
                container,
                address,
                addressText,
                connection,
                instance,
                connection.flatMap(Primitive::remoteNode));
    }

    /// The container needs the capacity that its primitive needs.
    private Map<String, String> utilizationOf(Optional<Primitive> instance) {
        return instance.map(inside -> builder.utilization(inside.definition())).orElse(Map.of());
    }

    /// Creates the replica's guest node and the connection to it. Both get the replica's id, or Pacemaker's substitute
    /// name if a resource already has that id.
    private Primitive connection(Primitive instance, Primitive container, int number, Place place) {
        String name = parts.replicaId(number);
        if (inventoryBuilder.resource(name).isPresent()) {
            name = BundleParts.toXmlId("pcmk-internal-" + instance.id() + "-remote-" + number);
        }
        var node = node(name);
        PrimitiveDefinition definition = parts.connection(name, number, container.id());
        var connection = builder.primitive(definition, place);
        connection.setLauncher(container);
        inventoryBuilder.link(connection, node);
        return connection;
    }

    /// Returns the guest node of this name, and creates it if needed. Its initial score of -INFINITY keeps other
    /// resources off the node.
    private Node node(String name) {
        var node = inventoryBuilder.obtainRemoteNode(name, Score.MINUS_INFINITY);
        // As in Pacemaker, a resource's initial score for this node depends on which of the two
        // was created first. So the node records the index of the next resource.
        node.markAsBundleNode(inventoryBuilder.nextIndex());
        return node;
    }
}
