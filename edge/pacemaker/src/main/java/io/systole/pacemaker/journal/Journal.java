package io.systole.pacemaker.journal;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.cib.xml.CibWriter;
import io.systole.control.history.CibUpdate;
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

/// Writes down each change of the document. To be used by one thread; [JournalReader] reads meanwhile.
///
/// A new file begins with each journal, with each day (UTC), and wherever a change was missed. So what others know of the time
/// between two files can be put there later, and nothing is ever written behind a place where a power failure has cut a file off.
public final class Journal implements AutoCloseable {
    /// Where `systoled` keeps that of this host.
    public static final Path DEFAULT_DIRECTORY = Path.of("/var/lib/systole/journal");

    public static final Period USUALLY_KEPT = Period.ofDays(90);

    /// The documents contain passwords.
    private static final Set<PosixFilePermission> PRIVATE =
            PosixFilePermissions.fromString("rw-------");

    private final JournalFiles files;
    private final Period kept;
    private final JournalCompressor packing = new JournalCompressor();
    private Instant tomorrow = Instant.MIN;
    private CibVersion latest = new CibVersion(0, 0, 0);
    private @Nullable FileChannel file;

    /// @param directory is made if need be
    /// @param kept   after this time files are deleted
    public Journal(Path directory, Period kept) throws IOException {
        Files.createDirectories(directory);
        this.files = new JournalFiles(directory);
        this.kept = kept;
        // Earlier versions let the group read them.
        for (Path old : files.all().values())
            if (!Files.getPosixFilePermissions(old).equals(PRIVATE))
                Files.setPosixFilePermissions(old, PRIVATE);
    }

    /// After an exception the next update begins a new file.
    public void write(Instant at, CibUpdate update) throws IOException {
        FileChannel open = file;
        boolean fits = update.patch().filter(it -> it.source().equals(latest)).isPresent();
        boolean goesOn =
                open != null && at.isBefore(tomorrow) && (fits || update.version().follows(latest));
        if (open == null || !goesOn) open = begin(at);
        boolean isWhole = !goesOn || !fits;
        Element written = isWhole ? update.document() : update.patch().orElseThrow().diff();
        byte[] compressed = packing.pack(CibWriter.write(written), isWhole);
        ByteBuffer bytes = new Frame(at, update.version(), isWhole, compressed).bytes();
        try {
            while (bytes.hasRemaining()) open.write(bytes);
            latest = update.version();
        } catch (IOException full) {
            endFile();
            if (!goesOn) Files.deleteIfExists(files.file(at));
            throw full;
        }
    }

    private FileChannel begin(Instant at) throws IOException {
        endFile();
        Instant today = at.truncatedTo(ChronoUnit.DAYS);
        files.forgetBefore(today.atOffset(ZoneOffset.UTC).minus(kept).toInstant());
        FileChannel opened =
                FileChannel.open(
                        files.file(at),
                        Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                        PosixFilePermissions.asFileAttribute(PRIVATE));
        file = opened;
        tomorrow = today.plus(1, ChronoUnit.DAYS);
        return opened;
    }

    /// The next update begins a new file, whatever it seems to follow.
    public void endFile() throws IOException {
        FileChannel open = file;
        file = null;
        if (open != null) open.close();
    }

    @Override
    public void close() throws IOException {
        packing.close();
        endFile();
    }
}
