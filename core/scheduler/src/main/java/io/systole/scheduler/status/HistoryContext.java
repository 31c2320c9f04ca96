package io.systole.scheduler.status;

import io.systole.scheduler.migrationhistory.StatusIndex;

/// What is needed to read any history: the state so far, what is known of other nodes, and the rules.
record HistoryContext(
        SituationBuilder builder,
        StatusIndex status,
        RecoveryRequests requests,
        FailureCounts counts,
        FailureExpiry expiry,
        MigrationPolicy migrationPolicy) {}
