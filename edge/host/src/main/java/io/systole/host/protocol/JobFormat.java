package io.systole.host.protocol;

import static java.util.stream.Collectors.joining;

import io.systole.control.cluster.report.MigrationProgress;
import io.systole.control.guest.migration.Hypervisor.Copying;
import io.systole.control.guest.migration.Hypervisor.Idle;
import io.systole.control.guest.migration.Hypervisor.Job;
import io.systole.control.guest.migration.Hypervisor.Unknown;
import io.systole.model.LenientParser;
import java.time.Duration;
import java.util.stream.Stream;

/// Formats and parses the state of an outgoing migration, as one line of the root helper's answer. The line is `idle`,
/// `unknown CAUSE`, `gone CAUSE`, or `copying SHARE REMAINING SENT PAUSE RATE LEFT ROUND THROTTLE`. The last four values of
/// that are `-` if they are unknown.
public final class JobFormat {
    private JobFormat() {}

    public static String format(Job job) {
        return switch (job) {
            case Idle _ -> "idle";
            case Unknown(var cause, var isGuestGone) ->
                    (isGuestGone ? "gone " : "unknown ") + cause;
            case Copying(var progress, var remaining, var sent, var pause) ->
                    "copying %s %s %s %s "
                                    .formatted(progress.share(), remaining, sent, pause.toMillis())
                            + Stream.of(
                                            progress.rate(),
                                            progress.left(),
                                            progress.round(),
                                            progress.throttle())
                                    .map(it -> it.isPresent() ? Long.toString(it.getAsLong()) : "-")
                                    .collect(joining(" "));
        };
    }

    public static Job parse(String line) {
        String[] words = line.split(" ", -1);
        return switch (words[0]) {
            case "idle" -> new Idle();
            case "copying" ->
                    new Copying(
                            new MigrationProgress(
                                    Double.parseDouble(words[1]),
                                    LenientParser.integer(words[5]),
                                    LenientParser.integer(words[6]),
                                    LenientParser.integer(words[7]),
                                    LenientParser.integer(words[8])),
                            Long.parseLong(words[2]),
                            Long.parseLong(words[3]),
                            Duration.ofMillis(Long.parseLong(words[4])));
            default -> new Unknown(line.substring(line.indexOf(' ') + 1), words[0].equals("gone"));
        };
    }
}
