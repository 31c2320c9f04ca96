package io.systole.scheduler.facts.situation;

import io.systole.cib.status.HistoryEntry;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;

/// A failed start or monitor of a bundle's connection, for which the decision whether to clear it is deferred until after
/// placement. A failure is cleared if the resource's parameters have changed since. One parameter of this connection is the
/// address of the container's host, which is known only when the container has been placed.
///
/// @param node the node whose history has the failure: the one that ran the connection, not the bundle's guest node
public record DeferredFailure(Primitive connection, Node node, HistoryEntry lastFailure) {}
