package io.systole.control.text;

import static java.util.stream.Collectors.joining;

import io.systole.control.OperatorWords;
import io.systole.scheduler.explain.Cause;
import io.systole.scheduler.explain.NodeChoice;
import io.systole.scheduler.explain.NodeRating;
import io.systole.scheduler.explain.Reason;
import io.systole.scheduler.explain.ScorePart;
import io.systole.scheduler.explain.Why;
import io.systole.scheduler.explain.WhyNot;
import io.systole.simulator.remedy.Advice;
import io.systole.simulator.remedy.Advised;
import io.systole.simulator.remedy.Way;
import java.util.LinkedHashSet;
import java.util.List;

/// Answers to "why?" and "why not there?", in paragraphs.
public final class WhyText {
    private static final int DEEPEST_INDENT = 8;

    private WhyText() {}

    public static String tell(Answers answers) {
        var words = answers.words();
        var paragraphs = new LinkedHashSet<String>();
        for (Advised<Why> advised : answers.whys()) {
            Why why = advised.answer();
            var choice =
                    answers.choice(why.resource())
                            .filter(it -> it.answer().place().isPresent() && isChosenByScores(why));
            paragraphs.add(
                    words.what(why)
                            + "\n"
                            + tell(words.lines(why.causes()))
                            + tell(advised.advice())
                            + choice.map(it -> tell(it.answer(), words) + tell(it.advice()))
                                    .orElse(""));
        }
        for (Advised<WhyNot> advised : answers.whyNots()) {
            WhyNot whyNot = advised.answer();
            paragraphs.add(
                    whyNot.tell()
                            + "\n"
                            + whyNot.what().map(what -> "  " + what + "\n").orElse("")
                            + tell(words.lines(whyNot.obstacles()))
                            + tell(advised.advice()));
        }
        return String.join("\n", paragraphs);
    }

    /// Instances are placed one after another, and what is left where it is isn't placed at all: their scores would mislead.
    private static boolean isChosenByScores(Why why) {
        return why.resource().equals(why.outcome().name())
                && why.causes().stream()
                        .map(Cause::reason)
                        .noneMatch(it ->
                                it instanceof Reason.Kept
                                        || it.isDoubt()
                                        || it instanceof Reason.Blocked
                                        || it instanceof Reason.Unmanaged);
    }

    private static String tell(List<Cause.Line> lines) {
        var text = new StringBuilder();
        int before = -1;
        for (Cause.Line line : lines) {
            text.append("  ".repeat(1 + Math.min(line.depth(), DEEPEST_INDENT)))
                    .append(line.depth() > before ? "because " : "and ")
                    .append(line.sentence())
                    .append('\n');
            before = line.depth();
        }
        return text.toString();
    }

    public static String tell(Advice advice) {
        var text = new StringBuilder();
        for (Way way : advice.ways())
            text.append(tell("  ", text.isEmpty() ? advice.goal().purpose() : "Or", way));
        for (String warning : advice.warnings()) text.append("  ").append(warning).append(".\n");
        return text.toString();
    }

    /// Beneath the words a line for each tool; one of them is enough.
    static String tell(String indent, String purpose, Way way) {
        var text = new StringBuilder(indent + purpose + ": " + way.summary() + "\n");
        String joint = "    ";
        for (String command : way.commands()) {
            text.append(indent).append("  ").append(joint).append(command).append('\n');
            joint = "or  ";
        }
        return text.toString();
    }

    private static String tell(NodeChoice choice, OperatorWords words) {
        if (choice.standings().isEmpty()) return "";
        int width =
                choice.standings().stream()
                        .mapToInt(standing -> standing.node().value().length())
                        .max()
                        .orElse(1);
        var text = new StringBuilder("  How the nodes compare:\n");
        for (NodeRating standing : choice.standings())
            text.append("    %-".concat(width + "s  ").formatted(standing.node()))
                    .append(tell(standing, words))
                    .append('\n');
        return text.toString();
    }

    private static String tell(NodeRating standing, OperatorWords words) {
        var text = new StringBuilder("score ").append(standing.score());
        if (standing.chosen()) text.append(", chosen");
        String weights = standing.weights().stream().map(ScorePart::tell).collect(joining(", "));
        if (!weights.isEmpty()) text.append(" (").append(weights).append(')');
        if (standing.obstacles().isEmpty()) return text.toString();
        return text
                + ": "
                + standing.obstacles().stream()
                        .map(it -> brief(it, words))
                        .distinct()
                        .collect(joining("; "));
    }

    /// Where all scores stand in view, a comparison need not repeat them.
    private static String brief(Cause obstacle, OperatorWords words) {
        return obstacle.reason() instanceof Reason.Outweighed it
                ? it.otherNode() + " is preferred"
                : words.sentences(List.of(obstacle)).getFirst();
    }
}
