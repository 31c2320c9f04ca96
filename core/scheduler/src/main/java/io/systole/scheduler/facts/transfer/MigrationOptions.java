package io.systole.scheduler.facts.transfer;

import io.systole.model.Interval;
import io.systole.model.LenientParser;
import io.systole.scheduler.facts.inventory.OperationOptions;
import io.systole.scheduler.facts.inventory.Primitive;
import java.time.Duration;
import java.util.Optional;

/// The meta-attributes that control how a failed live migration is retried. Only the policy `continuity` uses them.
///
/// | meta-attribute | default | meaning |
/// |---|---|---|
/// | `migration-attempts` | 3 | number of failures in a row, over all targets, after which the resource stays on its node for some time |
/// | `migration-backoff` | 10s | how long a target is avoided after the first failure; doubled after each further one |
/// | `migration-backoff-max` | 10min | upper limit of that time |
///
/// @param attempts at least 1
public record MigrationOptions(int attempts, Duration backOff, Duration longestBackOff) {
    private static final int ATTEMPTS = 3;
    private static final Duration BACK_OFF = Duration.ofSeconds(10);
    private static final Duration LONGEST = Duration.ofMinutes(10);

    public static MigrationOptions of(Primitive resource) {
        int attempts =
                (int)
                        LenientParser.integer(resource.meta("migration-attempts").orElse(""))
                                .orElse(ATTEMPTS);
        return new MigrationOptions(
                attempts < 1 ? ATTEMPTS : attempts,
                time(resource, "migration-backoff").orElse(BACK_OFF),
                time(resource, "migration-backoff-max").orElse(LONGEST));
    }

    /// Whether `on-fail` of `migrate_to` or `migrate_from` leaves the handling of a failure to the policy. It does so if it
    /// is `ignore` or has a default value: `restart`, or `RESET_REMOTE` for the connection to a remote node.
    public static boolean leavesFailureToPolicy(OperationOptions operation) {
        return switch (operation.onFail(/* managed= */ true)) {
            case IGNORE, RESTART, RESET_REMOTE -> true;
            case DEMOTE, RESTART_CONTAINER, BAN, BLOCK, STOP, STANDBY, FENCE -> false;
        };
    }

    private static Optional<Duration> time(Primitive resource, String name) {
        return resource.meta(name).flatMap(Interval::parse).map(Interval::toDuration);
    }
}
