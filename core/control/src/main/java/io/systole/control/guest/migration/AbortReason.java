package io.systole.control.guest.migration;

import io.systole.cib.status.MigrationReport;
import io.systole.scheduler.facts.storage.Replication;
import io.systole.scheduler.facts.transfer.UrgentWork;
import java.time.Duration;
import java.util.Locale;

/// The reason why `systoled` aborts a running live migration.
public sealed interface AbortReason {
    /// An operator has run `systole cancel`.
    record Cancelled() implements AbortReason {}

    /// Since it has begun, the target has lost the VM's network, or has broken another service.
    record TargetSuspected() implements AbortReason {}

    /// Since it has begun, the target's copy of the VM's storage has lost its connection.
    record StaleCopy(Replication replication) implements AbortReason {}

    /// Urgent work, such as a fencing, can't begin while the migration runs.
    record Delays(UrgentWork work) implements AbortReason {}

    /// The guest changes its memory so fast that the migration could end only with a longer pause than is allowed.
    ///
    /// @param isSpeedLimited the parameter `migration_speed` limits the bandwidth
    record NeedsPause(Duration needed, Duration allowed, boolean isSpeedLimited)
            implements AbortReason {}

    /// The migration is about to reach its timeout.
    record OutOfTime(Duration timeout) implements AbortReason {}

    /// Returns the report for the scheduler. A guest that is too busy and a timeout count as failed attempts; the other reasons
    /// don't.
    ///
    /// @param key the transition key of the `migrate_to`
    default MigrationReport report(String key) {
        return switch (this) {
            case TargetSuspected _, StaleCopy _ ->
                    new MigrationReport.Aborted(key, "it was aborted, because " + describe());
            case Cancelled _ -> new MigrationReport.Aborted(key, describe());
            case Delays(var work) ->
                    new MigrationReport.Aborted(key, "it was aborted for " + work.describe());
            case NeedsPause _, OutOfTime _ -> new MigrationReport.Failed(key, describe());
        };
    }

    /// Returns the reason as a clause.
    default String describe() {
        return switch (this) {
            case TargetSuspected() -> "its service might not answer on the target";
            case StaleCopy(var replication) -> replication.describe();
            case Cancelled() -> "it was cancelled";
            case Delays(var work) -> work.describe() + " waits for it";
            // The suggested value is a fifth above the measured pause, in whole seconds.
            case NeedsPause(var needed, var allowed, var isSpeedLimited) ->
                    "the guest is too busy: it needs a pause of %s, and migration-max-pause allows %s (set migration-max-pause=%ds%s)"
                            .formatted(
                                    seconds(needed),
                                    seconds(allowed),
                                    Math.ceilDiv(needed.toMillis() * 6 / 5, 1000),
                                    isSpeedLimited ? ", or raise migration_speed" : "");
            case OutOfTime(var timeout) ->
                    "it would not finish within its timeout of %d s".formatted(timeout.toSeconds());
        };
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", Math.ceilDiv(time.toMillis(), 100) / 10.0);
    }
}
