package io.systole.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.systole.cib.validation.CibValidator;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.CibWriter;
import io.systole.cib.xml.ReadResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Reads the documents of Pacemaker's regression suites, if they are next to the project.
@Tag("ci")
class CorpusTest {
    private static List<Path> documents(String suite) throws IOException {
        Path directory =
                Path.of(System.getProperty("systole.home", "../.."))
                        .resolve("../shared")
                        .resolve(suite)
                        .resolve("xml");
        assumeTrue(Files.isDirectory(directory), "there is no " + directory);
        try (Stream<Path> files = Files.list(directory)) {
            return files.sorted().toList();
        }
    }

    private static Cib read(Path file) throws IOException {
        try (var in = Files.newInputStream(file)) {
            var reading = CibReader.read(in, file.getFileName().toString());
            return assertInstanceOf(ReadResult.Read.class, reading, reading::toString).cib();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"cts", "continuity", "fuzz"})
    void everyDocumentIsReadCheckedAndWrittenAsItWas(String suite) throws IOException {
        for (Path file : documents(suite)) {
            var cib = read(file);
            CibValidator.validate(cib, file.getFileName().toString());
            String written = CibWriter.write(cib.root());
            var again =
                    assertInstanceOf(
                                    ReadResult.Read.class, CibReader.read(written, file.toString()))
                            .cib();
            assertEquals(written, CibWriter.write(again.root()), file.toString());
            assertEquals(cib.configuration(), again.configuration(), file.toString());
        }
    }
}
