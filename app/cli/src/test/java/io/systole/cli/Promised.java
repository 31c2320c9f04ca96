package io.systole.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// What users may rely on: one snapshot of the interface, and samples of the data that earlier commits have stored.
public final class Promised {
    /// What a script gets of a command.
    public record Answer(int exitCode, String output) {}

    private static final Path DIRECTORY =
            Path.of(System.getProperty("systole.home"), "app/cli/src/test/resources/promised");

    private Promised() {}

    /// The stored samples of this name. They are in a directory for each commit that has written one.
    public static List<Path> samples(String name) throws IOException {
        try (Stream<Path> commits = Files.list(DIRECTORY.resolve("stored"))) {
            return commits.map(it -> it.resolve(name)).filter(Files::exists).sorted().toList();
        }
    }

    public static Path sample(String commit, String name) {
        return DIRECTORY.resolve("stored").resolve(commit).resolve(name);
    }

    /// The text of this part of the interface.
    public static String text(String name) throws IOException {
        return Files.readString(DIRECTORY.resolve("interface").resolve(name));
    }

    public static List<String> lines(String name) throws IOException {
        return text(name).lines().toList();
    }

    /// With `-Drewrite`, makes these lines the promise. Call it after [#assertKept], so that no promise is lost unnoticed.
    public static void renew(String name, List<String> lines) throws IOException {
        if (Boolean.getBoolean("systole.rewrite"))
            Files.write(DIRECTORY.resolve("interface").resolve(name), lines);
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
