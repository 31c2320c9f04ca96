package io.systole.cli.conformance;

import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Objects;

/// Describes why a file can't be read or written, without the names of Java's exceptions.
final class FileProblem {
    private FileProblem() {}

    /// Returns a message such as `exp/web.exp: no such file`.
    static String describe(Path file, IOException failure) {
        String cause =
                switch (failure) {
                    case NoSuchFileException _ -> "no such file";
                    case AccessDeniedException _ -> "permission denied";
                    case NotDirectoryException _ -> "not a directory";
                    case FileAlreadyExistsException other ->
                            other.getFile() + " is not a directory";
                    case CharacterCodingException _ -> "not UTF-8 text";
                    case FileSystemException other -> other.getReason();
                    default -> failure.getMessage();
                };
        return file + ": " + Objects.requireNonNullElse(cause, "input/output error");
    }
}
