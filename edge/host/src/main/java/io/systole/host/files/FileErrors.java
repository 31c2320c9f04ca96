package io.systole.host.files;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Objects;

/// Tells a missing file from one that can't be reached, and describes such failures.
public final class FileErrors {
    private FileErrors() {}

    /// Unlike `Files.exists`, this throws after any error but "no such file", such as a refusal or a stale NFS handle.
    public static boolean exists(Path file, LinkOption... options) throws IOException {
        return file.getFileSystem()
                        .provider()
                        .readAttributesIfExists(file, BasicFileAttributes.class, options)
                != null;
    }

    /// Returns the entries of a directory in order, and none if it is missing.
    public static List<Path> list(Path directory) throws IOException {
        if (!exists(directory)) return List.of();
        try (var entries = Files.list(directory)) {
            return entries.sorted().toList();
        }
    }

    /// Describes a failure in one line. Some of Java's exceptions have only the file name as their message.
    public static String describe(Exception failure) {
        String message = String.valueOf(failure.getMessage()).strip().replace("\n", "; ");
        return switch (failure) {
            case UncheckedIOException it -> describe(Objects.requireNonNull(it.getCause()));
            case NoSuchFileException _ -> message + " is missing";
            case AccessDeniedException _ -> message + ": permission denied";
            default -> message;
        };
    }
}
