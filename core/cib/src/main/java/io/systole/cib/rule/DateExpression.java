package io.systole.cib.rule;

import io.systole.model.LenientParser;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.Year;
import java.time.ZoneOffset;
import java.time.temporal.ChronoField;
import java.time.temporal.IsoFields;
import java.time.temporal.TemporalField;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// Evaluates a `date_expression` of a rule: whether the current time is before, after or between given dates, or matches a
/// specification such as "weekdays from 9 to 17". The condition fails if a date can't be read.
///
/// Comparisons with a date also report to [RuleContext#changes] when their result will change, so that the scheduler is
/// called again at that time. As in Pacemaker, a `date_spec` reports no such time, and a `date_spec` or `duration` without
/// an id makes the condition fail.
final class DateExpression {
    private record Field(String name, TemporalField field) {}

    private static final List<Field> FIELDS =
            List.of(
                    new Field("years", ChronoField.YEAR),
                    new Field("months", ChronoField.MONTH_OF_YEAR),
                    new Field("monthdays", ChronoField.DAY_OF_MONTH),
                    new Field("hours", ChronoField.HOUR_OF_DAY),
                    new Field("minutes", ChronoField.MINUTE_OF_HOUR),
                    new Field("seconds", ChronoField.SECOND_OF_MINUTE),
                    new Field("yeardays", ChronoField.DAY_OF_YEAR),
                    new Field("weekyears", IsoFields.WEEK_BASED_YEAR),
                    new Field("weeks", IsoFields.WEEK_OF_WEEK_BASED_YEAR),
                    new Field("weekdays", ChronoField.DAY_OF_WEEK));

    private DateExpression() {}

    static boolean holds(Condition.Date date, RuleContext context) {
        String operation = date.attributes().getOrDefault("operation", "in_range");
        return switch (operation.toLowerCase(Locale.ROOT)) {
            case "gt" -> isAfterStart(date, context);
            case "lt" -> isBeforeEnd(date, context);
            case "in_range" -> isInRange(date, context);
            case "date_spec" -> matches(date.dateSpec(), context.now());
            default -> false;
        };
    }

    private static boolean isAfterStart(Condition.Date date, RuleContext context) {
        var start = instant(date, "start", context.now());
        if (start.isEmpty()) return false;
        if (context.now().isAfter(start.get())) return true;
        // The start itself is not after the start, so the result changes a second later.
        context.changes().at(start.get().plusSeconds(1));
        return false;
    }

    private static boolean isBeforeEnd(Condition.Date date, RuleContext context) {
        var end = instant(date, "end", context.now());
        if (end.isEmpty() || !context.now().isBefore(end.get())) return false;
        context.changes().at(end.get());
        return true;
    }

    private static boolean isInRange(Condition.Date date, RuleContext context) {
        boolean hasStart = date.attributes().containsKey("start");
        boolean hasEnd = date.attributes().containsKey("end");
        if (!hasStart && !hasEnd) return false;
        var start = instant(date, "start", context.now());
        var end = instant(date, "end", context.now());
        if ((hasStart && start.isEmpty()) || (hasEnd && end.isEmpty())) return false;
        if (!hasEnd && !date.duration().isEmpty()) {
            end = start.flatMap(from -> plus(from, date.duration()));
            if (end.isEmpty()) return false;
        }
        if (start.isPresent() && context.now().isBefore(start.get())) {
            context.changes().at(start.get());
            return false;
        }
        if (end.isEmpty()) return true;
        if (context.now().isAfter(end.get())) return false;
        context.changes().at(end.get().plusSeconds(1));
        return true;
    }

    private static boolean matches(Map<String, String> spec, Instant now) {
        if (spec.getOrDefault("id", "").isEmpty()) return false;
        var time = now.atOffset(ZoneOffset.UTC);
        for (Field field : FIELDS) {
            String range = spec.get(field.name());
            if (range != null && !NumberRange.contains(range, time.get(field.field())))
                return false;
        }
        return true;
    }

    private static Optional<Instant> instant(Condition.Date date, String attribute, Instant now) {
        String text = date.attributes().get(attribute);
        return text == null ? Optional.empty() : RuleDateParser.parse(text, now);
    }

    /// Adds a duration, its largest unit first; empty if the duration is invalid. The amounts are clamped, so that the
    /// result stays within the range of [LocalDateTime].
    private static Optional<Instant> plus(Instant start, Map<String, String> duration) {
        if (duration.getOrDefault("id", "").isEmpty()) return Optional.empty();
        var time = LocalDateTime.ofInstant(start, ZoneOffset.UTC);
        for (String unit :
                List.of("years", "months", "weeks", "days", "hours", "minutes", "seconds")) {
            String text = duration.get(unit);
            if (text == null) continue;
            var number = LenientParser.integer(text);
            if (number.isEmpty()) return Optional.empty();
            time =
                    plus(
                            time,
                            unit,
                            Math.clamp(number.getAsLong(), -1_000_000_000L, 1_000_000_000L));
        }
        return Optional.of(time.toInstant(ZoneOffset.UTC));
    }

    private static LocalDateTime plus(LocalDateTime time, String unit, long number) {
        return switch (unit) {
            case "years" -> plusYears(time, Math.clamp(number, -1_000_000, 1_000_000));
            case "months" -> time.plusMonths(Math.clamp(number, -12_000_000, 12_000_000));
            case "weeks" -> time.plusWeeks(Math.clamp(number, -52_000_000, 52_000_000));
            case "days" -> time.plusDays(Math.clamp(number, -365_000_000, 365_000_000));
            case "hours" -> time.plusHours(number);
            case "minutes" -> time.plusMinutes(number);
            case "seconds" -> time.plusSeconds(number);
            default -> throw new IllegalStateException("no unit of a duration: " + unit);
        };
    }

    /// Adds years as Pacemaker does, which keeps the day *of the year*: one year after 2024-03-01 is 2025-03-02.
    private static LocalDateTime plusYears(LocalDateTime time, long years) {
        int day = time.getDayOfYear();
        var sameMonth = time.withDayOfMonth(1).plusYears(years);
        return sameMonth.withDayOfYear(Math.min(day, Year.of(sameMonth.getYear()).length()));
    }
}
