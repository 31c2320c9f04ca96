package io.systole.cli.dev;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.LineReaderBuilder;
import org.jline.reader.UserInterruptException;
import org.jline.reader.impl.completer.StringsCompleter;
import org.jline.terminal.Terminal;
import org.jline.terminal.TerminalBuilder;

/// Reads the lines of `systole dev --interactive` from a terminal, with history and completion. Output appears above the prompt.
final class LineEditor {
    private final LineReader reader;

    LineEditor(List<String> commands) {
        reader =
                LineReaderBuilder.builder()
                        .terminal(terminal())
                        .completer(new StringsCompleter(commands))
                        .build();
    }

    /// Opens the terminal through `stty`, which needs no native code.
    private static Terminal terminal() {
        try {
            return TerminalBuilder.builder().provider("exec").build();
        } catch (IOException unusable) {
            throw new UncheckedIOException("the terminal can't be used", unusable);
        }
    }

    /// Reads lines until Ctrl-C or the end of the input.
    void read(DevSession.Keyboard keyboard) {
        try {
            while (true) keyboard.typed(reader.readLine(DevSession.PROMPT));
        } catch (UserInterruptException | EndOfFileException ended) {
            keyboard.closed();
        } catch (IllegalStateException closed) {
            // The terminal closes when the program ends.
            keyboard.closed();
        }
    }

    void printAbove(String line) {
        reader.printAbove(line);
    }
}
