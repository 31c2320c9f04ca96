package io.systole.cli.review;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cli.Output;
import io.systole.cli.command.ProgressBar;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// The recorded past of `examples`, as people may bring it.
@Tag("ci")
class ReviewCommandTest {

    private static final Path PAST =
            Path.of(System.getProperty("systole.home", "../.."), "examples/past");

    @TempDir private Path directory;

    private static String review(Object... words) {
        var out = new StringWriter();
        int code =
                new CommandLine(new ReviewCommand().command())
                        .setOut(new PrintWriter(out))
                        .execute(Stream.of(words).map(Object::toString).toArray(String[]::new));
        assertEquals(0, code, out::toString);
        return out.toString();
    }

    private static List<String> rows(String review) {
        return review.lines().filter(line -> line.matches("\\d+ .*")).toList();
    }

    private static List<Path> files() throws IOException {
        try (var all = Files.walk(PAST)) {
            return all.filter(it -> it.toString().endsWith(".bz2"))
                    .map(PAST::relativize)
                    .sorted()
                    .toList();
        }
    }

    private void copy() throws IOException {
        for (Path file : files()) Files.copy(PAST.resolve(file), place(file.toString()));
    }

    private void copyUnpacked(UnaryOperator<String> change) throws IOException {
        for (Path file : files())
            try (var in =
                    new BZip2CompressorInputStream(Files.newInputStream(PAST.resolve(file)))) {
                Files.writeString(
                        place(file.toString().replace(".bz2", ".raw")),
                        change.apply(new String(in.readAllBytes(), UTF_8)));
            }
    }

    private Path place(String name) throws IOException {
        Files.createDirectories(directory.resolve(name).getParent());
        return directory.resolve(name);
    }

    private static void assertReported(String text, String... parts) {
        for (String part : parts)
            assertTrue(Output.shows(text, part), () -> part + " is not in:\n" + text);
    }

    @Test
    void whatWasAskedForIsToldApartAndEachAssumptionIsNamed() {
        assertReported(
                review(PAST),
                "Stopped although healthy: 5",
                "Requested: 4",
                "Lost with a host: 3",
                "keeps running, if db",
                "outlived the migration",
                "keeps running only if the",
                "alarm was false",
                "keeps running only with",
                "on-change=keep",
                "No input is from xen2");
        assertEquals(List.of(), review(PAST).lines().filter(it -> it.length() > 100).toList());
        assertReported(
                review(PAST, "--show", 1),
                "its migration failed on xen2",
                "after its unfinished migration");
        assertReported(review(PAST, "--show", 2), "wiki", "db-then-wiki", "xen3/pe-");
        assertReported(review(PAST, "-o", "json"), "\"decisions\": 29", "\"migration-failed\"");
    }

    @Test
    void numbersThatHaveWrappedRoundChangeNothing() throws IOException {
        copy();
        for (int number = 0; number < 18; number++)
            Files.move(
                    place("xen3/pe-input-" + number + ".bz2"),
                    place("xen3/pe-input-" + (number + 3991) % 4000 + ".bz2"));
        assertEquals(review(PAST), review(directory));
    }

    @Test
    void copiesCountOnce() throws IOException {
        copy();
        String review = review(directory, PAST);
        assertEquals(rows(review(PAST)), rows(review));
        assertReported(review, "copies of other inputs: 29 files");
    }

    @Test
    void aGapAndACutOffFileAreNamed() throws IOException {
        copy();
        Files.delete(place("xen3/pe-input-1.bz2"));
        Path cut = place("xen1/pe-input-1.bz2");
        Files.write(cut, Arrays.copyOf(Files.readAllBytes(cut), 900));
        assertReported(
                review(directory),
                "xen3/pe-input-1 is missing",
                "xen1/pe-input-1.bz2",
                "27 decisions");
    }

    @Test
    void anArchiveThatDoesNotFitInMemoryGivesTheSame() throws IOException {
        Path archive = directory.resolve("report.zip");
        try (var zip = new ZipOutputStream(Files.newOutputStream(archive))) {
            for (Path file : files()) {
                zip.putNextEntry(new ZipEntry("report/" + file));
                Files.copy(PAST.resolve(file), zip);
            }
        }
        assertEquals(review(PAST), review(archive));
        assertEquals(holding(InputFiles.HELD_BYTES, archive), holding(20_000, archive));
    }

    private static ReviewReport holding(int bytes, Path archive) {
        return new ReviewRun(new ReviewSentences(ZoneOffset.UTC), Optional.empty())
                .over(List.of(archive), bytes, ProgressBar.hidden());
    }

    @Test
    void onThePageMessagesStayTextAndSecretsStayOut() throws IOException {
        copyUnpacked(xml ->
                xml.replace("exit-reason=\"\"", "exit-reason=\"&lt;script&gt; hunter2-secret\"")
                        .replace(
                                "<resources>",
                                "<resources><template id='t' class='stonith' type='x'><instance_attributes id='i'><nvpair id='p' name='password' value='hunter2-secret'/></instance_attributes></template>"));
        review(directory, "--html", place("page.html"));
        String page = Files.readString(place("page.html"));
        assertReported(page, "&lt;script&gt;", "<svg");
        for (String part : List.of("<script", "hunter2", " src=", "<link"))
            assertFalse(page.contains(part), part);
    }

    @Test
    void anAnonymousReviewHasNoNames() throws IOException {
        String all =
                review(PAST, "--anonymous", "--html", place("page.html"))
                        + review(PAST, "--anonymous", "-o", "json")
                        + Files.readString(place("page.html"));
        for (String name : List.of("wiki", "xen1", "xen2", "examples"))
            assertFalse(all.contains(name), name);
        assertReported(all, "Stopped although healthy: 5");
    }

    @Test
    void theDiagramsOfACrmReportAreNoInputs() throws IOException {
        copy();
        String before = review(directory);
        Files.writeString(directory.resolve("pe-input-3.dot"), "digraph \"g\" {}");
        assertEquals(before, review(directory));
    }
}
