package io.systole.cli.files;

import io.systole.model.Limits;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.ArchiveEntry;
import org.apache.commons.compress.archivers.ArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.zip.ZipArchiveInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.tukaani.xz.XZInputStream;

/// Finds the CIBs in a file, directory or archive, and passes them to a consumer one at a time, in storage order.
///
/// In directories and archives only files with a matching name are opened, because logs quote CIBs too. An unreadable file is
/// reported, and the search continues.
public final class CibFileSearch {
    private static final int LOOKAHEAD = 64 * 1024;

    /// The number of bytes that [#onlyBeginnings] delivers.
    private static final int BEGINNING = 2048;

    private static final String CUT_OFF = "it is truncated. Copy the whole file again.";
    private static final Pattern SAVED_INPUT =
            Pattern.compile("pe-(input|warn|error)-\\d+(\\.(raw|xml))?(\\.(bz2|gz|xz|zst))?");

    /// The names of other files that may be a CIB or contain one. A file with such a name is still skipped unless a CIB
    /// begins within its first [#LOOKAHEAD] bytes.
    private static final Pattern WORTH_OPENING =
            Pattern.compile(
                    "(?i).*cib.*|ha\\.txt|.*\\.(xml|tar|tgz|tbz2?|txz|zip)(\\.(gz|bz2|xz|zst))?");

    private final Limits limits;
    private final Predicate<String> wanted;
    private final Consumer<SearchResult> found;

    /// Limits how much one file may unpack to, as a guard against decompression bombs.
    private UnpackingBudget budget = new UnpackingBudget();

    /// The path or name with which the current search began.
    private String searchRoot = "";

    private boolean leavesInputsCompressed;
    private boolean readsOnlyBeginnings;

    /// @param wanted filters the files of a directory or archive by path, before they are decompressed
    public CibFileSearch(Limits limits, Predicate<String> wanted, Consumer<SearchResult> found) {
        this.limits = limits;
        this.wanted = wanted;
        this.found = found;
    }

    /// Makes the search leave saved scheduler inputs compressed, so that other threads can decompress them.
    public CibFileSearch leavingInputsCompressed() {
        leavesInputsCompressed = true;
        return this;
    }

    /// Makes the search deliver only the beginning of each file, enough for its first tag.
    public CibFileSearch onlyBeginnings() {
        readsOnlyBeginnings = true;
        return this;
    }

    /// Returns whether the name is that of a saved scheduler input, such as `pe-input-7.bz2`.
    public static boolean isSavedInput(String name) {
        return SAVED_INPUT.matcher(lastPart(name)).matches();
    }

    /// @param path may point into an archive, as in `report.tar.gz/n1/cib.xml`
    public void search(Path path) {
        searchRoot = path.toString();
        // A path into an archive does not exist as such: its nearest existing ancestor is the
        // archive.
        Path file = path;
        while (file != null && !Files.exists(file)) file = file.getParent();
        visit(file != null && Files.isRegularFile(file) ? file : path);
    }

    public void search(InputStream in, String name) {
        searchRoot = name;
        try {
            readFile(in, name);
        } catch (IOException failure) {
            report(name, failure);
        }
    }

    private void visit(Path path) {
        try {
            if (Files.isDirectory(path)) {
                try (var children = Files.list(path)) {
                    children.filter(this::isWorthVisiting).sorted().forEach(this::visit);
                }
            } else {
                try (var in = Files.newInputStream(path)) {
                    readFile(in, path.toString());
                }
            }
        } catch (IOException failure) {
            report(path.toString(), failure);
        }
    }

