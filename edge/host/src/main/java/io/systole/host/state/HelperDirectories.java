package io.systole.host.state;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.systole.host.files.MountGuard.Access;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/// The directories in which the root helper's processes keep notes for each other. Only root can write to them, unlike those of
/// `systoled`.
///
/// @param root the directory that holds `run` and `var`
record HelperDirectories(Path root) {
    /// Returns the path of a note that lasts until the host reboots.
    Path untilReboot(String name) {
        return root.resolve("run/systole-helper").resolve(name);
    }

    Path lasting(String name) {
        return root.resolve("var/lib/systole-helper").resolve(name);
    }

    static void write(Path note, String text) throws IOException {
        createDirectory(note.resolveSibling(""));
        Files.writeString(note, text);
    }

    /// Creates a directory for root alone, with those above it.
    static void createDirectory(Path directory) throws IOException {
        Files.createDirectories(
                directory,
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }

    /// Runs an action while no other process runs one of the same name. The lock file shows the time of its last use.
    <T> T exclusively(String name, Access<T> action) throws IOException {
        Path file = untilReboot(name + ".lock");
        createDirectory(file.resolveSibling(""));
        try (var channel = FileChannel.open(file, CREATE, WRITE, TRUNCATE_EXISTING);
                var _ = channel.lock()) {
            return action.run();
        }
    }
}
