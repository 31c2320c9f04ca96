package io.systole.scheduler.status;

import io.systole.cib.status.OperationHistories;

/// What is needed to read any history: the state so far, what is known of other nodes, and the rules.
record HistoryContext(
        SituationBuilder builder,
        OperationHistories status,
        RecoveryRequests requests,
        FailureCounts counts,
        FailureExpiry expiry,
        ProbedMigrations migrations) {}
