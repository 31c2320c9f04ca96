package io.systole.control.migration;

import io.systole.cib.status.MigrationReport;
import java.time.Duration;
import java.util.Locale;

/// Why a running migration is aborted.
public sealed interface AbortReason {
    record Cancelled() implements AbortReason {}

    record Delays(UrgentWork work) implements AbortReason {}

    record NeedsPause(Duration needed, Duration allowed) implements AbortReason {}

    record OutOfTime(Duration timeout) implements AbortReason {}

    /// Only a reason that lies in the migration itself counts as a failed attempt.
    default MigrationReport report(String key) {
        return switch (this) {
            case Cancelled _ -> new MigrationReport.Aborted(key, describe());
            case Delays(var work) ->
                    new MigrationReport.Aborted(key, "it was aborted for " + work.describe());
            case NeedsPause _, OutOfTime _ -> new MigrationReport.Failed(key, describe());
        };
    }

    /// As part of a sentence.
    default String describe() {
        return switch (this) {
            case Cancelled() -> "it was cancelled";
            case Delays(var work) -> work.describe() + " waits for it";
            case NeedsPause(var needed, var allowed) ->
                    "the guest is too busy: it needs a pause of %s, and migration-max-pause allows %s"
                            .formatted(seconds(needed), seconds(allowed));
            case OutOfTime(var timeout) ->
                    "it would not finish within its timeout of %d s".formatted(timeout.toSeconds());
        };
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", Math.ceilDiv(time.toMillis(), 100) / 10.0);
    }
}
