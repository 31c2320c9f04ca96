package io.systole.cib.validation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.Problem;
import io.systole.model.Limits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/// Checks every file of `bad-documents`: a sentence of intent, a document, a line, and the exact problems.
/// With `-Drewrite=true`, the actual problems replace the expected ones.
class BadDocumentsTest {
    private static final String RULER = "----\n";
    private static final Path DIRECTORY =
            Path.of(System.getProperty("systole.home", "../.."))
                    .resolve("core/cib/src/test/resources/bad-documents");

    private record BadDocument(String intent, String document, String expected) {
        static BadDocument parse(String text) {
            int first = text.indexOf('\n') + 1;
            int ruler = text.lastIndexOf("\n" + RULER) + 1;
            return new BadDocument(
                    text.substring(0, first),
                    text.substring(first, ruler),
                    text.substring(ruler + RULER.length()));
        }

        String actual() {
            return CibValidator.validate(document, "cib.xml").stream()
                    .map(problem ->
                            problem.isError()
                                    ? problem.toString()
                                    : marked("warning: ", problem.toString()))
                    .map(text -> text + "\n")
                    .collect(Collectors.joining());
        }

        private static String marked(String mark, String text) {
            return mark + text.replace("\n", "\n" + " ".repeat(mark.length()));
        }
    }

    private static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(DIRECTORY)) {
            return files.sorted().toList();
        }
    }

    @TestFactory
    List<DynamicTest> theProblemsAreExactlyThoseExpected() throws IOException {
        return files().stream()
                .map(file ->
                        DynamicTest.dynamicTest(file.getFileName().toString(), () -> play(file)))
                .toList();
    }

    @Test
    void everyProblemReportsWhatHappensToTheFaultyPart() throws IOException {
        for (Path file : files()) {
            String document = BadDocument.parse(Files.readString(file)).document();
            for (var problem : CibValidator.validate(document, "cib.xml"))
                assertFalse(problem.consequence().isBlank(), problem::toString);
        }
    }

    @Test
    void thereAreAtLeastThirtyBadDocuments() throws IOException {
        assertTrue(files().size() >= 30, () -> DIRECTORY + " holds too few");
    }

    private static void play(Path file) throws IOException {
        var bad = BadDocument.parse(Files.readString(file));
        if (Boolean.getBoolean("systole.rewrite")) {
            Files.writeString(file, bad.intent + bad.document + RULER + bad.actual());
            return;
        }
        assertFalse(bad.expected.isBlank(), "nothing is expected");
        assertEquals(bad.expected, bad.actual(), bad.intent);
    }

    @Test
    void aValidDocumentHasNoProblems() throws IOException {
        try (InputStream sound = BadDocumentsTest.class.getResourceAsStream("/sound.xml")) {
            String text =
                    new String(
                            sound == null ? new byte[0] : sound.readAllBytes(),
                            StandardCharsets.UTF_8);
            assertEquals(List.of(), CibValidator.validate(text, "sound.xml"));
        }
    }

    @Test
    void countlessMistakesDoNotFillTheMemory() {
        String text =
                "<cib validate-with='none'><configuration><resources>%s</resources></configuration></cib>"
                        .formatted("<primitive/>".repeat(2 * Limits.MAX_PROBLEMS));
        assertEquals(
                Limits.MAX_PROBLEMS,
                CibValidator.validate(text, "cib.xml").stream().filter(Problem::isError).count());
    }
}
