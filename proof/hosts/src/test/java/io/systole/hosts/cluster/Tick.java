package io.systole.hosts.cluster;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A line that a guest has written to its serial port.
///
/// @param host the host on which it ran
/// @param boot number of boots so far
/// @param number number of lines since that boot
record Tick(String guest, String host, int boot, int number) {
    /// The order in which a guest wrote them, whichever host it was on.
    static final Comparator<Tick> ORDER =
            Comparator.comparing(Tick::guest)
                    .thenComparingInt(Tick::boot)
                    .thenComparingInt(Tick::number)
                    .thenComparing(Tick::host);

    /// The bar in the middle of a line, with the half before it or else the one after it.
    private static final Pattern LINE =
            Pattern.compile("boot (\\d+) tick (\\d+)\\||\\|boot (\\d+) tick (\\d+)\n");

    /// The files with the output of all guests, on all hosts.
    static List<Path> ports(Path shared) {
        try (Stream<Path> files = Files.walk(shared.resolve("serial"))) {
            return files.filter(Files::isRegularFile).sorted().toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The ticks in a piece of such a file. A migration, or a loss of power, may have cut a line anywhere.
    static List<Tick> parse(Path port, byte[] text) {
        return lines(text).map(line -> of(port, line)).toList();
    }

    /// How much of the piece these ticks take; the rest may be the beginning of another.
    static int parsedLength(byte[] text) {
        return lines(text).mapToInt(MatchResult::end).max().orElse(0);
    }

    private static Stream<MatchResult> lines(byte[] text) {
        return LINE.matcher(new String(text, ISO_8859_1)).results();
    }

    private static Tick of(Path port, MatchResult line) {
        int half = line.group(1) == null ? 3 : 1;
        return new Tick(
                port.getFileName().toString(),
                port.getName(port.getNameCount() - 2).toString(),
                Integer.parseInt(line.group(half)),
                Integer.parseInt(line.group(half + 1)));
    }
}
