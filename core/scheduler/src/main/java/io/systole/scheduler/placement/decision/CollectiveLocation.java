package io.systole.scheduler.placement.decision;

import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import io.systole.scheduler.facts.inventory.Resource;
import java.util.Optional;
import java.util.function.Function;

/// Determines the node of a group, clone or bundle from the nodes of its primitives.
final class CollectiveLocation {
    private Optional<Node> shared = Optional.empty();
    private boolean scattered;

    private CollectiveLocation() {}

    /// The node that all placed primitives share; empty if there is none or more than one.
    static Optional<Node> shared(Resource resource, Function<Primitive, Optional<Node>> node) {
        if (resource instanceof Primitive primitive) return node.apply(primitive);
        var found = new CollectiveLocation();
        resource.forEachPrimitive(primitive -> node.apply(primitive).ifPresent(found::note));
        return found.scattered ? Optional.empty() : found.shared;
    }

    private void note(Node node) {
        if (shared.isPresent() && shared.get() != node) scattered = true;
        shared = Optional.of(node);
    }
}
