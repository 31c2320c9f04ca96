package io.systole.cli.review;

import java.io.PrintWriter;
import java.io.Writer;

/// One line that is drawn over and over, and erased at the end.
final class ProgressBar implements AutoCloseable {
    private static final int WIDTH = 30;
    private static final int EVERY = 20;

    private final PrintWriter terminal;

    ProgressBar(PrintWriter terminal) {
        this.terminal = terminal;
    }

    static ProgressBar hidden() {
        return new ProgressBar(new PrintWriter(Writer.nullWriter()));
    }

    void found(int count) {
        if (count % EVERY == 1) draw("Looking for inputs: " + count);
    }

    void read(int done, int all) {
        int filled = WIDTH * done / all;
        if (done % EVERY == 0)
            draw(
                    "%s%s %d of %d inputs"
                            .formatted("█".repeat(filled), "░".repeat(WIDTH - filled), done, all));
    }

    @Override
    public void close() {
        draw("");
    }

    private void draw(String line) {
        terminal.print("\r" + line + "\033[K");
        terminal.flush();
    }
}
