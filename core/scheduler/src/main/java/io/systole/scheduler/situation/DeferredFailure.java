package io.systole.scheduler.situation;

import io.systole.cib.status.HistoryEntry;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;

/// A recorded failure of a bundle's connection. The address of the container's host is a parameter of the connection. So only
/// after the container has been placed is it known whether the parameters have changed since the failure.
public record DeferredFailure(Primitive connection, Node node, HistoryEntry lastFailure) {}
