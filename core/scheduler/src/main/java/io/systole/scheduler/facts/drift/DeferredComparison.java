package io.systole.scheduler.facts.drift;

import io.systole.cib.status.HistoryEntry;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;

/// A comparison of parameters that must wait until a bundle's container has been placed, because the address of the bundle's
/// connection is that of the container's host. {@link Drift#settle} makes the comparison.
public sealed interface DeferredComparison {
    Primitive connection();

    Node node();

    HistoryEntry entry();

    /// Compares an operation that was run on the connection since its start.
    record OfOperation(Primitive connection, Node node, HistoryEntry entry)
            implements DeferredComparison {}

    /// Compares a recorded failure, which is cleared if the parameters have changed.
    record OfFailure(Primitive connection, Node node, HistoryEntry entry)
            implements DeferredComparison {}
}
