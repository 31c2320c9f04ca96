package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.cli.command.Failure;
import io.systole.cli.command.TimeArgument;
import io.systole.cli.history.HistoryCommand;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.past.history.CibUpdate;
import io.systole.control.request.execution.OperatedCluster;
import io.systole.model.NodeName;
import io.systole.pacemaker.journal.Journal;
import io.systole.simulated.SimulatedCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/// The journal of a simulated cluster in which a host was drained an hour ago.
class HistoryCommandTest {
    @TempDir private Path directory;
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private int version;

    private static OperatedCluster noCluster() {
        throw new AssertionError("the journal is enough");
    }

    private int run(String... arguments) {
        var line = new CommandLine(new HistoryCommand(HistoryCommandTest::noCluster).command());
        line.setOut(new PrintWriter(out, true));
        line.setErr(new PrintWriter(err, true));
        line.setExecutionExceptionHandler((wrong, command, _) -> {
            command.getErr().println(wrong.getMessage());
            return wrong instanceof Failure failure ? failure.exitCode() : -1;
        });
        return line.execute(arguments);
    }

    private void drainAHost() throws IOException {
        drainAHost(Duration.ofHours(1));
    }

    private void drainAHost(Duration ago) throws IOException {
        Path file = Path.of(System.getProperty("systole.home"), "examples/founding/cib.xml");
        Element founding;
        try (var in = Files.newInputStream(file)) {
            founding = ((XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(in, "founding")).root();
        }
        Instant start = Instant.now().minus(ago).truncatedTo(ChronoUnit.SECONDS);
        var usual = SimulatedCluster.Setup.usual(1);
        var cluster =
                new SimulatedCluster(
                        founding,
                        new SimulatedCluster.Setup(
                                start, usual.seed(), usual.faults(), usual.scheduling()));
        try (var journal = new Journal(directory, Journal.DEFAULT_RETENTION)) {
            cluster.watch(document -> write(journal, cluster.now(), document));
            cluster.powerOn();
            cluster.runTo(start.plusSeconds(600));
            Element document = cluster.document();
            NodeName host = CibValues.hosts(document).firstEntry().getKey();
            Element drained = Drain.begin(document, host, cluster.now());
            cluster.change(document, Drain.withReason(drained, host, "new kernel"));
            cluster.runTo(start.plusSeconds(1200));
        }
    }

    private void write(Journal journal, Instant at, Element document) {
        version++;
        try {
            journal.write(
                    at,
                    new CibUpdate(
                            document.with("epoch", "1")
                                    .with("num_updates", Integer.toString(version)),
                            Optional.empty()));
        } catch (IOException full) {
            throw new AssertionError(full);
        }
    }

    @Test
    void reportsWhereAMachineWentAndWhy() throws IOException {
        drainAHost();
        assertEquals(0, run("--journal", directory.toString()), err::toString);
        String last = out.toString().lines().toList().getLast();
        assertTrue(last.contains("migrated live"), out::toString);
        assertTrue(last.contains("it was requested: new kernel"), out::toString);
        out.getBuffer().setLength(0);
        assertEquals(0, run("show", last.split(" ")[0], "--journal", directory.toString()));
        assertTrue(out.toString().contains("xen1 is drained"), out::toString);
        assertTrue(out.toString().contains("standby = on"), out::toString);
    }

    @Test
    void aDecisionIsFoundForAsLongAsTheJournalHasIt() throws IOException {
        drainAHost(Duration.ofDays(200));
        assertEquals(0, run("--since", "201d", "--journal", directory.toString()), err::toString);
        String number = out.toString().lines().toList().getLast().split(" ")[0];
        assertEquals(0, run("show", number, "--journal", directory.toString()), err::toString);
    }

    @Test
    void whatIsNotThereIsNamed() throws IOException {
        assertEquals(69, run("--journal", directory.resolve("none").toString()));
        assertTrue(err.toString().contains("systemctl enable --now systoled"), err::toString);
        drainAHost();
        assertEquals(66, run("domU", "--journal", directory.toString()));
        assertTrue(err.toString().contains("Maybe you mean 'domU"), err::toString);
        assertEquals(66, run("show", "0.0.0", "--journal", directory.toString()));
        assertEquals(64, run("--since", "yesterday", "--journal", directory.toString()));
    }

    @Test
    void momentsAreWrittenAsPeopleDo() {
        Instant now = Instant.parse("2026-01-05T12:00:00Z");
        ZoneId zone = ZoneOffset.ofHours(1);
        assertEquals(now.minusSeconds(5400), TimeArgument.past("90m", now, zone));
        assertEquals(
                Instant.parse("2026-01-03T23:00:00Z"), TimeArgument.past("2026-01-04", now, zone));
        assertEquals(
                LocalDateTime.parse("2026-01-04T08:30").atZone(zone).toInstant(),
                TimeArgument.past("2026-01-04 08:30", now, zone));
    }
}
