package io.systole.cib;

import java.util.Comparator;

/// An error or warning about a CIB: where it is, what is wrong, what happens to the faulty part, and how to fix it.
///
/// @param line        the line on which the faulty element begins, or 0 if the problem has no single place
/// @param consequence what happens to the faulty part, as a sentence: `The colocation is ignored.`
/// @param advice      may be empty
public record Problem(
        String file, int line, Severity severity, String what, String consequence, String advice) {
    public static final Comparator<Problem> BY_LINE = Comparator.comparingInt(Problem::line);

    public enum Severity {
        /// The CIB does not do what was intended.
        ERROR,
        /// The part is ignored, or a default is used instead. The rest is used.
        WARNING
    }

    /// Creates a problem that keeps the whole CIB from being used.
    public static Problem refusal(String file, int line, String what, String advice) {
        return new Problem(file, line, Severity.ERROR, what, "The CIB is invalid.", advice);
    }

    public boolean isError() {
        return severity == Severity.ERROR;
    }

    /// Formats the problem as `web.xml:41  colocation 'web-with-db': there is no resource 'db1'`, and on a second line the
    /// consequence and the advice.
    @Override
    public String toString() {
        String place = (line > 0 ? file + ":" + line : file) + "  ";
        String rest = (consequence + " " + advice).strip();
        return place + what + "\n" + " ".repeat(place.length()) + rest;
    }
}
