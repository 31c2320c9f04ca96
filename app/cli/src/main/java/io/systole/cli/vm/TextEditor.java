package io.systole.cli.vm;

import io.systole.cli.command.ExitCodes;
import io.systole.cli.command.Failure;
import io.systole.cli.command.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Opens a VM's definition in the administrator's text editor, for `systole edit`.
///
/// @param command a command line, as in `$EDITOR`
record TextEditor(Optional<String> command) {
    static TextEditor ofEnvironment() {
        return new TextEditor(
                Stream.of("VISUAL", "EDITOR")
                        .map(System::getenv)
                        .filter(Objects::nonNull)
                        .filter(it -> !it.isBlank())
                        .findFirst());
    }

    /// Returns a temporary file with the edited text, which only this user may read.
    Path edit(String text, String vm, String extension) throws InterruptedException {
        if (command.isEmpty() && !Terminal.isInteractive())
            throw new Failure(
                    Failure.USAGE, "There is no terminal for an editor. Use --file or --sync.");
        try {
            Path file =
                    Files.writeString(Files.createTempFile("systole-" + vm + "-", extension), text);
            String line = command.orElse("\"$(command -v editor || echo vi)\"") + " \"$1\"";
            int exitCode =
                    new ProcessBuilder("sh", "-c", line, "sh", file.toString())
                            .inheritIO()
                            .start()
                            .waitFor();
            if (exitCode == 0) return file;
            Files.delete(file);
            throw new Failure(
                    ExitCodes.FAILED,
                    "The editor has ended with exit code %d. Nothing has been changed."
                            .formatted(exitCode));
        } catch (IOException failure) {
            throw new Failure(
                    Failure.IO, "The definition can't be edited: " + failure.getMessage());
        }
    }
}
