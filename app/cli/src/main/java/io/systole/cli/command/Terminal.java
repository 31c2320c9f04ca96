package io.systole.cli.command;

import io.systole.control.text.format.Display;
import java.io.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;

/// Queries the size of the terminal in which this program runs, and prompts its user.
public final class Terminal {
    private static final int USUAL_HEIGHT = 24;

    private Terminal() {}

    /// Returns whether the output goes to a terminal, not to a file or a pipe.
    public static boolean isInteractive() {
        return Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent();
    }

    public static boolean confirm(String question) {
        return ask(question + " [y/N] ").strip().toLowerCase(Locale.ROOT).startsWith("y");
    }

    /// Prompts for a line; returns an empty string without a terminal.
    public static String ask(String question) {
        return Optional.ofNullable(System.console())
                .map(console -> console.readLine("%s", question))
                .orElse("");
    }

    /// Prompts for a password; returns an empty string without a terminal.
    public static String askPassword(String question) {
        return Optional.ofNullable(System.console())
                .map(console -> console.readPassword("%s", question))
                .map(String::new)
                .orElse("");
    }

    /// Prints the text when the program exits, even if it is interrupted.
    public static void printOnExit(String text) {
        Runtime.getRuntime()
                .addShutdownHook(
                        new Thread(() -> {
                            System.out.print(text);
                            System.out.flush();
                        }));
    }

    /// Returns a supplier of the terminal's height, which is refreshed every two seconds because the terminal may be resized.
    public static IntSupplier presentHeight() {
        return new IntSupplier() {
            private long lastPeriod = Long.MIN_VALUE;
            private int height;

            @Override
            public int getAsInt() {
                long period = System.currentTimeMillis() / 2_000;
                if (period != lastPeriod) height = height();
                lastPeriod = period;
                return height;
            }
        };
    }

    private static int height() {
        return Math.max(USUAL_HEIGHT / 2, size(/* field= */ 0).orElse(USUAL_HEIGHT));
    }

    /// Returns an exported `COLUMNS`, or else the terminal's width; empty if there is neither.
    public static Optional<Integer> width() {
        return Optional.ofNullable(System.getenv("COLUMNS"))
                .filter(it -> it.matches("\\d{1,6}"))
                .map(Integer::valueOf)
                .or(() -> isInteractive() ? size(/* field= */ 1) : Optional.empty())
                .map(it -> Math.max(Display.MIN_WIDTH, it));
    }

    /// Returns a figure of `stty size`: field 0 is the lines, and field 1 the columns.
    private static Optional<Integer> size(int field) {
        try {
            var stty =
                    new ProcessBuilder("stty", "size")
                            .redirectInput(ProcessBuilder.Redirect.INHERIT)
                            .start();
            String[] answer =
                    new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII)
                            .strip()
                            .split(" ");
            if (!stty.waitFor(1, TimeUnit.SECONDS) || answer.length != 2) return Optional.empty();
            return Optional.of(Integer.parseInt(answer[field])).filter(it -> it > 0);
        } catch (IOException | NumberFormatException unknown) {
            return Optional.empty();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
