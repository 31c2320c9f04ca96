package io.systole.cli.conformance;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/// Compares an output of Systole with the one recorded from Pacemaker, at two levels of strictness.
///
/// *Equivalent*: everything a user can notice is the same. *Strict*: order, ids and repetitions are the same as well;
/// white space never counts.
public final class TextComparison {
    private static final Pattern FEATURE_SET = Pattern.compile("crm_feature_set=\"[^\"]*\"");
    private static final Pattern BATCH_LIMIT = Pattern.compile("batch-limit=\"[0-9]*\"");

    private TextComparison() {}

    public static boolean equivalent(OutputKind kind, String expected, String actual) {
        return switch (kind) {
            case GRAPH ->
                    GraphContent.same(
                            withoutVersionAttributes(expected), withoutVersionAttributes(actual));
            case SUMMARY -> sections(expected).equals(sections(actual));
            case DOT, SCORES ->
                    new HashSet<>(NormalizedLines.of(expected))
                            .equals(new HashSet<>(NormalizedLines.of(actual)));
        };
    }

    /// Returns the lines of `reference` that `text` lacks; for graphs, the statements of [GraphContent].
    public static Set<String> missing(OutputKind kind, String text, String reference) {
        var missing = new TreeSet<>(statements(kind, reference));
        missing.removeAll(statements(kind, text));
        return missing;
    }

    private static Collection<String> statements(OutputKind kind, String text) {
        return kind == OutputKind.GRAPH
                ? GraphContent.statements(withoutVersionAttributes(text))
                : NormalizedLines.of(text);
    }

    static boolean strict(OutputKind kind, String expected, String actual) {
        return switch (kind) {
            case GRAPH ->
                    NormalizedLines.of(withoutVersionAttributes(expected))
                            .equals(NormalizedLines.of(withoutVersionAttributes(actual)));
            case SUMMARY -> NormalizedLines.of(expected).equals(NormalizedLines.of(actual));
            // The recorded dot graphs and scores have sorted lines.
            case DOT -> NormalizedLines.of(expected).equals(NormalizedLines.of(sortedDot(actual)));
            case SCORES -> NormalizedLines.of(expected).equals(NormalizedLines.of(sorted(actual)));
        };
    }

    /// Removes the attributes that differ between versions of the scheduler.
    private static String withoutVersionAttributes(String graph) {
        return BATCH_LIMIT.matcher(FEATURE_SET.matcher(graph).replaceAll("")).replaceAll("");
    }

    private static String sorted(String text) {
        var lines = new ArrayList<>(List.of(text.split("\n", -1)));
        Collections.sort(lines);
        return String.join("\n", lines);
    }

    /// Sorts the lines of a dot graph and removes duplicates. The first and the last line stay in place.
    private static String sortedDot(String text) {
        var lines = text.lines().filter(line -> !line.isBlank()).toList();
        if (lines.size() <= 2) return text;
        var sorted = new ArrayList<String>();
        sorted.add(lines.getFirst());
        sorted.addAll(new TreeSet<>(lines.subList(1, lines.size() - 1)));
        sorted.add(lines.getLast());
        return String.join("\n", sorted);
    }

    private record Section(String title, List<String> lines) {}

    /// Splits a summary into its sections. The executed steps are sorted, because the order of independent steps does not count.
    private static List<Section> sections(String text) {
        var sections = new ArrayList<Section>();
        var current = new Section("", new ArrayList<>());
        for (String line : text.split("\n", -1)) {
            String bare = NormalizedLines.withoutSpace(line);
            if (bare.isEmpty()) continue;
            boolean isTitle = !NormalizedLines.isSpace(line.charAt(0)) && bare.endsWith(":");
            if (isTitle) {
                sections.add(current);
                current = new Section(bare, new ArrayList<>());
            } else {
                current.lines().add(bare);
            }
        }
        sections.add(current);
        for (Section section : sections) {
            if (section.title().startsWith("ExecutingClusterTransition"))
                Collections.sort(section.lines());
        }
        sections.removeIf(section -> section.title().isEmpty() && section.lines().isEmpty());
        return sections;
    }
}
