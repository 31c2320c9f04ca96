package io.systole.hosts.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/// A line that Corosync or Pacemaker has written to a host's log.
public record LogLine(Instant at, String text) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy MMM dd HH:mm:ss.SSS", Locale.ENGLISH);

    static List<LogLine> read(Path log, Predicate<String> wanted) {
        if (!Files.exists(log)) return List.of();
        try (var lines = Files.lines(log)) {
            return lines.filter(wanted).map(line -> new LogLine(time(line), line)).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Instant time(String line) {
        int year = LocalDateTime.now(ZoneId.systemDefault()).getYear();
        return LocalDateTime.parse(year + " " + line.substring(0, 19), TIME)
                .atZone(ZoneId.systemDefault())
                .toInstant();
    }
}
