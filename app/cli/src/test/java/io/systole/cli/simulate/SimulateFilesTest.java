package io.systole.cli.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cli.Main;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.junit.jupiter.api.Test;

/// The files that `simulate` reads and writes.
class SimulateFilesTest extends SimulateFixture {
    @Test
    void compressedDocumentsAreReadWhateverTheyAreCalled() throws IOException {
        byte[] text = Files.readAllBytes(founding);
        Path bzip2 = directory.resolve("pe-input-7.bz2");
        try (var out = new BZip2CompressorOutputStream(Files.newOutputStream(bzip2))) {
            out.write(text);
        }
        Path gzip = directory.resolve("saved");
        try (var out = new GZIPOutputStream(Files.newOutputStream(gzip))) {
            out.write(text);
        }
        String plain = simulate("-S").out();
        assertEquals(plain, run("simulate", "-S", bzip2.toString()).out());
        assertEquals(plain, run("simulate", "-S", gzip.toString()).out());
    }

    @Test
    void standardInputIsADocumentToo() throws IOException {
        var old = System.in;
        try {
            System.setIn(new ByteArrayInputStream(Files.readAllBytes(founding)));
            assertEquals(simulate("-R").out(), run("simulate", "-R", "-").out());
            System.setIn(new ByteArrayInputStream(Files.readAllBytes(founding)));
            assertEquals(simulate("-R").out(), run("simulate", "-R", "-p").out());
        } finally {
            System.setIn(old);
        }
    }

    @Test
    void graphPictureAndDocumentsAreSaved() throws IOException {
        Path graph = directory.resolve("graph.xml");
        Path picture = directory.resolve("picture.dot");
        Path output = directory.resolve("after.xml");
        simulate(
                "--standby",
                "xen1",
                "-S",
                "-G",
                graph.toString(),
                "-D",
                picture.toString(),
                "-O",
                output.toString());
        assertTrue(Files.readString(graph).startsWith("<transition_graph "));
        assertTrue(Files.readString(picture).startsWith(" digraph \"g\" {"));
        assertTrue(Files.readString(output).contains("name=\"standby\" value=\"on\""));
    }

    @Test
    void inPlaceTheOutcomeIsTheNextBeginning() {
        simulate("--standby", "xen1", "-X");
        String next = simulate("-R").out();
        assertTrue(next.contains("    * Node xen1: standby\n"), next);
        assertTrue(next.endsWith("Transition Summary:\n"), next);
    }

    @Test
    void aMissingFileIsNoSurprise() {
        var answer = run("simulate", directory.resolve("none.xml").toString());
        assertEquals(66, answer.exitCode());
        assertEquals(directory.resolve("none.xml") + ": there is no such file\n", answer.err());
    }

    @Test
    void aBrokenDocumentIsRefusedInWords() throws IOException {
        Files.writeString(founding, Files.readString(founding).substring(0, 2000));
        var answer = simulate();
        assertEquals(78, answer.exitCode());
        assertTrue(answer.err().contains("It seems to be cut off."), answer.err());
        assertFalse(answer.err().contains("\tat "), answer.err());
    }

    @Test
    void anUnwritableFileIsAnInputOutputError() {
        var answer = simulate("-R", "-G", directory.resolve("no/such/folder/graph").toString());
        assertEquals(74, answer.exitCode());
    }

    @Test
    void whatIsWrongWithTheDocumentIsReportedAlsoToPrograms() throws IOException {
        String text = Files.readString(founding);
        Files.writeString(
                founding,
                text.replaceFirst(
                        "</constraints>",
                        "<rsc_location id=\"far\" rsc=\"domU1\" node=\"mars\" score=\"-1k\"/></constraints>"));
        assertTrue(simulate().err().contains("there is no node 'mars'"));
        assertTrue(simulate().err().contains("the score '-1k' is read as -1"));
        assertEquals("", simulate("-S").err());
        assertTrue(
                simulate("--format", "json").out().contains("there is no node 'mars'"),
                "not in the JSON");
    }

    @Test
    void anOutputThatIsNotWrittenIsReported() {
        Path output = directory.resolve("after.xml");
        var answer = simulate("-R", "-O", output.toString());
        assertTrue(answer.err().contains("is not written"), answer.err());
        assertFalse(Files.exists(output));
    }

    @Test
    void aMissingStatusIsReported() throws IOException {
        String text = Files.readString(founding);
        Files.writeString(founding, text.replaceFirst("(?s)<status>.*</status>", "<status/>"));
        assertTrue(simulate().err().contains("has no status"));
    }

    @Test
    void otherCompressionIsCalledByItsName() throws IOException {
        Path compressed = directory.resolve("cib.xml.zst");
        Files.write(compressed, new byte[] {0x28, (byte) 0xB5, 0x2F, (byte) 0xFD, 0, 0, 4});
        var answer = run("simulate", compressed.toString());
        assertEquals(66, answer.exitCode());
        assertTrue(answer.err().contains("compressed by zstd"), answer.err());
    }

    @Test
    void anAnswerThatCanNotBeWrittenIsAFailure() {
        var old = System.out;
        try {
            System.setOut(
                    new PrintStream(
                            new OutputStream() {
                                @Override
                                public void write(int one) throws IOException {
                                    throw new IOException("No space left on device");
                                }
                            }));
            assertEquals(74, Main.run("simulate", founding.toString()));
        } finally {
            System.setOut(old);
        }
    }
}
