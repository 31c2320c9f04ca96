package io.systole.random.walk;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/// Plays each [Script] in `src/test/resources/scripts` before the judges of the random walk.
class ScriptsTest {
    private static final Path SCRIPTS =
            Path.of(System.getProperty("systole.home", "../.."))
                    .resolve("proof/random/src/test/resources/scripts");

    @TestFactory
    List<DynamicTest> eachScriptKeepsAllPromises() throws IOException {
        try (var files = Files.list(SCRIPTS)) {
            return files.sorted()
                    .map(file -> dynamicTest(file.getFileName().toString(), () -> play(file)))
                    .toList();
        }
    }

    private static void play(Path file) throws IOException {
        assertDoesNotThrow(Script.parse(Files.readString(file))::play, file.toString());
    }
}
