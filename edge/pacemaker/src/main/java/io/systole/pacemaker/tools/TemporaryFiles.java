package io.systole.pacemaker.tools;

import io.systole.pacemaker.tools.ToolException.Reason;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Writes temporary files for tool input that is too long for a command line, and deletes them on close. Only this user may read
/// them, because they can hold passwords.
final class TemporaryFiles implements AutoCloseable {
    private final List<Path> files = new ArrayList<>();

    /// @return the path of the file
    String write(String name, String text) throws ToolException {
        try {
            Path file = Files.createTempFile("systole-" + name, ".xml");
            files.add(file);
            return Files.writeString(file, text).toString();
        } catch (IOException full) {
            throw new ToolException(
                    Reason.FAILED, "A temporary file can't be written: " + full.getMessage());
        }
    }

    @Override
    public void close() {
        for (Path file : files) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException busy) {
                // The system clears its directory for such files itself.
            }
        }
    }
}
