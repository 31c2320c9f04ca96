package io.systole.pacemaker.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.past.history.CibUpdate;
import io.systole.control.past.history.ClusterHistory;
import io.systole.control.past.history.PastDecision;
import io.systole.control.past.history.PastResourceChange;
import io.systole.control.past.history.PastResourceChange.Manner;
import io.systole.control.past.history.PastResourceChange.Result;
import io.systole.model.NodeName;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClusterHistoryTest {
    private static final Instant NOON = Instant.parse("2026-01-05T12:00:00Z");
    private static final String AGENT = "class='ocf' provider='heartbeat' type='Xen'";

    @TempDir private Path directory;

    /// The latest operations, by host and id.
    private final Map<String, String> operations = new TreeMap<>();

    private final Set<Integer> online = new TreeSet<>();

    private long second;

    /// An operation's host tells of it, and this host writes it down.
    ///
    /// @param result `0`, a code of failure, or `-1` while it is under way
    private void reported(Journal journal, int host, int transition, String task, int result)
            throws IOException {
        happened(host, transition, task, result);
        journal.write(NOON.plusSeconds(second), document(second));
    }

    private void happened(int host, int transition, String task, int result) {
        second++;
        int other = 3 - host;
        boolean isArrival = task.equals("migrate_from");
        String id = task.startsWith("migrate") ? "vm_" + task + "_0" : "vm_last_0";
        String key = "3:%d:0:dc".formatted(transition);
        operations.put(
                host + id,
                "<lrm_rsc_op id='%s' operation='%s' interval='0' call-id='%d' transition-key='%s' transition-magic='0:%d;%s' op-status='%d' rc-code='%d' last-rc-change='%d' exec-time='1000' migrate_source='xen%d' migrate_target='xen%d'/>"
                        .formatted(
                                id,
                                task,
                                result < 0 ? -1 : second,
                                key,
                                result,
                                key,
                                Math.min(result, 0),
                                Math.abs(result),
                                NOON.getEpochSecond() + second,
                                isArrival ? other : host,
                                isArrival ? host : other));
    }

    private CibUpdate document(long version) {
        var status = new StringBuilder();
        for (int host = 1; host <= 2; host++) {
            String start = Integer.toString(host);
            status.append(
                    "<node_state id='%1$d' uname='xen%1$d' in_ccm='%2$b' crmd='%2$b' join='member' expected='member'><lrm id='%1$d'><lrm_resources><lrm_resource id='vm' %3$s>"
                            .formatted(host, online.contains(host), AGENT));
            operations.forEach((place, operation) -> {
                if (place.startsWith(start)) status.append(operation);
            });
            status.append("</lrm_resource></lrm_resources></lrm></node_state>");
        }
        String text =
                "<cib epoch='7' num_updates='%d'><configuration><nodes><node id='1' uname='xen1'/><node id='2' uname='xen2'/></nodes><resources><primitive id='vm' %s/></resources></configuration><status>%s</status></cib>"
                        .formatted(version, AGENT, status);
        Element document =
                ((XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(new StringReader(text), "a test"))
                        .root();
        return new CibUpdate(document, Optional.empty());
    }

    private ClusterHistory history() throws IOException {
        return ClusterHistory.of(new JournalReader(directory), NOON, NOON.plusSeconds(3600));
    }

    private List<PastResourceChange> movements() throws IOException {
        return history().decisions().stream()
                .flatMap(decision -> decision.movements().stream())
                .toList();
    }

    private static PastResourceChange movement(
            Manner manner, String from, String to, int second, Result result) {
        return new PastResourceChange(
                "vm", manner, host(from), host(to), NOON.plusSeconds(second), result);
    }

    private static PastResourceChange restart(
            String from, String to, int second, int down, boolean isAfterLoss) {
        return new PastResourceChange(
                "vm",
                Manner.RESTARTED,
                host(from),
                host(to),
                NOON.plusSeconds(second),
                done(down),
                Optional.of(Duration.ofSeconds(down)),
                isAfterLoss);
    }

    private static Optional<NodeName> host(String name) {
        return Optional.of(name).filter(it -> !it.isEmpty()).map(NodeName::new);
    }

    private static Result done(int seconds) {
        return new Result.Done(Duration.ofSeconds(seconds));
    }

    @Test
    void aMigrationIsOneMovementAlsoWhereAnotherCoordinatorEndsIt() throws IOException {
        online.addAll(List.of(1, 2));
        try (var journal = new Journal(directory, Journal.DEFAULT_RETENTION)) {
            journal.write(NOON, document(0));
            reported(journal, 1, 10, "start", 0);
            reported(journal, 1, 11, "migrate_to", -1);
            reported(journal, 1, 11, "migrate_to", 0);
            reported(journal, 2, 12, "migrate_from", 0);
            reported(journal, 1, 12, "stop", -1);
            reported(journal, 1, 12, "stop", 0);
            reported(journal, 2, 13, "stop", 0);
            reported(journal, 1, 13, "start", 0);
        }
        assertEquals(
                List.of(
                        movement(Manner.STARTED, "", "xen1", 1, done(1)),
                        movement(Manner.MIGRATED, "xen1", "xen2", 3, done(2)),
                        restart("xen2", "xen1", 7, 2, false)),
                movements());
        PastDecision migration = history().decisions().get(1);
        assertEquals("0.7.2", migration.number());
        assertEquals("1", migration.before().attribute("num_updates", ""));
        assertEquals("0", migration.previous().attribute("num_updates", ""));
    }

    @Test
    void aFailedMigrationAndTheRestartAfterItAreTwoDecisions() throws IOException {
        try (var journal = new Journal(directory, Journal.DEFAULT_RETENTION)) {
            journal.write(NOON, document(0));
            reported(journal, 1, 11, "migrate_to", 1);
            reported(journal, 1, 12, "stop", 0);
            reported(journal, 2, 12, "start", 0);
            reported(journal, 1, 13, "migrate_to", -1);
        }
        assertEquals(
                List.of(
                        movement(
                                Manner.MIGRATED,
                                "xen1",
                                "xen2",
                                1,
                                new Result.Failed("error occurred", Duration.ofSeconds(1))),
                        restart("xen1", "xen2", 2, 2, false),
                        movement(Manner.MIGRATED, "xen1", "xen2", 4, new Result.Unfinished())),
                movements());
    }

    @Test
    void aStartAfterTheLossOfAHostIsARestartThatBeganWithTheLoss() throws IOException {
        online.addAll(List.of(1, 2));
        try (var journal = new Journal(directory, Journal.DEFAULT_RETENTION)) {
            journal.write(NOON, document(0));
            reported(journal, 1, 10, "start", 0);
            online.remove(1);
            second = 20;
            journal.write(NOON.plusSeconds(20), document(20));
            // Fencing clears what the host has told.
            operations.clear();
            second = 30;
            journal.write(NOON.plusSeconds(30), document(30));
            reported(journal, 2, 11, "start", 0);
        }
        assertEquals(
                List.of(
                        movement(Manner.STARTED, "", "xen1", 1, done(1)),
                        restart("xen1", "xen2", 20, 12, true)),
                movements());
    }

    @Test
    void aMigrationDuringAGapIsKnownByItsArrival() throws IOException {
        try (var journal = new Journal(directory, Journal.DEFAULT_RETENTION)) {
            reported(journal, 1, 10, "start", 0);
            reported(journal, 1, 11, "stop", 0);
            reported(journal, 2, 11, "migrate_from", 0);
        }
        assertEquals(List.of(movement(Manner.MIGRATED, "xen1", "xen2", 3, done(1))), movements());
    }

    @Test
    void aWholeMigrationBackDuringAGapIsOneMovement() throws IOException {
        try (var journal = new Journal(directory, Journal.DEFAULT_RETENTION)) {
            journal.write(NOON, document(0));
            reported(journal, 2, 10, "migrate_to", 0);
            reported(journal, 1, 10, "migrate_from", 0);
            happened(1, 11, "migrate_to", 0);
            happened(2, 11, "migrate_from", 0);
            reported(journal, 1, 11, "stop", 0);
        }
        assertEquals(
                List.of(
                        movement(Manner.MIGRATED, "xen2", "xen1", 1, done(2)),
                        movement(Manner.MIGRATED, "xen1", "xen2", 3, done(2))),
                movements());
    }

    @Test
    void whatWasThereBeforeIsNoDecisionAndAGapIsReported() throws IOException {
        try (var journal = new Journal(directory, Journal.DEFAULT_RETENTION)) {
            reported(journal, 1, 10, "start", 0);
            second = 100;
            reported(journal, 1, 11, "stop", 0);
        }
        assertEquals(1, movements().size());
        assertEquals(
                List.of(new ClusterHistory.Gap(NOON.plusSeconds(1), NOON.plusSeconds(101))),
                history().gaps());
        assertTrue(movements().getFirst().concerns("xen1"));
    }
}
