package io.systole.model;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/// The time between two runs of a recurring operation, in milliseconds. Zero means that the operation runs
/// once.
public record Interval(long millis) {
    public static final Interval ONCE = new Interval(0);

    /// Pacemaker keeps an interval as an unsigned 32-bit number.
    private static final long MAX_MILLIS = 0xFFFF_FFFFL;

    public boolean isRecurring() {
        return millis > 0;
    }

    /// Reads `10`, `10s`, `500ms`, `3m`, `2h`, or an ISO 8601 duration (`PT1M`); at most 2³²−1 ms. Empty if the
    /// text is none of these, or negative.
    public static Optional<Interval> parse(String text) {
        if (text.startsWith("P")) {
            return IsoDuration.seconds(text)
                    .map(seconds -> new Interval(Math.min(seconds, MAX_MILLIS / 1000) * 1000));
        }
        return NumberWithUnit.millis(text)
                .filter(millis -> millis >= 0)
                .map(millis -> new Interval(Math.min(millis, MAX_MILLIS)));
    }

    /// Reads a timeout: like an interval, but without the ISO form. If the text can't be read or is not positive,
    /// the result is Pacemaker's default of 20 s.
    public static Duration timeout(String text) {
        long millis = NumberWithUnit.millis(text).filter(m -> m > 0).orElse(20_000L);
        return Duration.ofMillis(Math.min(millis, Integer.MAX_VALUE));
    }

    /// Returns the interval in whole seconds, to compare with epoch times. 1 … 999 ms count as one second; longer intervals are
    /// rounded.
    public long roundedSeconds() {
        if (millis > 0 && millis < 1000) return 1;
        return (millis + 500) / 1000;
    }

    /// Formats the interval as Pacemaker prints it: `0s`, `10s`, `1m`, `1m30s`, `500ms`.
    public String readable() {
        var duration = toDuration();
        var text = new StringBuilder();
        part(text, duration.toDays(), "d");
        part(text, duration.toHoursPart(), "h");
        part(text, duration.toMinutesPart(), "m");
        part(text, duration.toSecondsPart(), "s");
        part(text, duration.toMillisPart(), "ms");
        return text.isEmpty() ? "0s" : text.toString();
    }

    private static void part(StringBuilder text, long amount, String unit) {
        if (amount > 0) text.append(amount).append(unit);
    }

    public Duration toDuration() {
        return Duration.ofMillis(millis);
    }

    /// Parses a number with an optional unit, as leniently as Pacemaker does. A fraction is ignored, only the beginning of
    /// the unit counts (`5min` is `5m`), and a number without a unit means seconds.
    private static final class NumberWithUnit {
        static Optional<Long> millis(String text) {
            var number = LenientParser.integer(text);
            if (number.isEmpty()) return Optional.empty();
            int at = 0;
            while (at < text.length() && !Character.isDigit(text.charAt(at))) at++;
            while (at < text.length()
                    && (Character.isDigit(text.charAt(at)) || text.charAt(at) == '.')) at++;
            while (at < text.length() && Character.isWhitespace(text.charAt(at))) at++;
            long value = number.getAsLong();
            if (at == text.length()) return Optional.of(times(value, 1000));
            String unit = text.substring(at).toLowerCase(Locale.ROOT);
            if (unit.startsWith("s")) return Optional.of(times(value, 1000));
            if (unit.startsWith("ms")) return Optional.of(value);
            if (unit.startsWith("us")) return Optional.of(value / 1000);
            if (unit.startsWith("m")) return Optional.of(times(value, 60_000));
            if (unit.startsWith("h")) return Optional.of(times(value, 3_600_000));
            return Optional.empty();
        }

        /// Multiplies, and returns the largest or smallest `long` if the product overflows.
        private static long times(long value, long factor) {
            long high = Math.multiplyHigh(value, factor);
            long low = value * factor;
            if ((high == 0 && low >= 0) || (high == -1 && low < 0)) return low;
            return value < 0 ? Long.MIN_VALUE : Long.MAX_VALUE;
        }
    }

    /// Parses `PnYnMnWnDTnHnMnS`, with 365 days to a year and 30 to a month.
    private static final class IsoDuration {
        static Optional<Long> seconds(String text) {
            long total = 0;
            boolean afterT = false;
            int at = 1;
            boolean hasPart = false;
            while (at < text.length()) {
                if (text.charAt(at) == 'T') {
                    afterT = true;
                    at++;
                    continue;
                }
                int from = at;
                while (at < text.length() && Character.isDigit(text.charAt(at))) at++;
                if (at == from || at == text.length()) return Optional.empty();
                long number = LenientParser.integer(text.substring(from, at)).orElse(0);
                long unit = unit(text.charAt(at), afterT);
                if (unit == 0) return Optional.empty();
                // The cap prevents an overflow, and is above the longest interval.
                total = Math.min(total + Math.min(number, 1L << 32) * unit, 1L << 32);
                hasPart = true;
                at++;
            }
            return hasPart ? Optional.of(total) : Optional.empty();
        }

        /// Returns the seconds in a unit, or 0 if there is no such unit. Hours and seconds need no `T` before them, because
        /// `P30S` is common and unambiguous.
        private static long unit(char letter, boolean afterT) {
            return switch (letter) {
                case 'Y' -> afterT ? 0 : 365L * 86_400;
                case 'M' -> afterT ? 60 : 30L * 86_400;
                case 'W' -> afterT ? 0 : 7L * 86_400;
                case 'D' -> afterT ? 0 : 86_400;
                case 'H' -> 3_600;
                case 'S' -> 1;
                default -> 0;
            };
        }
    }
}
