package io.systole.cli.report;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cli.access.ClusterAccess;
import io.systole.cli.command.CommandLines;
import io.systole.cli.command.Failure;
import io.systole.cli.files.CibFiles;
import io.systole.pacemaker.tools.Programs;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// On a host whose Pacemaker does not run. `PackageIT` has a live cluster.
class ReportCommandTest {
    private static final String JOURNAL =
            "the agent says: login with former-secret failed\nvm differs: <graphics type='vnc' passwd='vnc-secret'/>";

    @TempDir Path root = Path.of("");
    private final StringWriter said = new StringWriter();

    private static String cib(int epoch, String password) {
        return """
        <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="%d" num_updates="0"><configuration><crm_config/><nodes/>
          <resources><!-- old: commented-secret --><primitive id="fence" class="stonith" type="fence_ipmilan">
            <instance_attributes id="login"><nvpair id="password" name="password" value="%s"/></instance_attributes>
          </primitive></resources><constraints/>
        </configuration><status/></cib>
        """
                .formatted(epoch, password);
    }

    private void write(String name, String text, long second) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        Files.setLastModifiedTime(
                Files.writeString(file, text), FileTime.fromMillis(second * 1000));
    }

    private int report(String... arguments) {
        ClusterAccess none =
                () -> {
                    throw new Failure(Failure.UNAVAILABLE, "No cluster answers on this host.");
                };
        Programs programs =
                (_, command) ->
                        new Programs.Result(
                                0, command.getFirst().equals("journalctl") ? JOURNAL : "1.2", "");
        var out = new PrintWriter(said, true);
        return CommandLines.configure(
                        new CommandLine(
                                new ReportCommand(none, programs, root, "systole 1").command()))
                .setOut(out)
                .setErr(out)
                .execute(arguments);
    }

    private static String unpacked(Path archive) throws IOException {
        try (var in = new GZIPInputStream(Files.newInputStream(archive))) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    @Test
    void itHasTheLatestInputsAndOurLogLinesButNoSecret() throws IOException {
        write("var/lib/pacemaker/cib/cib.xml", cib(3, "present-secret"), 9);
        write("var/lib/pacemaker/pengine/pe-input-3999.bz2", cib(1, "oldest-secret"), 1);
        write("var/lib/pacemaker/pengine/pe-input-0.bz2", cib(2, "former-secret"), 2);
        write("var/lib/pacemaker/pengine/pe-error-1.bz2", "<cib broken-secret", 3);
        write(
                "var/log/pacemaker/pacemaker.log",
                "pacemaker-based: foreign-secret\nschedulerd (systole) failed with present-secret\n",
                9);
        Path archive = root.resolve("bug.tar.gz");

        assertEquals(0, report(archive.toString(), "--inputs", "2"), said::toString);

        String all = unpacked(archive);
        assertFalse(all.contains("-secret"), all);
        for (String part :
                new String[] {
                    "systole 1\n",
                    "pengine/pe-input-0.xml",
                    "failed with ******",
                    "login with ******",
                    "passwd=******"
                }) assertTrue(all.contains(part), part);
        assertFalse(all.contains("pe-input-3999"));
        assertTrue(
                said.toString().contains("pe-error-1.bz2: it can't be read as a CIB"),
                said::toString);
        assertEquals(
                "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(archive)));
        assertEquals(
                "3",
                CibFiles.read(archive.toString(), new PrintWriter(said))
                        .cib()
                        .attribute("epoch", ""));
    }

    @Test
    void withoutAnyCibTheLogsAreLeftOut() throws IOException {
        Path archive = root.resolve("bug.tar.gz");
        assertEquals(0, report(archive.toString()));
        assertFalse(unpacked(archive).contains("former-secret"));
        assertTrue(said.toString().contains("Not included: the logs"), said::toString);
    }

    @Test
    void anExistingFileIsLeftAlone() throws IOException {
        write("bug.tar.gz", "mine", 1);
        assertEquals(Failure.IO, report(root.resolve("bug.tar.gz").toString()));
        assertEquals("mine", Files.readString(root.resolve("bug.tar.gz")));
        assertTrue(said.toString().contains("it exists already"), said::toString);
    }

    private String reported(String... arguments) throws IOException {
        Path archive = root.resolve("bug.tar.gz");
        var all = new ArrayList<>(List.of(arguments));
        all.add(archive.toString());
        assertEquals(0, report(all.toArray(String[]::new)), said::toString);
        return unpacked(archive);
    }

    private static String withOperation(String cib, String attributes) {
        return cib.replace(
                "<status/>",
                "<status><node_state id='1' uname='n1'><lrm id='1'><lrm_resources><lrm_resource id='fence'><lrm_rsc_op id='op' %s/></lrm_resource></lrm_resources></lrm></node_state></status>"
                        .formatted(attributes));
    }

    @Test
    void whatAnAgentCallsPrivateIsMaskedAlsoInCibsWithoutItsHistory() throws IOException {
        String cib = cib(1, "sesame").replace("name=\"password\"", "name=\"pin\"");
        write("var/lib/pacemaker/cib/cib.xml", cib, 9);
        write("var/lib/pacemaker/pengine/pe-input-1.bz2", cib, 1);
        write(
                "var/lib/pacemaker/pengine/pe-input-2.bz2",
                withOperation(cib, "op-secure-params=' pin '"),
                2);
        String all = reported();
        assertTrue(all.contains("pe-input-1.xml"), all);
        assertFalse(all.contains("sesame"), all);
    }

    @Test
    void anExitReasonIsMaskedAlsoIfTheConfigurationHasNoSecret() throws IOException {
        write(
                "var/lib/pacemaker/cib/cib.xml",
                withOperation(cib(1, ""), "exit-reason='password=sesame is wrong'"),
                9);
        String all = reported();
        assertTrue(all.contains("password=****** is wrong"), all);
    }

    @Test
    void aSecretOfAFormerConfigurationIsMaskedInTheLogs() throws IOException {
        write("var/lib/pacemaker/cib/cib.xml", cib(3, "present-secret"), 9);
        write("var/lib/pacemaker/cib/cib-7.raw", cib(2, "former-secret"), 2);
        String all = reported("--inputs", "0");
        assertTrue(all.contains("login with ******"), all);
    }
}
