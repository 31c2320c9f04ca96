package io.systole.host.driver;

import io.systole.cib.document.Element;
import io.systole.cib.status.DiskJob;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.host.files.FileStamp;
import io.systole.host.files.LibvirtRunDirectory;
import io.systole.host.protocol.ListedDomain.Migration;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Reads the jobs of running QEMU guests in libvirt's status files: backups, block jobs and migrations. That costs no process, and
/// the domain's XML would show neither a backup nor every kind of block job. Thread-safe.
final class QemuStatusFiles {
    /// The result of the last parse, with the stamp that the file had then.
    private record Seen(FileStamp stamp, Optional<DiskJob> job, Migration migration) {}

    private final LibvirtRunDirectory directory;

    /// By domain name.
    private final Map<String, Seen> seen = new ConcurrentHashMap<>();

    /// @param root the root of the file system
    QemuStatusFiles(Path root) {
        this.directory = LibvirtRunDirectory.of(root, "qemu:///system");
    }

    /// Returns the domain's backup or block job, if it has one.
    ///
    /// @throws IOException if the status file exists, but can't be read or understood
    Optional<DiskJob> diskJob(String domain) throws IOException {
        return read(domain).flatMap(Seen::job);
    }

    /// Returns the domain's part in a migration. One unreadable file must not fail the list of all domains.
    Migration migration(String domain) {
        try {
            return read(domain).map(Seen::migration).orElse(Migration.UNKNOWN);
        } catch (IOException unreadable) {
            return Migration.UNKNOWN;
        }
    }

    void clear() {
        seen.clear();
    }

    /// Returns empty if the domain has ended. The file is parsed again only when it has changed.
    private Optional<Seen> read(String domain) throws IOException {
        Path file = directory.statusFile(domain);
        Optional<FileStamp> stamp = FileStamp.of(file);
        if (stamp.isEmpty()) return Optional.empty();
        Seen before = seen.get(domain);
        if (before != null && before.stamp.equals(stamp.get())) return Optional.of(before);
        try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
            if (!(XmlTreeReader.parse(in, "") instanceof XmlTreeReader.Parsed.Tree(var status)))
                throw new IOException(file + " is not valid XML");
            var parsed = new Seen(stamp.get(), findJob(status, domain), findMigration(status));
            seen.put(domain, parsed);
            return Optional.of(parsed);
        } catch (NoSuchFileException ended) {
            return Optional.empty();
        }
    }

    private static String asyncJob(Element status) {
        return status.child("job").map(it -> it.attribute("async", "")).orElse("");
    }

    private static Migration findMigration(Element status) {
        // libvirt keeps the job of a failed post-copy migration until it is resumed.
        if (status.attribute("reason", "").equals("post-copy failed")) return Migration.INCOMPLETE;
        if (asyncJob(status).equals("migration out")) return Migration.OUTGOING;
        return switch (status.attribute("state", "") + ": " + status.attribute("reason", "")) {
            case "paused: migration", "paused: post-copy" -> Migration.INCOMPLETE;
            default -> Migration.NONE;
        };
    }

    private static Optional<DiskJob> findJob(Element status, String domain) {
        // A job names its disk by the target, such as vda. A backup names none.
        String asyncJob = asyncJob(status);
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
