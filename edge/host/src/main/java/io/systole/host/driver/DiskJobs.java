package io.systole.host.driver;

import io.systole.cib.document.Element;
import io.systole.cib.status.DiskJob;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.host.files.FileStamp;
import io.systole.host.files.LibvirtRunDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Finds the backups and block jobs of running QEMU guests in libvirt's status files. That costs no process, and the domain's XML
/// would show neither a backup nor every kind of block job. Thread-safe.
final class DiskJobs {
    /// The result of the last parse, with the stamp that the file had then.
    private record Seen(FileStamp stamp, Optional<DiskJob> job) {}

    /// By domain name.
    private final Map<String, Seen> seen = new ConcurrentHashMap<>();

    /// Returns the domain's backup or block job, if it has one. The file is parsed again only when it has changed.
    ///
    /// @param root the root of the file system
    /// @throws IOException if the status file exists, but can't be read or understood
    Optional<DiskJob> of(Path root, String domain) throws IOException {
        Path file = LibvirtRunDirectory.of(root, "qemu:///system").statusFile(domain);
        Optional<FileStamp> stamp = FileStamp.of(file);
        if (stamp.isEmpty()) return Optional.empty();
        Seen before = seen.get(domain);
        if (before != null && before.stamp.equals(stamp.get())) return before.job;
        try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            if (!(XmlTreeReader.parse(in, "") instanceof XmlTreeReader.Parsed.Tree(var status)))
                throw new IOException(file + " is not valid XML");
            Optional<DiskJob> job = findJob(status, domain);
            seen.put(domain, new Seen(stamp.get(), job));
            return job;
        } catch (NoSuchFileException ended) {
            return Optional.empty();
        }
    }

    private static Optional<DiskJob> findJob(Element status, String domain) {
        // A job names its disk by the target, such as vda. A backup names none.
        String asyncJob = status.child("job").map(it -> it.attribute("async", "")).orElse("");
        if (asyncJob.equals("backup")) return Optional.of(new DiskJob(domain, Optional.empty()));
        // A migration that copies disks has block jobs of its own, which must not count.
        if (asyncJob.startsWith("migration")) return Optional.empty();
        return status.children("blockjobs")
                .flatMap(it -> it.children("blockjob"))
                .flatMap(it -> it.children("disk"))
                .map(it -> new DiskJob(domain, Optional.of(it.attribute("dst", ""))))
                .findFirst();
    }
}
