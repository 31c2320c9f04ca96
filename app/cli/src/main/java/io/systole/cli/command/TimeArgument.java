package io.systole.cli.command;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses a point in time from the command line: `90m`, `12h` or `7d` relative to now, or a date with or without a time.
public final class TimeArgument {
    private static final Pattern DISTANCE = Pattern.compile("(\\d{1,6})([mhd])");

    private TimeArgument() {}

    public static Instant past(String text, Instant now, ZoneId zone) {
        return distance(text).map(now::minus).orElseGet(() -> date(text, zone));
    }

    public static Instant future(String text, Instant now, ZoneId zone) {
        Instant moment =
                distance(text)
                        .map(now.truncatedTo(ChronoUnit.SECONDS)::plus)
                        .orElseGet(() -> date(text, zone));
        if (moment.isAfter(now)) return moment;
        throw new Failure(Failure.USAGE, "'%s' is in the past.".formatted(text));
    }

    private static Optional<Duration> distance(String text) {
        Matcher distance = DISTANCE.matcher(text);
        if (!distance.matches()) return Optional.empty();
        long number = Long.parseLong(distance.group(1));
        return Optional.of(
                switch (distance.group(2)) {
                    case "m" -> Duration.ofMinutes(number);
                    case "h" -> Duration.ofHours(number);
                    default -> Duration.ofDays(number);
                });
    }

    private static Instant date(String text, ZoneId zone) {
        try {
            if (text.endsWith("Z")) return Instant.parse(text);
            if (text.length() <= 10) return LocalDate.parse(text).atStartOfDay(zone).toInstant();
            return LocalDateTime.parse(text.replace(' ', 'T')).atZone(zone).toInstant();
        } catch (DateTimeException unknown) {
            throw new Failure(
                    Failure.USAGE,
                    "'%s' is not a valid time. Use 90m, 12h, 7d, 2026-01-31 or '2026-01-31 08:30'."
                            .formatted(text));
        }
    }
}
