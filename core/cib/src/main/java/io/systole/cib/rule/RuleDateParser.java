package io.systole.cib.rule;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Parses the dates and times in the rules of a CIB.
///
/// A date is `2024-03-01`, `20240301`, `2024-061` or `2024-W09-5`. A time may follow, and then an offset.
/// Without an offset it is in UTC, which all hosts of a cluster are assumed to use. A time without a date is
/// today.
public final class RuleDateParser {
    /// The first letter of a group names the ISO 8601 form: `c` is compact (`20240301`), `o` is ordinal (`2024-061`), and
    /// `w` is a week date (`2024-W09-5`).
    private static final Pattern FORM =
            Pattern.compile(
                    "(?<date>"
                            + "(?<year>\\d{4})-(?<month>\\d{2})-(?<day>\\d{2})"
                            + "|(?<cyear>\\d{4})(?<cmonth>\\d{2})(?<cday>\\d{2})"
                            + "|(?<oyear>\\d{4})-(?<oday>\\d{3})"
                            + "|(?<wyear>\\d{4})-W(?<week>\\d{2})-(?<wday>\\d)"
                            + ")?"
                            + "(?<sep>[T ])?"
                            + "(?:(?<hour>\\d{2})(?::(?<minute>\\d{2})(?::(?<second>\\d{2}))?"
                            + "|(?<cminute>\\d{2})(?<csecond>\\d{2})?)?)?"
                            + "(?:\\s*(?<zone>Z|[+-]\\d{2}(?::?\\d{2})?))?");

    private RuleDateParser() {}

    /// @param now determines which day is today
    public static Optional<Instant> parse(String text, Instant now) {
        if (text.toLowerCase(Locale.ROOT).startsWith("epoch")) return Optional.of(Instant.EPOCH);
        var form = FORM.matcher(text);
        if (!form.matches() || !isWellJoined(form, text)) return Optional.empty();
        try {
            var date =
                    form.group("date") == null
                            ? LocalDate.ofInstant(now, ZoneOffset.UTC)
                            : date(form);
            return Optional.of(atTime(date, form));
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    /// A `T` or a space separates date and time. A time without a date begins with `T`, or has a colon after
    /// its hours. An offset needs a time.
    private static boolean isWellJoined(MatchResult form, String text) {
        boolean hasTime = form.group("hour") != null;
        boolean hasSeparator = form.group("sep") != null;
        if (form.group("date") != null)
            return hasTime == hasSeparator && (hasTime || form.group("zone") == null);
        return hasTime && (text.startsWith("T") || text.startsWith(":", 2));
    }

    private static LocalDate date(MatchResult form) {
        if (form.group("year") != null) {
            return LocalDate.of(number(form, "year"), number(form, "month"), number(form, "day"));
        }
        if (form.group("cyear") != null) {
            return LocalDate.of(
                    number(form, "cyear"), number(form, "cmonth"), number(form, "cday"));
        }
        if (form.group("oyear") != null)
            return LocalDate.ofYearDay(number(form, "oyear"), number(form, "oday"));
        int year = number(form, "wyear");
        // July 1 always lies in the week-based year of the same number; January 1 may not.
        var middle = LocalDate.of(year, 7, 1);
        IsoFields.WEEK_OF_WEEK_BASED_YEAR
                .rangeRefinedBy(middle)
                .checkValidValue(number(form, "week"), IsoFields.WEEK_OF_WEEK_BASED_YEAR);
        return middle.with(IsoFields.WEEK_OF_WEEK_BASED_YEAR, number(form, "week"))
                .with(ChronoField.DAY_OF_WEEK, number(form, "wday"));
    }

    private static Instant atTime(LocalDate date, MatchResult form) {
        int hour = number(form, "hour");
        // At most one of the two forms has matched; the other counts as 0.
        int minute = number(form, "minute") + number(form, "cminute");
        int second = number(form, "second") + number(form, "csecond");
        var offset = offset(form.group("zone"));
        if (hour == 24 && minute == 0 && second == 0) {
            return date.plusDays(1).atStartOfDay().toInstant(offset);
        }
        return date.atTime(LocalTime.of(hour, minute, second)).toInstant(offset);
    }

    private static ZoneOffset offset(@Nullable String zone) {
        return zone == null ? ZoneOffset.UTC : ZoneOffset.of(zone);
    }

    private static int number(MatchResult form, String group) {
        String digits = form.group(group);
        return digits == null ? 0 : Integer.parseInt(digits);
    }
}
