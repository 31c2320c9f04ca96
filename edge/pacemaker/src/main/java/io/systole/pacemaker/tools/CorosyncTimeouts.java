package io.systole.pacemaker.tools;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads Corosync's timeouts with `corosync-cmapctl`.
public final class CorosyncTimeouts {
    private static final Duration LIMIT = Duration.ofSeconds(2);
    private static final Pattern VALUE = Pattern.compile("(?m)= (\\d{1,9})$");

    private CorosyncTimeouts() {}

    /// Returns the time from a host's last message until the others continue without it: the token plus the consensus timeout.
    public static Optional<Duration> untilLoss(Programs programs) {
        var command =
                List.of(
                        "corosync-cmapctl",
                        "-g",
                        "runtime.config.totem.token",
                        "runtime.config.totem.consensus");
        try {
            var times =
                    VALUE.matcher(programs.run(LIMIT, command).output())
                            .results()
                            .map(it -> Duration.ofMillis(Long.parseLong(it.group(1))))
                            .toList();
            return times.size() == 2
                    ? Optional.of(times.getFirst().plus(times.getLast()))
                    : Optional.empty();
        } catch (ToolException unknown) {
            return Optional.empty();
        }
    }
}
