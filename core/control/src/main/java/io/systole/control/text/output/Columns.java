package io.systole.control.text.output;

import io.systole.control.text.format.Display;
import io.systole.control.text.format.WrappedText;
import io.systole.model.Tool;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Formats rows of text as a table with aligned columns.
public final class Columns {
    /// The maximum column width. A longer cell, such as an error message, shifts only the rest of its own row.
    private static final int WIDEST = 80;

    /// The width below which [#within] does not shrink a column.
    private static final int NARROWEST = 20;

    private Columns() {}

    /// @param rows each with the same number of cells
    public static String of(List<List<String>> rows) {
        int[] widths = new int[rows.isEmpty() ? 0 : rows.getFirst().size()];
        Arrays.setAll(widths, column -> width(rows, column));
        var text = new StringBuilder();
        for (List<String> row : rows) {
            var line = new StringBuilder();
            for (int column = 0; column < row.size(); column++) {
                String cell = row.get(column);
                line.append(cell).repeat(' ', Math.max(0, widths[column] - cell.length()) + 2);
            }
            text.append(line.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }

    /// Like [#of], but wraps the cells of the widest columns if the table would exceed `width`.
    public static String within(int width, List<List<String>> rows) {
        var widths = new ArrayList<Integer>();
        for (int column = 0; column < rows.getFirst().size(); column++) {
            int own = column;
            widths.add(rows.stream().mapToInt(row -> row.get(own).length()).max().orElse(0));
        }
        while (widths.stream().mapToInt(it -> it + 2).sum() - 2 > width
                && Collections.max(widths) > NARROWEST)
            widths.set(widths.indexOf(Collections.max(widths)), Collections.max(widths) - 1);
        return of(rows.stream().flatMap(row -> wrapped(row, widths)).toList());
    }

    private static Stream<List<String>> wrapped(List<String> row, List<Integer> widths) {
        List<List<String>> cells =
                IntStream.range(0, row.size())
                        .mapToObj(it -> lines(row.get(it), widths.get(it)))
                        .toList();
        return IntStream.range(0, cells.stream().mapToInt(List::size).max().orElse(0))
                .mapToObj(line ->
                        cells.stream().map(it -> line < it.size() ? it.get(line) : "").toList());
    }

    /// Wraps a cell at word boundaries. Only the width of the [Display] matters; its other settings are the usual defaults.
    private static List<String> lines(String cell, int width) {
        var display = new Display(width, Tool.PACEMAKER, true, false, Optional.empty());
        return cell.length() <= width
                ? List.of(cell)
                : new WrappedText(display).labelled("", cell).toString().lines().toList();
    }

    private static int width(List<List<String>> rows, int column) {
        return rows.stream()
                .mapToInt(row -> row.get(column).length())
                .filter(it -> it <= WIDEST)
                .max()
                .orElse(1);
    }
}
