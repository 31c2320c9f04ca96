package io.systole.scheduler.placement;

import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import java.util.Optional;

/// Fixes the node of a resource before placement begins, whatever scores and colocations say.
public sealed interface FixedPlacement permits Hold, DirectedMove {
    Primitive resource();

    Node node();

    /// The reason in words, without a subject.
    String because();

    /// The other resource for which it is made, if the reason names one.
    Optional<Primitive> relatedResource();
}
