package io.systole.cli.render;

import java.util.List;

/// Adds the ANSI escape sequences that make a text replace the terminal's content, for `systole status --watch`.
public final class Screen {
    private static final String HOME = "\u001b[H";
    private static final String CLEAR_LINE = "\u001b[K\n";
    private static final String CLEAR_REST = "\u001b[J";

    private Screen() {}

    /// @param height how many lines the terminal has
    public static String filled(String text, int height) {
        List<String> lines = text.lines().toList();
        var screen = new StringBuilder(HOME);
        // Leave one line for the count of omitted lines, and one for the cursor.
        int room = height - 2;
        for (String line : lines.subList(0, Math.min(lines.size(), room)))
            screen.append(line).append(CLEAR_LINE);
        if (lines.size() > room)
            screen.append("… and %d more lines".formatted(lines.size() - room)).append(CLEAR_LINE);
        return screen.append(CLEAR_REST).toString();
    }
}
