package io.systole.cib.check;

import io.systole.cib.Problem;
import io.systole.cib.Problem.Severity;
import io.systole.cib.document.Element;
import io.systole.model.LenientParser;
import io.systole.model.Limits;
import io.systole.model.Score;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Collects problems, and contains the checks and messages that are used often.
final class ProblemCollector {
    private static final String BOOLEANS =
            "Allowed are true and false (or yes and no, on and off, 1 and 0).";

    private static final Pattern WHOLE_NUMBER = Pattern.compile("\\s*[+-]?\\d+\\s*");

    private final String file;
    private final List<Problem> problems = new ArrayList<>();
    private int errors;
    private int warnings;

    ProblemCollector(String file) {
        this.file = file;
    }

    List<Problem> all() {
        return problems;
    }

    /// @param consequence what happens to the faulty part, as a sentence
    void error(Element at, String what, String consequence, String advice) {
        add(Severity.ERROR, at, what, consequence, advice);
    }

    void error(Element at, String what, String consequence) {
        error(at, what, consequence, "");
    }

    void warning(Element at, String what, String consequence, String advice) {
        add(Severity.WARNING, at, what, consequence, advice);
    }

    void warning(Element at, String what, String consequence) {
        warning(at, what, consequence, "");
    }

    private void add(
            Severity severity, Element at, String what, String consequence, String advice) {
        int count = severity == Severity.ERROR ? ++errors : ++warnings;
        if (count > Limits.PROBLEMS) return;
        problems.add(new Problem(file, at.line(), severity, what, consequence, advice));
    }

    /// Checks that an attribute, if present, has one of the allowed values.
    void oneOf(
            Severity severity,
            Element element,
            String attribute,
            AllowedValues allowed,
            String consequence) {
        String subject = ElementLabel.of(element);
        element.attribute(attribute)
                .ifPresent(text ->
                        oneOf(severity, element, subject, attribute, text, allowed, consequence));
    }

    void oneOf(
            Severity severity,
            Element at,
            String subject,
            String name,
            String text,
            AllowedValues allowed,
            String consequence) {
        if (allowed.contains(text)) return;
        add(
                severity,
                at,
                "%s: there is no %s '%s'".formatted(subject, name, text),
                consequence,
                allowed.advice());
    }

    void bool(Severity severity, Element element, String attribute, String consequence) {
        String subject = ElementLabel.of(element);
        element.attribute(attribute)
                .ifPresent(text -> bool(severity, element, subject, attribute, text, consequence));
    }

    void bool(
            Severity severity,
            Element at,
            String subject,
            String name,
            String text,
            String consequence) {
        if (LenientParser.bool(text).isPresent()) return;
        add(
                severity,
                at,
                "%s: %s is neither true nor false, but '%s'".formatted(subject, name, text),
                consequence,
                BOOLEANS);
    }

    void score(Severity severity, Element element, String attribute, String consequence) {
        String subject = ElementLabel.of(element);
        element.attribute(attribute)
                .ifPresent(text -> score(severity, element, subject, attribute, text, consequence));
    }

    void score(
            Severity severity,
            Element at,
            String subject,
            String name,
            String text,
            String consequence) {
        boolean isHealthColor =
                List.of("red", "yellow", "green").contains(text.toLowerCase(java.util.Locale.ROOT));
        if (isHealthColor) return;
        var read = Score.parse(text);
        if (read.isPresent()) {
            boolean isWhole = text.endsWith("INFINITY") || WHOLE_NUMBER.matcher(text).matches();
            if (!isWhole)
                warning(
                        at,
                        "%s: the %s '%s' is read as %s".formatted(subject, name, text, read.get()),
                        "What follows the first digits is ignored.",
                        "Write all digits.");
            return;
        }
        String what =
                name.equals("score")
                        ? "'%s' is not a score".formatted(text)
                        : "%s is not a score: '%s'".formatted(name, text);
        add(
                severity,
                at,
                subject + ": " + what,
                consequence,
                "A score is a whole number, INFINITY or -INFINITY.");
    }
}
