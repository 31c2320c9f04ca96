package io.systole.scheduler.situation;

import io.systole.cib.status.HistoryEntry;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;

/// A recorded failure of a bundle's connection. Whether its parameters have changed since is known only after its
/// container has been placed, because the host's address is one of them.
public record DeferredFailure(Primitive connection, Node node, HistoryEntry lastFailure) {}
