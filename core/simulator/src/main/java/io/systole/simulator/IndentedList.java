package io.systole.simulator;

/// Builds the text of nested lists as Pacemaker's tools print them: two spaces for each level, and a star before everything
/// except the titles of the first level.
final class IndentedList {
    /// Whether titles and stars are printed.
    enum Style {
        DECORATED,
        PLAIN
    }

    private final StringBuilder out = new StringBuilder(1024);
    private final Style style;
    private int depth;

    IndentedList(Style style) {
        this.style = style;
    }

    void open(String title) {
        if (style == Style.DECORATED) {
            indent();
            if (depth > 0) out.append("* ");
            out.append(title).append(":\n");
        }
        depth++;
    }

    void close() {
        depth--;
    }

    void item(String text) {
        if (style == Style.DECORATED) {
            indent();
            out.append("* ");
        }
        out.append(text).append('\n');
    }

    private void indent() {
        out.repeat("  ", depth);
    }

    /// Appends a line outside of all lists.
    void line(String text) {
        out.append(text).append('\n');
    }

    void blank() {
        out.append('\n');
    }

    @Override
    public String toString() {
        return out.toString();
    }
}
