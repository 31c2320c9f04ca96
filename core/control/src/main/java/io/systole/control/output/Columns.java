package io.systole.control.output;

import java.util.Arrays;
import java.util.List;

/// Rows of text as a table.
public final class Columns {
    /// A longer cell, such as an error message, shifts the rest of its own row only.
    private static final int WIDEST = 80;

    private Columns() {}

    /// @param rows each with the same number of cells
    public static String of(List<List<String>> rows) {
        int[] widths = new int[rows.isEmpty() ? 0 : rows.getFirst().size()];
        Arrays.setAll(widths, column -> width(rows, column));
        var text = new StringBuilder();
        for (List<String> row : rows) {
            var line = new StringBuilder();
            for (int column = 0; column < row.size(); column++)
                line.append(("%-" + widths[column] + "s  ").formatted(row.get(column)));
            text.append(line.toString().stripTrailing()).append('\n');
        }
        return text.toString();
    }

    private static int width(List<List<String>> rows, int column) {
        return rows.stream()
                .mapToInt(row -> row.get(column).length())
                .filter(it -> it <= WIDEST)
                .max()
                .orElse(1);
    }
}
