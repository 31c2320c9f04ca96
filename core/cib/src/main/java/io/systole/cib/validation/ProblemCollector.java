package io.systole.cib.validation;

import io.systole.cib.Problem;
import io.systole.cib.Problem.Severity;
import io.systole.cib.document.Element;
import io.systole.model.LenientParser;
import io.systole.model.Limits;
import io.systole.model.Score;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/// Collects the problems that the CIB validators find, and provides their common checks of truth values, scores and
/// enumerations.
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

    /// Adds an error for which the whole element is ignored. The message begins with its label.
    void ignored(Element element, String what, String advice) {
        error(
                element,
                ElementLabel.of(element) + ": " + what,
                ElementLabel.ignored(element),
                advice);
    }

    void ignored(Element element, String what) {
        ignored(element, what, "");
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
        if (count > Limits.MAX_PROBLEMS) return;
        problems.add(new Problem(file, at.line(), severity, what, consequence, advice));
    }

    /// Checks that an attribute, if present, has one of the allowed values.
    void oneOf(
            Severity severity,
            Element element,
            String attribute,
            AllowedValues allowed,
            String consequence) {
        Setting.of(element, attribute).ifPresent(it -> oneOf(severity, it, allowed, consequence));
    }

    void oneOf(Severity severity, Setting setting, AllowedValues allowed, String consequence) {
        if (allowed.contains(setting.text())) return;
        String what = setting.message("there is no %s '%s'");
        add(severity, setting.at(), what, consequence, allowed.advice());
    }

    void bool(Severity severity, Element element, String attribute, String consequence) {
        Setting.of(element, attribute).ifPresent(it -> bool(severity, it, consequence));
    }

    void bool(Severity severity, Setting setting, String consequence) {
        if (LenientParser.bool(setting.text()).isPresent()) return;
        String what = setting.message("%s is neither true nor false, but '%s'");
        add(severity, setting.at(), what, consequence, BOOLEANS);
    }

    void score(Severity severity, Element element, String attribute, String consequence) {
        Setting.of(element, attribute).ifPresent(it -> score(severity, it, consequence));
    }

    /// Checks a score. The colours of node health are valid scores, too. A number that is followed by other text, such as
    /// `1,000`, is accepted with a warning, because only its first digits are read.
    void score(Severity severity, Setting setting, String consequence) {
        String text = setting.text();
        boolean isHealthColor =
                List.of("red", "yellow", "green").contains(text.toLowerCase(java.util.Locale.ROOT));
        if (isHealthColor) return;
        var read = Score.parse(text);
        if (read.isPresent()) {
            boolean isWhole = text.endsWith("INFINITY") || WHOLE_NUMBER.matcher(text).matches();
            if (!isWhole)
                warning(
                        setting.at(),
                        setting.message("the %s '%s' is read as ") + read.get(),
                        "What follows the first digits is ignored.",
                        "Write all digits.");
            return;
        }
        String what =
                setting.name().equals("score")
                        ? "'%2$s' is not a score"
                        : "%s is not a score: '%s'";
        add(
                severity,
                setting.at(),
                setting.message(what),
                consequence,
                "A score is a whole number, INFINITY or -INFINITY.");
    }
}
