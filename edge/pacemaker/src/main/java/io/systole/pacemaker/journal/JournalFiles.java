package io.systole.pacemaker.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Names, lists and expires the files of a journal. Each is named after its start time: `2026-01-05T12-00-00.000Z.journal`.
record JournalFiles(Path directory) {
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH-mm-ss.SSS'Z.journal'")
                    .withZone(ZoneOffset.UTC);

    Path file(Instant begin) {
        return directory.resolve(NAME.format(begin));
    }

    /// Returns the journal's files by start time. Other files are ignored.
    TreeMap<Instant, Path> all() throws IOException {
        var found = new TreeMap<Instant, Path>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                try {
                    found.put(NAME.parse(file.getFileName().toString(), Instant::from), file);
                } catch (DateTimeException malformed) {
                    // The file does not belong to the journal.
                }
            }
        }
        return found;
    }

    /// Returns the files that overlap this period.
    TreeMap<Instant, Path> between(Instant from, Instant until) throws IOException {
        TreeMap<Instant, Path> all = all();
        Instant first = all.floorKey(from);
        return new TreeMap<>(all.subMap(first == null ? from : first, true, until, true));
    }

    /// Deletes the files that begin before `limit`.
    void forgetBefore(Instant limit) throws IOException {
        for (Path old : all().headMap(limit).values()) Files.deleteIfExists(old);
    }
}
