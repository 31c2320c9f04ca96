package io.systole.cli.simulate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cli.Main;
import io.systole.cli.command.Failure;
import io.systole.cli.files.CibFiles;
import io.systole.model.Limits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.archivers.zip.ZipEncodingHelper;
import org.apache.commons.compress.compressors.CompressorStreamFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Files as people bring them.
@Tag("ci")
class CibFilesTest {
    @TempDir Path directory;
    private final StringWriter notes = new StringWriter();

    private static String cib(int epoch) {
        return """
        <cib validate-with="pacemaker-3.9"
          epoch="%d">
        <configuration/><status><node_state id="1"/></status>
        </cib>
        """
                .formatted(epoch);
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }

    private static byte[] compressed(String packer, byte[] content) throws IOException {
        var all = new ByteArrayOutputStream();
        try (var out = new CompressorStreamFactory().createCompressorOutputStream(packer, all)) {
            out.write(content);
        }
        return all.toByteArray();
    }

    private static byte[] tar(Map<String, byte[]> files) throws IOException {
        var all = new ByteArrayOutputStream();
        try (var out = new TarArchiveOutputStream(all)) {
            for (var file : new TreeMap<>(files).entrySet()) {
                var entry = new TarArchiveEntry(file.getKey());
                entry.setSize(file.getValue().length);
                out.putArchiveEntry(entry);
                out.write(file.getValue());
                out.closeArchiveEntry();
            }
        }
        return all.toByteArray();
    }

    private static byte[] report() throws IOException {
        return tar(
                Map.of(
                        "a/cib.xml",
                        bytes(cib(9)),
                        "b/cib.xml",
                        bytes(cib(10)),
                        "b/pacemaker.log",
                        bytes(cib(99)),
                        "b/pe-input-7.bz2",
                        compressed("bzip2", bytes(cib(7))),
                        "c/cib.xml",
                        bytes(cib(11).replace("<node_state id=\"1\"/>", ""))));
    }

    private String file(String name, byte[] content) throws IOException {
        return Files.write(directory.resolve(name), content).toString();
    }

    private String epoch(String name) {
        return CibFiles.read(name, new PrintWriter(notes)).cib().attribute("epoch", "");
    }

    private void assertRefused(byte[] content, String words) throws IOException {
        String name = file("brought", content);
        String message = assertThrows(Failure.class, () -> epoch(name)).getMessage();
        assertTrue(message.contains(words), message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"gz", "bzip2", "xz"})
    void theNewestDocumentWithAStatusIsTakenFromAReport(String packer) throws IOException {
        assertEquals("10", epoch(file("report", compressed(packer, report()))));
        assertTrue(notes.toString().contains("report/b/cib.xml"));
    }

    @Test
    void aPathContinuesThroughArchivesWithinArchives() throws IOException {
        Path zip = directory.resolve("case.zip");
        try (var out = new ZipOutputStream(Files.newOutputStream(zip))) {
            out.putNextEntry(new ZipEntry("sos.tar.xz"));
            out.write(compressed("xz", tar(Map.of("./crm.tar.gz", compressed("gz", report())))));
        }
        assertEquals("10", epoch(directory.toString()));
        assertEquals("7", epoch(zip + "/sos.tar.xz/crm.tar.gz/b/pe-input-7.bz2"));
        assertEquals("9", epoch(zip + "/sos.tar.xz/crm.tar.gz/a"));
    }

    @Test
    void aDamagedInputIsNamedAndTheOthersAreRead() throws IOException {
        byte[] cutOff = Arrays.copyOf(compressed("bzip2", bytes(cib(9))), 40);
        assertEquals(
                "8",
                epoch(
                        file(
                                "inputs",
                                tar(
                                        Map.of(
                                                "pe-input-0.bz2",
                                                cutOff,
                                                "pe-input-1",
                                                bytes(cib(8)),
                                                "pe-input-3999",
                                                bytes(cib(7)))))));
        assertTrue(notes.toString().contains("pe-input-0.bz2: "));
    }

