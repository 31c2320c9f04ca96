package io.systole.pacemaker.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.systole.cib.Cib;
import io.systole.cib.config.NameValueTable;
import io.systole.cib.document.Element;
import io.systole.cib.rule.RuleContext;
import io.systole.cib.xml.CibWriter;
import io.systole.model.LenientParser;
import io.systole.pacemaker.libbz2.Bzip2;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Saves the scheduler's input CIBs as `pe-input-N.bz2` and the like. `pe-input.last` holds the next number.
///
/// The path is reserved before the CIB is saved, so that the reply to the controller need not wait for the disk.
public final class InputArchive {
    /// The bzip2 block size. Small blocks need 10 MB less memory than large ones, and the files are only a little longer.
    private static final int SMALL_BLOCKS = 1;

    private final Path directory;

    /// The next file number of each series that has been used.
    private final Map<InputSeries, Integer> numbers = new EnumMap<>(InputSeries.class);

    public InputArchive(Path directory) {
        this.directory = directory;
    }

    /// The file that is reserved for one CIB.
    ///
    /// @param number the file's number; empty if the administrator has turned saving off
    public record Slot(InputSeries series, Path path, Optional<Integer> number, int limit) {}

    /// Reserves the next file of the series.
    ///
    /// @param limit the number of files after which the numbers wrap around; 0 turns saving off, and −1 keeps all files
    public Slot next(InputSeries series, int limit) {
        if (limit == 0)
            return new Slot(
                    series,
                    directory.resolve(series.prefix()),
                    /* number= */ Optional.empty(),
                    /* limit= */ 0);
        int number = numbers.computeIfAbsent(series, this::numberOnDisk);
        if (limit > 0 && number >= limit) number = 0;
        numbers.put(series, number + 1);
        Path path = directory.resolve(series.prefix() + "-" + number + ".bz2");
        return new Slot(series, path, Optional.of(number), limit);
    }

    /// Returns how many files of the series to keep, according to the cluster options; −1 for all.
    public static int limitOf(InputSeries series, Cib cib, Instant now) {
        var options = new HashMap<String, String>();
        var context = RuleContext.at(now, RuleContext.Changes.IGNORED);
        NameValueTable.fillProperties(options, cib.configuration().properties(), context);
        return (int)
                LenientParser.integer(options.getOrDefault(series.option(), ""))
                        .orElse(series.usualLimit());
    }

    /// Saves the CIB, with the time of the decision as its `execution-date`.
    public void save(Slot slot, Element document, Instant now) throws IOException {
        if (slot.number().isEmpty()) return;
        Path unfinished = directory.resolve("." + slot.path().getFileName() + ".new");
        try {
            Files.deleteIfExists(unfinished);
            // A CIB has passwords, and the group of the directory includes users who may not see
            // them.
            Files.createFile(
                    unfinished,
                    PosixFilePermissions.asFileAttribute(
                            PosixFilePermissions.fromString("rw-------")));
            try (var file = Files.newOutputStream(unfinished);
                    var out =
                            new BufferedWriter(
                                    new OutputStreamWriter(
                                            Bzip2.compressing(file, SMALL_BLOCKS), UTF_8))) {
                String seconds = Long.toString(now.getEpochSecond());
                CibWriter.write(document.with("execution-date", seconds), out);
            }
            Files.move(unfinished, slot.path(), StandardCopyOption.REPLACE_EXISTING);
            Files.writeString(lastFile(slot.series()), Integer.toString(slot.number().get() + 1));
        } finally {
            Files.deleteIfExists(unfinished);
        }
    }

    private int numberOnDisk(InputSeries series) {
        try {
            return LenientParser.atLeast(Files.readString(lastFile(series)).strip(), 0);
        } catch (IOException missing) {
            return 0;
        }
    }

    private Path lastFile(InputSeries series) {
        return directory.resolve(series.prefix() + ".last");
    }
}
