package io.systole.cli.review;

import io.systole.cli.command.DisplayOptions;
import io.systole.control.past.review.InterruptionAssessment;
import io.systole.control.past.review.PastInterruption;
import io.systole.control.past.review.Review;
import io.systole.control.text.format.WrappedText;
import io.systole.control.text.output.Columns;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Formats the result of `systole review` as text for the terminal.
record ReviewText(ReviewSentences words) {
    private static final Pattern CONTROL = Pattern.compile("\\p{Cc}");

    /// Returns the whole report: a headline, tables of the interruptions, and remarks.
    String all(ReviewReport report) {
        Review review = report.review();
        var head = new ArrayList<>(List.of(words.period(review), ReviewSentences.headline(review)));
        head.addAll(ReviewSentences.outlook(review));
        var parts = new ArrayList<>(List.of(lines(head)));
        for (var section : ReviewSentences.sections(review)) parts.add(table(review, section));
        parts.add(lines(ReviewSentences.remarks(report)));
        report.comparison().ifPresent(it -> parts.add(lines(ReviewSentences.comparison(it))));
        if (!review.interruptions().isEmpty())
            parts.add(
                    "Add --show N for the details of one of them, or --html FILE for a report to share.\n");
        parts.removeIf(String::isEmpty);
        return String.join("\n", parts);
    }

    /// Returns the details of one interruption, for `--show`.
    String one(PastInterruption it) {
        InterruptionAssessment assessment = it.diagnosis();
        var lines =
                new ArrayList<>(
                        List.of("%s: %s.".formatted(it.resource(), ReviewSentences.what(it))));
        assessment
                .because()
                .forEach(line ->
                        lines.add("  ".repeat(line.depth() + 1) + "because " + line.sentence()));
        var rows = new ArrayList<List<String>>();
        rows.add(row("Kind", ReviewSentences.title(assessment.kind())));
        rows.add(
                row(
                        it.onlyPlanned() ? "Planned" : "Down since",
                        words.time(it.began()) + " on " + it.host()));
        it.end()
                .ifPresent(end ->
                        rows.add(row("Running again", words.time(end.at()) + " on " + end.host())));
        if (!it.onlyPlanned()) rows.add(row("Down for", ReviewSentences.length(it)));
        rows.add(row("Under continuity", ReviewSentences.alternative(it) + " (simulated)"));
        if (assessment.input().isEmpty()) return lines(lines) + "\n" + Columns.of(rows);
        rows.add(row("Input", assessment.input()));
        return lines(lines)
                + "\n"
                + Columns.of(rows)
                + "\nThe whole plan: systole simulate INPUT --policy pacemaker, or --policy continuity\n";
    }

    private String table(Review review, ReviewSentences.Section section) {
        var rows = new ArrayList<List<String>>();
        rows.add(List.of("N", "WHEN", "RESOURCE", "DOWN FOR", "WHAT HAPPENED", "UNDER continuity"));
        for (int number : section.numbers()) {
            PastInterruption it = review.interruptions().get(number - 1);
            rows.add(
                    row(
                            Integer.toString(number),
                            words.time(it.began()),
                            it.resource(),
                            ReviewSentences.length(it),
                            ReviewSentences.what(it),
                            ReviewSentences.alternative(it)));
        }
        return "%s: %d\n%s"
                .formatted(
                        section.title(),
                        section.numbers().size(),
                        Columns.within(DisplayOptions.defaults().width(), rows));
    }

    private static List<String> row(String... cells) {
        return Stream.of(cells).map(ReviewText::printable).toList();
    }

    static String lines(List<String> lines) {
        var text = new WrappedText(DisplayOptions.defaults());
        for (String line : lines)
            text.paragraph(
                    " ".repeat(line.length() - line.stripLeading().length()), printable(line));
        return text.toString();
    }

    /// Replaces control characters, so that text from the input files can't send escape sequences to the terminal.
    private static String printable(String text) {
        return CONTROL.matcher(text).replaceAll(" ");
    }
}
