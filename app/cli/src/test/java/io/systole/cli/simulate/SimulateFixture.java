package io.systole.cli.simulate;

import io.systole.cli.Main;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/// Runs `systole simulate` in this process, on a copy of the founding example that a test may change.
@Isolated("replaces the standard streams")
abstract class SimulateFixture {
    @TempDir Path directory = Path.of("");

    Path founding = Path.of("");

    record Answer(int exitCode, String out, String err) {}

    @BeforeEach
    void layOutTheFoundingDocument() throws IOException {
        founding = directory.resolve("founding.xml");
        try (var in =
                SimulateFixture.class.getResourceAsStream(
                        "/io/systole/examples/founding/cib.xml")) {
            if (in == null)
                throw new AssertionError("the founding example is not packed with the program");
            Files.write(founding, in.readAllBytes());
        }
    }

    static Answer run(String... arguments) {
        var out = new ByteArrayOutputStream();
        var err = new ByteArrayOutputStream();
        var oldOut = System.out;
        var oldErr = System.err;
        try {
            System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
            System.setErr(new PrintStream(err, true, StandardCharsets.UTF_8));
            int exitCode = Main.run(arguments);
            return new Answer(
                    exitCode,
                    out.toString(StandardCharsets.UTF_8),
                    err.toString(StandardCharsets.UTF_8));
        } finally {
            System.setOut(oldOut);
            System.setErr(oldErr);
        }
    }

    Answer simulate(String... options) {
        return run(
                Stream.concat(
                                Stream.of("simulate", founding.toString(), "--tool=pcs"),
                                Stream.of(options))
                        .toArray(String[]::new));
    }

    void withoutMigrationOfDomU1() throws IOException {
        String text = Files.readString(founding);
        Files.writeString(
                founding,
                text.replaceAll(
                        "(?s)<meta_attributes id=\"domU1-meta\">.*?</meta_attributes>", ""));
    }
}