    @Test
    void promptsAndMailsArePassedOverButNeverOverwritten() throws IOException {
        for (String text :
                List.of(
                        "# cibadmin -Q\n" + cib(5),
                        cib(5) + "[root@n1 ~]# ",
                        "From: <ops@example.org>\n\n"
                                + cib(5).replaceAll("(?m)^", "> ")
                                + "Thanks")) {
            String name = file("brought", bytes(text));
            assertEquals("5", epoch(name));
            assertTrue(CibFiles.isWrapped(Path.of(name)));
        }
    }

    @Test
    void otherFormsOfACibNameTheWayToTheRightFile() throws IOException {
        assertRefused(
                bytes("<configuration>\n<crm_config/>\n</configuration>\n"),
                "cibadmin --query > cib.xml");
        assertRefused(
                bytes(
                        "<pacemaker-result api-version=\"2.38\">\n"
                                + cib(5)
                                + "</pacemaker-result>\n"),
                "without --output-as");
        assertRefused(
                bytes(
                        "From: ops@example.org\nContent-Transfer-Encoding: base64\n\nPGNpYiBlcG9jaD0iNSI+\n"),
                "encoded as Base64");
    }

    @Test
    void mistakesKeepTheirLineInTheFile() throws IOException {
        assertRefused(bytes("Hello\n\n" + cib(5).replace("</status>", "</state>")), "brought:5 ");
    }

    @Test
    void ofTwoDocumentsInOneTextNoneIsGuessed() throws IOException {
        assertRefused(bytes("before:\n" + cib(5) + "after:\n" + cib(6)), "several CIBs");
    }

    @ParameterizedTest
    @CsvSource({
        "node 1: n1, crm configure show, cibadmin --query",
        "Cluster Name: office, pcs config, pcs cluster cib",
        "Cluster Summary:, crm_mon, cibadmin --query"
    })
    void textOfOtherToolsIsAnsweredWithTheRightCommand(String line, String tool, String command)
            throws IOException {
        assertRefused(bytes(line), tool);
        assertRefused(bytes(line), command + " > cib.xml");
    }

    @Test
    void endlessPackingIsRefused() throws IOException {
        byte[] content = bytes(cib(1));
        for (int i = 0; i <= Limits.ARCHIVE_DEPTH; i++) content = compressed("gz", content);
        assertRefused(content, "compressed more than");
    }

    @Test
    void anArchiveIsRefusedAsSoonAsItDeclaresTooMuch() throws IOException {
        var entry = new TarArchiveEntry("log");
        entry.setSize(2 * Limits.ARCHIVE_BYTES);
        byte[] header = new byte[512];
        entry.writeEntryHeader(header, ZipEncodingHelper.getZipEncoding(UTF_8), true);
        assertRefused(header, "more than 100 GB");
    }

    @ParameterizedTest
    @CsvSource({"1500, is larger than", "6, elements or"})
    void whatUnpacksToTooMuchIsRefusedWithinASmallHeap(int megabytes, String words)
            throws Exception {
        var all = new ByteArrayOutputStream();
        all.write(compressed("gz", bytes("<cib>")));
        byte[] megabyte = compressed("gz", bytes("<a/>".repeat(250_000)));
        for (int i = 0; i < megabytes; i++) all.write(megabyte);
        var process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin/java").toString(),
                                "-Xmx64m",
                                "-XX:+ExitOnOutOfMemoryError",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Main.class.getName(),
                                "simulate",
                                file("small.gz", all.toByteArray()))
                        .redirectErrorStream(true)
                        .start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertNotEquals(0, process.waitFor());
        assertTrue(output.contains(words), output);
    }

    @Test
    void theCibOfASupportconfigIsFound() throws IOException {
        byte[] report =
                tar(
                        Map.of(
                                "scc_xen1/ha.txt",
                                bytes(
                                        "#==[ Command ]====#\n# /usr/sbin/cibadmin -Q\n"
                                                + cib(7)
                                                + "\n#==[ Log File ]====#\n")));
        assertEquals("7", epoch(file("scc_xen1.txz", compressed("xz", report))));
    }
}
