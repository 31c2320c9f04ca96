package io.systole.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;

/// What an earlier version has offered or written, and users may rely on. Its files only grow: see docs/reference/exchange.md.
public final class Promised {
    /// What a script gets of a command.
    public record Answer(int exitCode, String output) {}

    private Promised() {}

    public static Path file(String name) {
        return Path.of(
                System.getProperty("systole.home"), "app/cli/src/test/resources/promised", name);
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
