package io.systole.cli.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/// Writes the `.tar.gz` file of `systole report`, which only its owner can read. Closing it before [#finish] deletes the file.
final class ReportArchive implements Closeable {
    private final Path file;
    private final TarArchiveOutputStream tar;
    private boolean isFinished;

    ReportArchive(Path file) throws IOException {
        this.file =
                Files.createFile(
                        file,
                        PosixFilePermissions.asFileAttribute(
                                PosixFilePermissions.fromString("rw-------")));
        this.tar =
                new TarArchiveOutputStream(
                        new GZIPOutputStream(
                                new BufferedOutputStream(Files.newOutputStream(file))));
    }

    void add(String name, String text) throws IOException {
        byte[] bytes = text.getBytes(UTF_8);
        var entry = new TarArchiveEntry("systole-report/" + name);
        entry.setSize(bytes.length);
        tar.putArchiveEntry(entry);
        tar.write(bytes);
        tar.closeArchiveEntry();
    }

    void finish() throws IOException {
        tar.close();
        isFinished = true;
    }

    @Override
    public void close() throws IOException {
        if (isFinished) return;
        Files.deleteIfExists(file);
        tar.close();
    }
}
