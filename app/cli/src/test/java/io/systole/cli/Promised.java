package io.systole.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// What earlier releases have offered or written, and users may rely on. The files only grow: see docs/reference/exchange.md.
public final class Promised {
    /// What a script gets of a command.
    public record Answer(int exitCode, String output) {}

    /// It has a directory for each release, named after the commit.
    private static final Path DIRECTORY =
            Path.of(System.getProperty("systole.home"), "app/cli/src/test/resources/promised");

    private Promised() {}

    /// The files of this name, of each release that has one.
    public static List<Path> files(String name) throws IOException {
        try (Stream<Path> releases = Files.list(DIRECTORY)) {
            return releases.map(it -> it.resolve(name)).filter(Files::exists).sorted().toList();
        }
    }

    public static Path file(String release, String name) {
        return DIRECTORY.resolve(release).resolve(name);
    }

    /// The lines of these files.
    public static List<String> lines(String name) throws IOException {
        var lines = new ArrayList<String>();
        for (Path file : files(name)) lines.addAll(Files.readAllLines(file));
        return lines;
    }

    /// Splits each line `subject: a, b` into `subject: a` and `subject: b`.
    public static List<String> oneByOne(List<String> lines) {
        return lines.stream()
                .map(line -> line.split(": ", 2))
                .flatMap(parts ->
                        Stream.of(parts[1].split(", ")).map(offer -> parts[0] + ": " + offer))
                .toList();
    }

    /// More may be offered than was promised.
    public static void assertKept(Collection<String> promised, Collection<String> offered) {
        assertFalse(promised.isEmpty(), "nothing is promised");
        assertEquals(
                List.of(),
                promised.stream().filter(promise -> !offered.contains(promise)).toList(),
                "broken promises");
    }

    public static Answer systole(String... arguments) {
        PrintStream usual = System.out;
        var output = new ByteArrayOutputStream();
        System.setOut(new PrintStream(output, true, UTF_8));
        try {
            return new Answer(Main.run(arguments), output.toString(UTF_8));
        } finally {
            System.setOut(usual);
        }
    }
}
