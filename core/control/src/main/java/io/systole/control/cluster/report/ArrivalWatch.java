package io.systole.control.cluster.report;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/// A host's announcement that a VM which migrates away from it has served until then. While it stands, a failure is blamed on the
/// migration, and the host does not count as empty.
///
/// @param until    when it ends if its daemon stands still, by the host's clock
/// @param isForced whether the administrator has accepted the risk, so that the VM is not moved again
public record ArrivalWatch(Instant until, Stage stage, boolean isForced) {
    /// How long an arrived VM is watched.
    public static final Duration LENGTH = Duration.ofSeconds(10);

    /// How long after the arrival a verdict is waited for.
    public static final Duration LIMIT = Duration.ofSeconds(40);

    /// How long `migrate_from` may wait for it.
    public static final Duration LONGEST_HOLD = Duration.ofSeconds(25);

    private static final long RENEWAL_SECONDS = 60;

    public enum Stage {
        /// Like `UNREACHED`, and `migrate_from` waits, so that no further migration takes its turn.
        HELD,
        /// Another host than the VM's has reached the service before the migration, and none has since.
        UNREACHED,
        REACHED
    }

    /// Returns one that stays equal for a minute, because each new report is logged.
    public static ArrivalWatch of(Instant now, Stage stage, boolean isForced) {
        return new ArrivalWatch(
                Instant.ofEpochSecond(
                        (now.getEpochSecond() / RENEWAL_SECONDS + 2) * RENEWAL_SECONDS),
                stage,
                isForced);
    }

    public boolean isValid(Instant now) {
        return now.isBefore(until) && now.plusSeconds(3 * RENEWAL_SECONDS).isAfter(until);
    }

    String format() {
        return until.getEpochSecond() + " " + stage + " " + isForced;
    }

    static Optional<ArrivalWatch> parse(String text) {
        String[] words = text.split(" ");
        return Stream.of(Stage.values())
                .filter(it ->
                        words.length >= 3
                                && words[0].matches("\\d{1,12}")
                                && it.name().equals(words[1]))
                .findFirst()
                .map(it ->
                        new ArrivalWatch(
                                Instant.ofEpochSecond(Long.parseLong(words[0])),
                                it,
                                Boolean.parseBoolean(words[2])));
    }
}
