package io.systole.cli.command;

import java.io.PrintWriter;
import java.io.Writer;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/// One line that is drawn over and over, and erased at the end.
public record ProgressBar(PrintWriter screen, BooleanSupplier isShown) implements AutoCloseable {

    private static final int WIDTH = 30;

    /// Shown only on a terminal, and only when the work has taken a second.
    public static ProgressBar onTerminal() {
        Instant from = Instant.now().plusSeconds(1);
        return new ProgressBar(
                new PrintWriter(System.out, false, System.out.charset()),
                () -> Terminal.isThere() && Instant.now().isAfter(from));
    }

    public static ProgressBar hidden() {
        return new ProgressBar(new PrintWriter(Writer.nullWriter()), () -> false);
    }

    public void show(int done, int all, String what) {
        int full = WIDTH * done / all;
        show("█".repeat(full) + "░".repeat(WIDTH - full) + " " + done + "/" + all + " " + what);
    }

    public void show(String line) {
        if (isShown.getAsBoolean()) screen.append("\r\u001b[K").append(line).flush();
    }

    @Override
    public void close() {
        show("");
    }
}
