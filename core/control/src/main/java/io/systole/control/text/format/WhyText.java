package io.systole.control.text.format;

import static java.util.stream.Collectors.joining;

import io.systole.control.assessment.why.Answers;
import io.systole.control.cluster.view.OperatorReasonText;
import io.systole.scheduler.result.explain.Cause;
import io.systole.scheduler.result.explain.CauseOutline;
import io.systole.scheduler.result.explain.NodeChoice;
import io.systole.scheduler.result.explain.NodeRating;
import io.systole.scheduler.result.explain.Reason;
import io.systole.scheduler.result.explain.ScorePart;
import io.systole.scheduler.result.explain.Why;
import io.systole.scheduler.result.explain.WhyNot;
import io.systole.simulator.remedy.AdvisedAnswer;
import java.util.LinkedHashSet;
import java.util.List;

/// Formats the answers of `why` and `why-not` as paragraphs: the outcome, its causes, and a fix.
public final class WhyText {
    private static final int DEEPEST_INDENT = 8;

    private WhyText() {}

    public static String render(Answers answers) {
        return render(answers, Display.PORTABLE);
    }

    public static String render(Answers answers, Display display) {
        var reasonText = answers.words();
        var paragraphs = new LinkedHashSet<String>();
        for (AdvisedAnswer<Why> advised : answers.whys()) {
            Why why = advised.answer();
            var text = new WrappedText(display).paragraph(reasonText.what(why));
            addCauses(text, reasonText.lines(why.causes()), display);
            addAdvice(text, advised);
            // The verbose form compares the nodes, if the resource has one and scores chose it.
            answers.choice(why.resource())
                    .filter(it ->
                            display.verbose() && it.place().isPresent() && isChosenByScores(why))
                    .ifPresent(it -> addComparison(text, it, reasonText));
            paragraphs.add(text.toString());
        }
        for (AdvisedAnswer<WhyNot> advised : answers.whyNots()) {
            WhyNot whyNot = advised.answer();
            var text = new WrappedText(display).paragraph(whyNot.describe());
            whyNot.what().ifPresent(it -> text.paragraph("  ", it));
            addCauses(text, reasonText.lines(whyNot.obstacles()), display);
            addAdvice(text, advised);
            paragraphs.add(text.toString());
        }
        return String.join("\n", paragraphs);
    }

    /// Whether the scores explain the placement. They don't for clone instances, which are placed one after another, nor for
    /// resources that the scheduler leaves in place.
    private static boolean isChosenByScores(Why why) {
        boolean isInstance = !why.resource().equals(why.outcome().name());
        return !isInstance
                && why.causes().stream()
                        .map(Cause::reason)
                        .noneMatch(it ->
                                it.isHold()
                                        || it.isInDoubt()
                                        || it instanceof Reason.Blocked
                                        || it instanceof Reason.BlockedByMigration
                                        || it instanceof Reason.Unmanaged);
    }

    /// Adds the tree of causes, indented by depth. The first cause of a line begins with "because", and further ones with
    /// "and". Without `--verbose`, only an outline is shown.
    private static void addCauses(WrappedText text, List<Cause.Line> lines, Display display) {
        int previousDepth = -1;
        var shown = display.verbose() ? lines : CauseOutline.ofEach(lines);
        for (Cause.Line line : shown) {
            text.labelled(
                    "  ".repeat(1 + Math.min(line.depth(), DEEPEST_INDENT))
                            + (line.depth() > previousDepth ? "because " : "and "),
                    line.sentence());
            previousDepth = line.depth();
        }
        if (shown.size() < lines.size())
            text.paragraph(
                    "  ", "(--verbose shows %d more.)".formatted(lines.size() - shown.size()));
    }

    private static void addAdvice(WrappedText text, AdvisedAnswer<?> advised) {
        advised.fix()
                .ifPresent(fix ->
                        text.paragraph("  ", fix.goal().purpose() + ": " + fix.summary())
                                .commands("      ", fix.steps()));
        advised.outlook().ifPresent(it -> text.paragraph("  ", it));
    }

    private static void addComparison(
            WrappedText text, NodeChoice choice, OperatorReasonText reasonText) {
        if (choice.standings().isEmpty()) return;
        int width =
                choice.standings().stream()
                        .mapToInt(rating -> rating.node().value().length())
                        .max()
                        .orElse(1);
        text.paragraph("  ", "How the nodes compare:");
        for (NodeRating rating : choice.standings())
            text.labelled(
                    ("    %-" + width + "s  ").formatted(rating.node()),
                    describeRating(rating, reasonText));
    }

    private static String describeRating(NodeRating rating, OperatorReasonText reasonText) {
        var text = new StringBuilder("score ").append(rating.score());
        if (rating.chosen()) text.append(", chosen");
        String weights = rating.weights().stream().map(ScorePart::describe).collect(joining(", "));
        if (!weights.isEmpty()) text.append(" (").append(weights).append(')');

        var obstacles = rating.obstacles().stream().filter(it -> !isRedundant(it, rating)).toList();
        if (obstacles.isEmpty()) return text.toString();
        return text
                + ": "
                + obstacles.stream()
                        .map(it -> brief(it, reasonText))
                        .distinct()
                        .collect(joining("; "));
    }

    /// Whether the obstacle adds nothing to the node's score: that another node is better than a banned one, or a ban
    /// without further causes that the weights already list.
    private static boolean isRedundant(Cause obstacle, NodeRating rating) {
        if (obstacle.reason() instanceof Reason.Outweighed) return rating.score().isMinusInfinity();
        return obstacle.reason() instanceof Reason.Banned ban
                && obstacle.because().isEmpty()
                && rating.weights().contains(ban.by());
    }

    /// Describes an obstacle for the comparison of nodes. It does not repeat the scores, which that table shows anyway.
    private static String brief(Cause obstacle, OperatorReasonText reasonText) {
        return obstacle.reason() instanceof Reason.Outweighed it
                ? it.otherNode() + " is preferred"
                : reasonText.sentences(List.of(obstacle)).getFirst();
    }
}
