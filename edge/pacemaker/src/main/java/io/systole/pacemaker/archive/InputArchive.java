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
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Saves documents as `pe-input-N.bz2` and the like. The number after the newest one stands in `pe-input.last`.
///
/// The path is known before the document is saved, so that an answer need not wait for the disk.
public final class InputArchive {
    /// Ten megabytes of memory less than with large ones, for files that are a little longer.
    private static final int SMALL_BLOCKS = 1;

    private final Path directory;

    /// The next ones, as far as they have been asked for.
    private final Map<InputSeries, Integer> numbers = new EnumMap<>(InputSeries.class);

    public InputArchive(Path directory) {
        this.directory = directory;
    }

    /// Where the next document of the series will be.
    ///
    /// @param number by which the document is saved; empty if the administrator wants none saved
    public record Slot(InputSeries series, Path path, Optional<Integer> number, int limit) {}

    /// Each call gives another one.
    public Slot next(InputSeries series, int limit) {
        if (limit == 0)
            return new Slot(series, directory.resolve(series.prefix()), Optional.empty(), 0);
        int number = numbers.computeIfAbsent(series, this::numberOnDisk);
        if (limit > 0 && number >= limit) number = 0;
        numbers.put(series, number + 1);
        Path path = directory.resolve(series.prefix() + "-" + number + ".bz2");
        return new Slot(series, path, Optional.of(number), limit);
    }

    /// How many documents of the series the cluster's options want to be kept: −1 for all of them.
    public static int limitOf(InputSeries series, Cib cib, Instant now) {
        var options = new HashMap<String, String>();
        var circumstances = RuleContext.at(now, RuleContext.Changes.IGNORED);
        NameValueTable.fillProperties(options, cib.configuration().properties(), circumstances);
        return (int)
                LenientParser.integer(options.getOrDefault(series.option(), ""))
                        .orElse(series.usualLimit());
    }

    /// Saves the document with the time for which the decision was made.
    public void save(Slot slot, Element document, Instant now) throws IOException {
        if (slot.number().isEmpty()) return;
        Path unfinished = directory.resolve("." + slot.path().getFileName() + ".new");
        try {
            try (var file = Files.newOutputStream(unfinished);
                    var out =
                            new BufferedWriter(
                                    new OutputStreamWriter(
                                            Bzip2.packing(file, SMALL_BLOCKS), UTF_8))) {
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
