package io.systole.scheduler.facts.transfer;

import io.systole.model.Behavior;
import io.systole.model.Policy;
import io.systole.scheduler.facts.inventory.Primitive;
import java.time.Duration;

/// Computes the timeout of `migrate_to` and `migrate_from`.
///
/// Pacemaker uses the configured timeout, 20 s by default. Under `continuity` a VM gets a minute, plus a second for every 32 MiB
/// of its memory (`memory` in its utilization, in MiB). If the configured timeout is longer, it is used instead. The time doubles
/// with each failed attempt, up to an hour.
public final class TransferTimeout {
    private static final Duration LEAST = Duration.ofMinutes(1);
    private static final Duration MOST = Duration.ofHours(1);
    private static final int MEBIBYTES_PER_SECOND = 32;

    private TransferTimeout() {}

    /// @param failures how many of its live migrations have failed in a row, to any target
    public static Duration of(
            Policy policy, Primitive resource, Duration configured, int failures) {
        if (!policy.has(Behavior.GROW_MIGRATION_TIMEOUT)) return configured;
        long copying = 1000L * resource.memory() / MEBIBYTES_PER_SECOND;
        long limit = Math.max(configured.toMillis(), LEAST.toMillis() + copying);
        long most = Math.max(configured.toMillis(), MOST.toMillis());
        for (int i = 0; i < failures && limit < most; i++) limit *= 2;
        return Duration.ofMillis(Math.min(limit, most));
    }
}
