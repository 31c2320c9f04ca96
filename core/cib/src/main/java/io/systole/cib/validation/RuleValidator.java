package io.systole.cib.validation;

import io.systole.cib.Problem.Severity;
import io.systole.cib.document.Element;
import io.systole.cib.rule.NumberRange;
import io.systole.cib.rule.RuleDateParser;
import io.systole.model.Interval;
import io.systole.model.LenientParser;
import java.time.Instant;
import java.util.List;
import java.util.Locale;

/// Validates the rules in a CIB and their conditions. An invalid condition never passes.
record RuleValidator(ProblemCollector problems) {
    private static final AllowedValues COMPARISONS =
            AllowedValues.of("defined", "not_defined", "eq", "ne", "lt", "lte", "gt", "gte");
    private static final AllowedValues TYPES =
            AllowedValues.of("string", "integer", "number", "version");
    private static final AllowedValues SOURCES = AllowedValues.of("literal", "param", "meta");
    private static final AllowedValues DATE_OPERATIONS =
            AllowedValues.of("gt", "lt", "in_range", "date_spec");
    private static final String NEVER = "The condition never passes.";
    private static final String DATE_EXAMPLES =
            "Write 2025-03-01, 2025-03-01T20:15 or 2025-03-01 20:15:00+01:00.";

    static void check(Element root, ProblemCollector problems) {
        var validator = new RuleValidator(problems);
        root.visitChild(
                "configuration",
                element -> {
                    if (element.is("rsc_location"))
                        element.children("rule").forEach(validator::locationRule);
                    if (element.is("rule") && element.attribute("id-ref").isEmpty())
                        validator.rule(element);
                });
    }

    /// Unlike other rules, the rule of a location also needs a score.
    private void locationRule(Element rule) {
        if (rule.attribute("id-ref").isPresent()) return;
        if (rule.attribute("score").isEmpty() && rule.attribute("score-attribute").isEmpty())
            problems.ignored(
                    rule, "the score is missing", "It needs a score or a score-attribute.");
        problems.score(Severity.ERROR, rule, "score", ElementLabel.ignored(rule));
        problems.oneOf(
                Severity.ERROR,
                rule,
                "role",
                OperationValidator.ROLES.orLegacy("Slave", "Master", "Unknown"),
                ElementLabel.ignored(rule));
    }

    private void rule(Element rule) {
        String word = rule.attribute("boolean-op", "and");
        if (!word.equalsIgnoreCase("and") && !word.equalsIgnoreCase("or"))
            problems.error(
                    rule,
                    "%s: there is no boolean-op '%s'".formatted(ElementLabel.of(rule), word),
                    "The rule never passes.",
                    "It is 'and' or 'or'.");
        if (rule.children().isEmpty()) {
            problems.warning(
                    rule,
                    ElementLabel.of(rule) + ": it has no conditions",
                    "The rule always passes.");
        }
        rule.children().forEach(this::condition);
    }

    private void condition(Element element) {
        switch (element.name()) {
            // A nested rule is visited by `check`.
            case "rule" -> {}
            case "expression" -> nodeAttribute(element);
            case "date_expression" -> date(element);
            case "rsc_expression" -> {}
            case "op_expression" -> operation(element);
            default ->
                    problems.error(
                            element, "there is no condition <" + element.name() + ">", NEVER);
        }
    }

    private void nodeAttribute(Element element) {
        if (element.attribute("attribute", "").isEmpty())
            reportNeverPasses(element, "the attribute is missing");
        String operation = element.attribute("operation", "").toLowerCase(Locale.ROOT);
        if (operation.isEmpty())
            reportNeverPasses(element, "the operation is missing", COMPARISONS.advice());
        if (!operation.isEmpty())
            problems.oneOf(Severity.ERROR, element, "operation", COMPARISONS, NEVER);
        boolean compares = List.of("eq", "ne", "lt", "lte", "gt", "gte").contains(operation);
        boolean hasValue = element.attribute("value").isPresent();
        if (compares && !hasValue)
            reportNeverPasses(element, "'%s' needs a value".formatted(operation));
        if (operation.endsWith("defined") && hasValue)
            reportNeverPasses(
                    element, "'%s' takes no value".formatted(operation), "Leave the value out.");
        problems.oneOf(Severity.ERROR, element, "type", TYPES, NEVER);
        problems.oneOf(Severity.ERROR, element, "value-source", SOURCES, NEVER);
    }

    private void operation(Element element) {
        if (element.attribute("name", "").isEmpty())
            reportNeverPasses(element, "the name is missing");
        element.attribute("interval")
                .filter(text -> Interval.parse(text).isEmpty())
                .ifPresent(text ->
                        reportNeverPasses(
                                element,
                                "the interval is '%s'".formatted(text),
                                OperationValidator.INTERVAL_EXAMPLES));
    }

    /// Checks only the dates that the operation uses.
    private void date(Element element) {
        problems.oneOf(Severity.ERROR, element, "operation", DATE_OPERATIONS, NEVER);
        switch (element.attribute("operation", "in_range").toLowerCase(Locale.ROOT)) {
            case "gt" -> {
                if (!checkDateIfPresent(element, "start"))
                    reportNeverPasses(element, "'gt' needs a start");
            }
            case "lt" -> {
                if (!checkDateIfPresent(element, "end"))
                    reportNeverPasses(element, "'lt' needs an end");
            }
            case "in_range" -> {
                boolean hasStart = checkDateIfPresent(element, "start");
                boolean hasEnd = checkDateIfPresent(element, "end");
                if (!hasStart && !hasEnd)
                    reportNeverPasses(element, "'in_range' needs a start or an end");
                element.child("duration").ifPresent(this::duration);
            }
            case "date_spec" ->
                    element.child("date_spec")
                            .ifPresentOrElse(
                                    this::spec,
                                    () -> reportNeverPasses(element, "it has no <date_spec>"));
            default -> {}
        }
    }

    private void reportNeverPasses(Element condition, String what) {
        reportNeverPasses(condition, what, "");
    }

    private void reportNeverPasses(Element condition, String what, String advice) {
        problems.error(condition, ElementLabel.of(condition) + ": " + what, NEVER, advice);
    }

    /// Reports the attribute if it is not a date. Returns whether the attribute is present, valid or not.
    private boolean checkDateIfPresent(Element element, String attribute) {
        var text = element.attribute(attribute);
        if (text.isEmpty()) return false;
        if (RuleDateParser.parse(text.get(), Instant.EPOCH).isEmpty())
            reportNeverPasses(
                    element,
                    "the %s is not a date: '%s'".formatted(attribute, text.get()),
                    DATE_EXAMPLES);
        return true;
    }

    private void duration(Element duration) {
        for (String unit :
                List.of("years", "months", "weeks", "days", "hours", "minutes", "seconds")) {
            duration.attribute(unit)
                    .filter(text -> LenientParser.integer(text).isEmpty())
                    .ifPresent(text ->
                            reportNeverPasses(
                                    duration, "%s is not a number: '%s'".formatted(unit, text)));
        }
    }

    /// Checks the ranges of a `date_spec`. The obsolete field `moon` is skipped, because evaluation ignores it.
    private void spec(Element spec) {
        spec.attributes()
                .forEach((field, text) -> {
                    if (field.equals("id")
                            || field.equals("moon")
                            || NumberRange.parse(text).isPresent()) return;
                    reportNeverPasses(
                            spec,
                            "%s is not a range: '%s'".formatted(field, text),
                            "Write 5, 1-5, 9- or -17.");
                });
    }
}
