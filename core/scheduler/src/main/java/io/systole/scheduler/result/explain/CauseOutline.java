package io.systole.scheduler.result.explain;

import io.systole.scheduler.result.explain.Cause.Line;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Shortens a long tree of causes for display by dropping its middle. The first line says what decided, and the leaves say what
/// an operator can change.
public final class CauseOutline {
    private static final int MAX_LINES = 5;

    private CauseOutline() {}

    /// Returns at most five top-level causes, with at most five lines each.
    public static List<Line> ofEach(List<Line> lines) {
        var causes = new ArrayList<List<Line>>();
        for (Line line : lines) {
            if (line.depth() == 0 || causes.isEmpty()) causes.add(new ArrayList<>());
            causes.getLast().add(line);
        }
        return causes.stream().limit(MAX_LINES).flatMap(it -> of(it).stream()).toList();
    }

    /// Returns at most five lines in all. A line that follows a gap begins with an ellipsis.
    static List<Line> of(List<Line> lines) {
        if (lines.size() <= MAX_LINES) return lines;
        int last = lines.size() - 1;
        int firstLeaf =
                IntStream.range(0, last)
                        .filter(it -> lines.get(it + 1).depth() <= lines.get(it).depth())
                        .findFirst()
                        .orElse(last);
        // The first line and the first leaf are always kept. Links, which only connect the line
        // above with those below, are dropped first. Apart from that, lines near the top of the
        // tree are preferred to deeper ones, and later lines to earlier ones.
        var byImportance =
                IntStream.iterate(last, it -> it > 0, it -> it - 1)
                        .boxed()
                        .sorted(
                                Comparator.comparing((Integer it) -> lines.get(it).isLink())
                                        .thenComparing(it -> lines.get(it).depth() > 1));
        var kept =
                Stream.concat(Stream.of(0, firstLeaf), byImportance)
                        .distinct()
                        .limit(MAX_LINES)
                        .toList();
        var outline = new ArrayList<Line>();
        // Holds the depths of the current line's kept ancestors. Their number is its new depth.
        var keptAbove = new ArrayDeque<Integer>();
        for (int i = 0; i <= last; i++) {
            Line line = lines.get(i);
            keptAbove.removeIf(depth -> depth >= line.depth());
            if (!kept.contains(i)) continue;
            outline.add(
                    new Line(
                            keptAbove.size(),
                            (i == 0 || kept.contains(i - 1) ? "" : "… ") + line.sentence(),
                            line.isLink()));
            keptAbove.add(line.depth());
        }
        return outline;
    }
}
