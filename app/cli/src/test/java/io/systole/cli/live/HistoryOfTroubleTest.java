package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cli.dev.Documents;
import io.systole.cli.dev.Example;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.past.history.CibUpdate;
import io.systole.control.past.history.JournalEntry;
import io.systole.http.ApiServer;
import io.systole.http.Authenticator;
import io.systole.http.Listener;
import io.systole.http.ServedCluster;
import io.systole.model.NodeName;
import io.systole.model.Policy;
import io.systole.model.Task;
import io.systole.pacemaker.journal.Journal;
import io.systole.pacemaker.journal.JournalReader;
import io.systole.simulated.Fault;
import io.systole.simulated.Faults;
import io.systole.simulated.SimulatedCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What the history says of a bad night in the office, from the journal and from a server alike.
@Tag("ci")
class HistoryOfTroubleTest extends SimulatedCommands {
    @TempDir private Path directory;
    private final List<JournalEntry> entries = new ArrayList<>();
    private int failingMigrations;

    @BeforeEach
    void startTheOffice() {
        var usual = SimulatedCluster.Setup.usual(1);
        Instant start = Instant.now().minus(Duration.ofHours(5)).truncatedTo(ChronoUnit.SECONDS);
        Faults faults =
                (call, _) ->
                        call.is(Task.MIGRATE_TO) && failingMigrations-- > 0
                                ? Optional.of(new Fault.Fails(Fault.Done.NOTHING))
                                : Optional.empty();
        cluster =
                new SimulatedCluster(
                        Documents.read(Example.OFFICE).root(),
                        new SimulatedCluster.Setup(start, 1, faults, usual.scheduling()));
        cluster.powerOn();
        cluster.runTo(start.plusSeconds(900));
        note(cluster.document());
        cluster.watch(this::note);
    }

    private void note(Element document) {
        entries.add(
                new JournalEntry(
                        cluster.now().plusMillis(entries.size()),
                        new CibUpdate(document, Optional.empty())));
    }

    private String journal() throws IOException {
        try (var journal = new Journal(directory, Journal.DEFAULT_RETENTION)) {
            for (JournalEntry entry : entries) journal.write(entry.at(), entry.update());
        }
        return " --journal " + directory;
    }

    private String line(String part) {
        assertReported(part);
        return out.lines().filter(it -> it.contains(part)).findFirst().orElseThrow();
    }

    @Test
    void aDrainReportsItsFailedAttemptsAndItsCauseButNotItsBookkeeping() throws IOException {
        failingMigrations = 1;
        assertEquals(0, type("drain kvm3 --yes"), out + err);
        assertEquals(0, type("undrain kvm3 --yes"), out + err);
        String source = journal();

        type("history" + source);
        assertTrue(line("could not migrate from kvm3").endsWith("kvm3 is drained"), out);
        assertTrue(line("images stopped on kvm3").endsWith("kvm3 is drained"), out);
        assertTrue(line("images started on kvm3").endsWith("kvm3 is back in service"), out);
        assertTrue(
                out.lines().noneMatch(it -> it.endsWith(" s)") || it.contains("not on record")),
                () -> "each has a reason:\n" + out);

        type("config history" + source);
        assertReported("standby = on");
        assertReported("--all shows it");
        assertFalse(out.contains("systole-drain") || out.contains("cli-prefer"), out);
        type("config history --all" + source);
        assertReported("systole-drain");
        assertReported("cli-prefer");
    }

    @Test
    void aHostWhosePacemakerStartsAgainIsNotReportedAsLost() throws IOException {
        var own = Element.of("node_state", "id", "1", "uname", "kvm1");
        note(CibValues.withStatus(cluster.document(), Element.of("status").adding(own)));
        note(cluster.document());

        assertEquals(0, type("history" + journal()));

        assertFalse(out.contains("lost"), out);
    }

    @Test
    void noCauseIsMadeUpForAMoveWhoseRequestWasMissed() throws IOException {
        cluster.change(cluster.document(), withoutHomes(cluster.document()));
        assertEquals(0, type("migrate db"), out + err);
        entries.removeIf(it ->
                it.update()
                        .document()
                        .selfAndDescendants()
                        .anyMatch(rule -> rule.id().startsWith("cli-prefer")));

        type("history db" + journal());

        assertTrue(line("db migrated").endsWith("the cause is not recorded here"), out);
    }

    @Test
    void aFalseAlarmIsReportedOnceAndATrueOneIsNotCalledFalse() throws IOException {
        cluster.resourceFaults().hangMonitor("db", 2);
        cluster.runTo(cluster.now().plusSeconds(1800));
        cluster.resourceFaults().crash("db");
        cluster.runTo(cluster.now().plusSeconds(900));
        type("history db" + journal());
        assertTrue(line("db kept running").contains("its monitor failed (timed out)"), out);
        assertEquals(1, out.lines().filter(it -> it.contains("false alarm")).count(), out);
        assertReported("db restarted");
    }

    @Test
    void aLostHostIsReportedWithItsFencingAndWhatWentDown() throws IOException {
        NodeName host = host("db").orElseThrow();
        cluster.membership().losePower(host);
        cluster.runTo(cluster.now().plusSeconds(900));
        String journal = journal();
        try (var server =
                ApiServer.start(
                        new ServedCluster(
                                cluster,
                                cluster::now,
                                _ -> Policy.CONTINUITY,
                                new JournalReader(directory),
                                "test",
                                Optional::empty,
                                "0.9.0"),
                        List.of(new Listener.Loopback(0)),
                        Authenticator.REJECT_ALL)) {
            for (String source : List.of(journal, " --server http://127.0.0.1:" + server.port())) {
                type("history db" + source);
                assertTrue(line(host + " was lost;").contains("db"), out);
                assertReported(host + " was fenced");
                String recovery = line("db went down with " + host + " and started on");
                assertTrue(recovery.contains("(down for "), recovery);
                assertTrue(out.indexOf(" was fenced") < out.indexOf(recovery), out);

                type("history show " + recovery.split(" ", 2)[0] + source);
                assertReported(host + " was lost");
                assertReported("because " + host + " went down");
            }
            assertReported(host + " was fenced by ");
        }
    }

    @Test
    void aServiceIsDownUntilItAnswersAndAPauseIsNotObserved() throws IOException {
        cluster.startDaemons();
        assertEquals(0, type("check db mysql://db --pause 1h"), out + err);
        cluster.runTo(cluster.now().plusSeconds(3630));
        cluster.resourceFaults().crash("db");
        cluster.runTo(cluster.now().plusSeconds(120));
        String source = journal();
        type("history db" + source);
        int vm = Integer.parseInt(line("db restarted").replaceFirst(".*down for (\\d+) s.*", "$1"));
        int service =
                Integer.parseInt(
                        line("the service of db").replaceFirst(".*down for (\\d+) s.*", "$1"));
        assertEquals(vm + 15.0, service, 1, "it answers 15 s after its start");
        type("history --summary --since 5h" + source);
        assertTrue(
                line("its check")
                        .matches("db +its check +99\\.8\\d+ % +1 +(\\d\\ds) +\\1 +1h1[45]m.*"),
                out);
        assertTrue(
                line("desk-1").matches("desk-1 +its agent +100\\.000 % +0 +0s +0s +1[45]m.*"), out);
    }
}
