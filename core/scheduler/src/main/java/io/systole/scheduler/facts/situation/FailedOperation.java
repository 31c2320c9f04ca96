package io.systole.scheduler.facts.situation;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.Primitive;

/// A failed operation of a resource on a node, as the status lists it.
///
/// @param masked a probe whose failure only means that the resource isn't installed there
public record FailedOperation(Primitive resource, Node node, HistoryEntry entry, boolean masked) {
    /// Whether a probe has failed because the agent, or its configuration, doesn't exist on the node. Such a failure is *masked*:
    /// it only shows that the resource doesn't run there.
    public static boolean isMaskedProbe(HistoryEntry entry) {
        return entry.isProbe()
                && (entry.exitCode() == ExitCode.NOT_INSTALLED
                        || entry.exitCode() == ExitCode.INVALID_PARAMETER
                        || entry.status() == ExecutionStatus.NOT_INSTALLED.code());
    }
}
