package io.systole.scheduler.status;

import io.systole.cib.status.OperationHistories;

/// Bundles the collaborators that [HistoryReader] and [HistoryReplay] need: the state so far, the histories of all nodes, and the
/// rules for failures and migrations.
record HistoryContext(
        SituationBuilder builder,
        OperationHistories status,
        RecoveryRequests requests,
        FailureCounts counts,
        FailureExpiry expiry,
        ProbedMigrations migrations) {}
