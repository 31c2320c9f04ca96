package io.systole.cli.command;

import java.io.PrintWriter;
import java.io.Writer;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/// A one-line progress bar that is redrawn in place, and erased when it is closed.
public record ProgressBar(PrintWriter screen, BooleanSupplier isShown) implements AutoCloseable {

    private static final int WIDTH = 30;

    /// Returns a bar that appears only on a terminal, and only after one second.
    public static ProgressBar onTerminal() {
        Instant from = Instant.now().plusSeconds(1);
        return new ProgressBar(
                new PrintWriter(System.out, false, System.out.charset()),
                () -> Terminal.isInteractive() && Instant.now().isAfter(from));
    }

    public static ProgressBar hidden() {
        return new ProgressBar(new PrintWriter(Writer.nullWriter()), () -> false);
    }

    public void show(int done, int all, String what) {
        int full = WIDTH * done / all;
        show("█".repeat(full) + "░".repeat(WIDTH - full) + " " + done + "/" + all + " " + what);
    }

    public void show(String line) {
        // The escape sequence erases the rest of the line.
        if (isShown.getAsBoolean()) screen.append("\r\u001b[K").append(line).flush();
    }

    @Override
    public void close() {
        show("");
    }
}
