package io.systole.host.files;

import java.io.IOException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Optional;

/// The inode, modification time and size of a file, by which a change is detected without reading it.
public record FileStamp(String inode, FileTime modified, long size) {
    /// Returns empty if there is no such file.
    public static Optional<FileStamp> of(Path file) throws IOException {
        // Many of the files that are polled each second are missing, and an exception costs more
        // than the system call.
        var attributes =
                file.getFileSystem()
                        .provider()
                        .readAttributesIfExists(file, BasicFileAttributes.class);
        return Optional.ofNullable(attributes)
                .filter(BasicFileAttributes::isRegularFile)
                .map(it ->
                        new FileStamp(
                                String.valueOf(it.fileKey()), it.lastModifiedTime(), it.size()));
    }
}
