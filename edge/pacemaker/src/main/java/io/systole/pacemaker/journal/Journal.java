package io.systole.pacemaker.journal;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.cib.xml.CibWriter;
import io.systole.control.past.history.CibUpdate;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Appends each change of the CIB to files on disk, from which `systole history` is computed. Not thread-safe, but a
/// [JournalReader] may read concurrently.
///
/// A new file begins when a journal is opened, with each day (UTC), and after a missed change. So entries from other hosts
/// can later be inserted between two files, and nothing is appended to a file that a power failure has truncated.
public final class Journal implements AutoCloseable {
    /// Where `systoled` keeps the journal of this host.
    public static final Path DEFAULT_DIRECTORY = Path.of("/var/lib/systole/journal");

    public static final Period DEFAULT_RETENTION = Period.ofDays(90);

    /// Only the owner may read the files, because CIBs contain passwords.
    private static final Set<PosixFilePermission> PRIVATE =
            PosixFilePermissions.fromString("rw-------");

    private final JournalFiles files;
    private final Period kept;
    private final JournalCompressor compressor = new JournalCompressor();
    private Instant nextDay = Instant.MIN;
    private CibVersion lastVersion = new CibVersion(0, 0, 0);
    private @Nullable FileChannel file;

    /// @param directory is created if necessary
    /// @param kept   the age at which files are deleted
    public Journal(Path directory, Period kept) throws IOException {
        Files.createDirectories(directory);
        this.files = new JournalFiles(directory);
        this.kept = kept;
    }

    /// Appends an update: as a patch if that applies to the last entry of the file, or else as a whole CIB. After an
    /// exception the next update begins a new file.
    public void write(Instant at, CibUpdate update) throws IOException {
        FileChannel open = file;
        boolean patchApplies =
                update.patch().filter(it -> it.source().equals(lastVersion)).isPresent();
        boolean continuesFile =
                open != null
                        && at.isBefore(nextDay)
                        && (patchApplies || update.version().follows(lastVersion));
        if (open == null || !continuesFile) open = beginFile(at);
        boolean isWhole = !continuesFile || !patchApplies;
        Element written = isWhole ? update.document() : update.patch().orElseThrow().diff();
        byte[] compressed = compressor.compress(CibWriter.write(written), isWhole);
        ByteBuffer bytes = new Frame(at, update.version(), isWhole, compressed).bytes();
        try {
            while (bytes.hasRemaining()) open.write(bytes);
            lastVersion = update.version();
        } catch (IOException full) {
            endFile();
            // A file that was begun for this update has no complete entry.
            if (!continuesFile) Files.deleteIfExists(files.file(at));
            throw full;
        }
    }

    /// Closes the present file, deletes the expired ones, and opens a new one.
    private FileChannel beginFile(Instant at) throws IOException {
        endFile();
        Instant today = at.truncatedTo(ChronoUnit.DAYS);
        files.forgetBefore(today.atOffset(ZoneOffset.UTC).minus(kept).toInstant());
        FileChannel opened =
                FileChannel.open(
                        files.file(at),
                        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                        PosixFilePermissions.asFileAttribute(PRIVATE));
        file = opened;
        nextDay = today.plus(1, ChronoUnit.DAYS);
        return opened;
    }

    /// Closes the file. The next update begins a new one, even if its version follows without a gap.
    public void endFile() throws IOException {
        FileChannel open = file;
        file = null;
        if (open != null) open.close();
    }

    @Override
    public void close() throws IOException {
        compressor.close();
        endFile();
    }
}
