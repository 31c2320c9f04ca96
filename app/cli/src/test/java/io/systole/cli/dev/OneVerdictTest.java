package io.systole.cli.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.CibReader;
import io.systole.cib.xml.ReadResult;
import io.systole.cli.Output;
import io.systole.cli.command.CommandLines;
import io.systole.cli.simulate.AuditCommand;
import io.systole.control.cluster.edit.CibValues;
import io.systole.http.ApiServer;
import io.systole.http.Authenticator;
import io.systole.http.Listener;
import io.systole.http.ServedCluster;
import io.systole.model.Policy;
import io.systole.pacemaker.journal.JournalReader;
import io.systole.simulated.SimulatedCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/// `status`, `doctor`, `audit` and the metrics give one verdict.
@Isolated("replaces the standard streams")
@Tag("ci")
class OneVerdictTest {
    private static final Path REPORTS =
            Path.of(System.getProperty("systole.home", "../.."))
                    .resolve("app/cli/src/test/resources/reported");
    private static final Path WATCHDOG = REPORTS.resolve("watchdog-with-quorum-device.xml");

    @TempDir private Path folder;

    @ParameterizedTest
    @CsvSource({
        "fence-race, fence-race, kvm1 and kvm2 may fence each other at once: no fence device has a delay",
        "quorum-ignored, quorum-ignored, the cluster ignores the loss of its quorum",
        "vm-apart-from-primary, untied-disk, nothing keeps db on the host where disk-clone is promoted",
        "gfs2-equal-delays, fence-race, n1 and n2 may fence each other at once: their fence devices have the same delay"
    })
    void aDangerCountsEverywhereUntilItIsAccepted(String file, String risk, String clause)
            throws Exception {
        Path cib = REPORTS.resolve(file + ".xml");
        for (String command : List.of("status", "doctor"))
            assertShown(dev(cib, command), "At risk: " + clause + ".");
        assertShown(audit(saved(), 11), clause.substring(1));
        assertShown(metrics(), "systole_protected 0", "systole_risk{risk=\"" + risk + "\"} 1");

        String accepted =
                dev(cib, "accept " + risk + " --reason intended", "wait", "status", "doctor");
        assertShown(accepted, "Protected: ", "Accepted because: intended");
        assertFalse(accepted.contains("At risk") || accepted.contains("Danger"), accepted);
        assertShown(metrics(), "systole_protected 1");
    }

    @ParameterizedTest
    @CsvSource({
        "kind='Optional', kind=\"Mandatory\"",
        "score='0', score=\"INFINITY\"",
        "symmetrical='false', kind=\"Mandatory\""
    })
    void aWeakOrderingThatHidesTheMandatoryOneIsChanged(String weakness, String fix)
            throws IOException {
        String mandatory = "<rsc_order id=\"erp-fs-then-erp\"";
        Files.writeString(
                saved(),
                Files.readString(REPORTS.resolve("ordered-not-colocated.xml"))
                        .replace(
                                mandatory,
                                "<rsc_order id='weak' first='erp-fs' then='erp' %s/>"
                                                .formatted(weakness)
                                        + mandatory));
        assertShown(
                audit(saved(), 11),
                "cibadmin --modify --xml-text '<rsc_order id=\"weak\" %s symmetrical=\"true\"/>'"
                        .formatted(fix));
    }

    @Test
    void aWatchdogFencesOnTheConditionOfAQuorumDevice() {
        String text = audit(WATCHDOG, 11);
        assertShown(
                text,
                "If n1 fails, app restarts",
                "HOST DRAINED LOST RETURNS",
                "only with a quorum device");
        assertFalse(text.contains("recovers nothing"), text);
    }

    @Test
    void aWatchdogWithoutATimeoutDoesNotFence() throws IOException {
        Files.writeString(
                saved(), Files.readString(WATCHDOG).replace("value=\"-1\"", "value=\"0\""));
        assertShown(audit(saved(), 11), "There is no fence device", "not simulated");
    }

    @Test
    void anAuditThatHasSimulatedNothingIsNotPassed() {
        dev(
                REPORTS.resolve("quorum-ignored.xml"),
                "accept quorum-ignored --reason lab",
                "shutdown --yes");
        assertShown(audit(saved(), 11), "Nothing could be simulated.");
    }

    private Path saved() {
        return folder.resolve("saved.xml");
    }

    private String dev(Path cib, String... lines) {
        return DevPrompt.run(List.of("--cib", cib.toString(), "--save", saved().toString()), lines)
                .output();
    }

    private static String audit(Path cib, int exitCode) {
        var out = new StringWriter();
        int code =
                CommandLines.configure(new CommandLine(new AuditCommand().command()))
                        .setOut(new PrintWriter(out))
                        .execute(cib.toString());
        assertEquals(exitCode, code, out::toString);
        return out.toString();
    }

    private String metrics() throws IOException {
        var read = (ReadResult.Read) CibReader.read(Files.readString(saved()), "saved.xml");
        var cluster =
                new SimulatedCluster(
                        CibValues.withStatus(read.cib().root(), Element.of("status")),
                        SimulatedCluster.Setup.usual(1));
        cluster.powerOn();
        cluster.runTo(cluster.now().plusSeconds(600));
        var served =
                new ServedCluster(
                        cluster,
                        cluster::now,
                        _ -> Policy.CONTINUITY,
                        new JournalReader(folder),
                        "test",
                        Optional::empty,
                        "0.9.0");
        try (var server =
                        ApiServer.start(
                                served,
                                List.of(new Listener.Loopback(0)),
                                Authenticator.REJECT_ALL);
                var answer =
                        URI.create("http://127.0.0.1:" + server.port() + "/metrics")
                                .toURL()
                                .openStream()) {
            return new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private static void assertShown(String text, String... parts) {
        for (String part : parts)
            assertTrue(Output.shows(text, part), () -> part + " is not in:\n" + text);
    }
}
