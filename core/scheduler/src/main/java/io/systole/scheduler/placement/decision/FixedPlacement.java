package io.systole.scheduler.placement.decision;

import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;
import java.util.Optional;

/// Fixes the node of a resource before placement begins, whatever scores and colocations say.
public sealed interface FixedPlacement permits Hold, DirectedMove {
    Primitive resource();

    Node node();

    /// Returns the reason as a clause for messages, in which "it" is the resource.
    String because();

    /// Returns the other resource for whose sake the node is fixed, if the reason names one.
    Optional<Primitive> relatedResource();
}
