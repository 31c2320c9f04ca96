package io.systole.control.past.comparison;

import static java.util.stream.Collectors.joining;

import io.systole.control.past.comparison.ComparedAction.Kind;
import io.systole.scheduler.result.explain.Why;
import java.util.List;

/// Renders a [PlanComparison] as text for the operator.
public final class ComparisonText {
    private ComparisonText() {}

    /// @param before who made the first plan, such as `Pacemaker's own scheduler`
    /// @param after  who made the second
    public static String render(PlanComparison comparison, String before, String after) {
        if (comparison.differences().isEmpty())
            return "For the cluster as it is now, %s decides the same as %s."
                    .formatted(after, before);
        var text =
                new StringBuilder(
                        "For the cluster as it is now, %s decides differently from %s:\n"
                                .formatted(after, before));
        for (PlanDifference difference : comparison.differences()) {
            text.append("  ").append(sentence(difference)).append('\n');
            var explained =
                    difference.whys().stream().filter(why -> !why.because().isEmpty()).toList();
            for (Why why : explained) {
                text.append("    By Systole: ").append(why.what()).append('\n');
                why.because()
                        .forEach(reason ->
                                text.append("      because ").append(reason).append('\n'));
            }
            difference
                    .fencingReasons()
                    .forEach(reason ->
                            text.append("    Systole's reason: ").append(reason).append('\n'));
        }
        return text.toString().stripTrailing();
    }

    public static String sentence(PlanDifference difference) {
        return "%s would be %s, instead of %s."
                .formatted(
                        difference.subject(),
                        render(difference.after()),
                        render(difference.before()));
    }

    private static String render(List<ComparedAction> actions) {
        if (actions.isEmpty()) return "left as it is";
        return actions.stream()
                .filter(action -> !endsMigration(action, actions))
                .map(ComparisonText::render)
                .collect(joining(" and "));
    }

    /// The stop on the source of a live migration stops nothing.
    private static boolean endsMigration(ComparedAction action, List<ComparedAction> all) {
        return action.kind() == Kind.STOP
                && all.stream()
                        .anyMatch(other ->
                                other.kind() == Kind.MIGRATE && other.host().equals(action.host()));
    }

    private static String render(ComparedAction action) {
        return switch (action.kind()) {
            case FENCE -> "fenced";
            case UNFENCE -> "unfenced";
            case DEMOTE -> "demoted on " + action.host();
            case MIGRATE ->
                    "migrated from "
                            + action.host()
                            + action.target().map(it -> " to " + it).orElse("");
            case STOP -> "stopped on " + action.host();
            case START -> "started on " + action.host();
            case PROMOTE -> "promoted on " + action.host();
            case RELOAD -> "reloaded on " + action.host();
        };
    }
}