    private boolean isWorthVisiting(Path path) {
        return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)
                || (Files.isRegularFile(path) && isCandidate(path.toString()));
    }

    private boolean isCandidate(String name) {
        return (isSavedInput(name) || WORTH_OPENING.matcher(lastPart(name)).matches())
                && wanted.test(name);
    }

    private void readFile(InputStream in, String name) throws IOException {
        budget = new UnpackingBudget();
        read(budget.counting(in), name, 0);
    }

    /// Reads a stream of any format.
    ///
    /// @param depth the number of archives and compressions around it
    private void read(InputStream raw, String name, int depth) throws IOException {
        if (depth > Limits.ARCHIVE_DEPTH)
            throw new IOException("it is compressed more than " + Limits.ARCHIVE_DEPTH + " times");
        var in = new BufferedInputStream(raw);
        switch (leavesInputsCompressed && isSavedInput(name)
                ? CompressionFormat.PLAIN
                : CompressionFormat.of(in)) {
            case GZIP -> unpack(new GZIPInputStream(in, LOOKAHEAD), name, depth);
            case BZIP2 ->
                    unpack(
                            new BZip2CompressorInputStream(in, /* decompressConcatenated= */ true),
                            name,
                            depth);
            case XZ -> unpack(Xz.unpacking(in), name, depth);
            case ZSTD ->
                    throw new IOException("it is compressed by zstd. Unpack it first: zstd -d");
            case TAR, GNU_TAR -> readArchive(new TarArchiveInputStream(in), name, depth);
            case ZIP ->
                    readArchive(new ZipArchiveInputStream(in, "UTF-8", true, true), name, depth);
            case PLAIN -> deliverText(in, name);
        }
    }

    /// Loads the xz library only when it is needed, which keeps the library out of the JVM's AOT cache. The library's jar is
    /// sealed. The JVM does not start if the cache has classes of a sealed jar and was made in another directory.
    private static final class Xz {
        static InputStream unpacking(InputStream in) throws IOException {
            return new XZInputStream(in, Limits.XZ_MEMORY_KIB);
        }
    }

    private void unpack(InputStream decompressed, String name, int depth) throws IOException {
        try (decompressed) {
            read(budget.counting(decompressed), name, depth + 1);
        }
    }

    private void readArchive(ArchiveInputStream<?> archive, String name, int depth)
            throws IOException {
        try (archive) {
            for (ArchiveEntry entry = archive.getNextEntry();
                    entry != null;
                    entry = archive.getNextEntry()) {
                budget.admitEntry(entry.getSize());
                // Links have no content.
                if (entry.isDirectory() || entry.getSize() == 0) continue;
                String member =
                        name
                                + "/"
                                + entry.getName()
                                        .replaceFirst("^\\.?/", "")
                                        .replaceAll("\\p{Cc}", "?");
                var content = budget.counting(archive);
                // The user's path may continue inside this archive.
                boolean isOnGivenPath = isWithin(searchRoot, member);
                if (isOnGivenPath || (isWithin(member, searchRoot) && isCandidate(member)))
                    readMember(content, member, depth + 1);
                // A zip stream also decompresses what it skips, so that must be counted too.
                if (archive instanceof ZipArchiveInputStream)
                    content.transferTo(OutputStream.nullOutputStream());
            }
        }
    }

    /// Reads one member of an archive. A damaged member is only reported, but a spent budget ends the whole archive.
    private void readMember(InputStream content, String name, int depth) throws IOException {
        try {
            read(content, name, depth);
        } catch (UnpackingBudget.Spent failure) {
            throw failure;
        } catch (IOException failure) {
            report(name, failure);
        }
    }

    private void deliverText(BufferedInputStream in, String name) throws IOException {
        // The user's path continues below this plain file, as in cib.xml/more.
        if (name.length() < searchRoot.length())
            throw new IOException("it is not a directory or archive");
        // A file that the user has not named is skipped silently if it contains no CIB.
        if (!name.equals(searchRoot) && !isSavedInput(name)) {
            in.mark(LOOKAHEAD);
            if (!PastedCib.hasStart(in.readNBytes(LOOKAHEAD))) return;
            in.reset();
        }
        byte[] bytes = in.readNBytes(readsOnlyBeginnings ? BEGINNING : limits.bytes());
        found.accept(
                readsOnlyBeginnings || in.read() < 0
                        ? new SearchResult.Text(name, bytes)
                        : new SearchResult.Unreadable(
                                name, "its text is " + limits.excess() + ". " + limits.advice()));
    }

    private void report(String name, IOException failure) {
        String why =
                switch (failure) {
                    case NoSuchFileException _ -> "there is no such file";
                    case AccessDeniedException _ -> "permission denied";
                    case EOFException _ -> CUT_OFF;
                    // The bzip2 reader has no exception type for a truncated file.
                    case IOException _
                            when "Unexpected end of stream".equals(failure.getMessage()) ->
                            CUT_OFF;
                    default -> "can't be read (" + failure.getMessage() + ")";
                };
        found.accept(new SearchResult.Unreadable(name, why));
    }

    private static boolean isWithin(String path, String directory) {
        return (path + "/").startsWith(directory + "/");
    }

    private static String lastPart(String name) {
        return name.substring(name.lastIndexOf('/') + 1);
    }
}
