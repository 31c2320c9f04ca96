package io.systole.scheduler.situation;

import io.systole.cib.status.HistoryEntry;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;

/// A failed operation of a resource on a node, as the status lists it.
///
/// @param masked a probe whose failure only means that the resource isn't installed there
public record FailedOperation(Primitive resource, Node node, HistoryEntry entry, boolean masked) {}
