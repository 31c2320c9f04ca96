package io.systole.scheduler.facts.transfer;

import io.systole.cib.status.HistoryEntry;
import io.systole.scheduler.facts.inventory.Node;
import java.time.Instant;
import java.util.Optional;

/// A node that is avoided as a migration target for some time, because live migration of a resource to it has failed.
///
/// @param failures number of failures in a row
/// @param until    the end of the backoff
/// @param isOver   the time has passed, so the target may be tried again
/// @param hasMigratedSince the resource has migrated to another node since the last of these failures
/// @param wasRestarted the resource migrates with post-copy, and has been restarted since
/// @param lastFailure the entry of the last failure; empty once an attempt to another target has replaced it
/// @param lastingError the error of the last failure, from a record that outlasts the entry
public record AvoidedTarget(
        Node target,
        int failures,
        Instant until,
        boolean isOver,
        boolean hasMigratedSince,
        boolean wasRestarted,
        Optional<HistoryEntry> lastFailure,
        Optional<String> lastingError) {

    /// Returns the error that `systoled` has reported for the last of these failures.
    public Optional<String> error() {
        return lastFailure
                .filter(it -> it.report().isPresent())
                .flatMap(HistoryEntry::exitReason)
                .or(() -> lastingError);
    }
}
