package io.systole.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// The Markdown pages of the project.
final class Manual {
    static final Path HOME =
            Path.of(System.getProperty("systole.home")).toAbsolutePath().normalize();

    private Manual() {}

    static List<Path> pages() throws IOException {
        try (var top = Files.list(HOME);
                var docs = Files.walk(HOME.resolve("docs"));
                var examples = Files.walk(HOME.resolve("examples"))) {
            return Stream.of(top, docs, examples)
                    .flatMap(it -> it)
                    .filter(it -> it.toString().endsWith(".md"))
                    .sorted()
                    .toList();
        }
    }

    /// With `-Drewrite`, writes the text instead.
    static void assertHas(Path page, String text) throws IOException {
        if (Boolean.getBoolean("systole.rewrite")) Files.writeString(page, text);
        else assertEquals(text, Files.readString(page), "-Drewrite updates " + page);
    }
}
