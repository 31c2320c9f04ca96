package io.systole.pacemaker.helper;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Optional;

/// What shows that a file has changed, without reading it.
record FileStamp(String inode, FileTime modified, long size) {
    /// Empty if there is no such file.
    static Optional<FileStamp> of(Path file) throws IOException {
        try {
            var it = Files.readAttributes(file, BasicFileAttributes.class);
            return Optional.of(
                            new FileStamp(
                                    String.valueOf(it.fileKey()), it.lastModifiedTime(), it.size()))
                    .filter(_ -> it.isRegularFile());
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        }
    }
}
