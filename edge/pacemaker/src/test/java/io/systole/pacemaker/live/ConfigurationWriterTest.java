package io.systole.pacemaker.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.cib.patch.CibVersion;
import io.systole.control.ClusterReply;
import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.cluster.edit.NodeWriteLog;
import io.systole.control.cluster.secret.Disclosure;
import io.systole.control.past.history.CibUpdate;
import io.systole.control.past.history.ConfigurationHistory;
import io.systole.model.NodeName;
import io.systole.pacemaker.journal.Journal;
import io.systole.pacemaker.journal.JournalReader;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs;
import io.systole.pacemaker.tools.Programs.Result;
import io.systole.pacemaker.tools.ToolException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The drain of two hosts takes eight writes: the patch with the log, six attributes, and the log's removal.
class ConfigurationWriterTest {
    private static final NodeName A = new NodeName("a");
    private static final NodeName B = new NodeName("b");
    private static final String REASON = "-fan; 100%7C | =Lüfter\n<2>";
    private static final Instant NOW = Instant.parse("2026-01-05T08:00:00Z");

    private final FakeCibManager cib = new FakeCibManager();
    private Programs programs = cib;

    private ConfigurationWriter writer() {
        return new ConfigurationWriter(
                new PacemakerTools(programs), cib.latest, Duration.ofMillis(1));
    }

    private ClusterReply attempt(UnaryOperator<Element> change) {
        Element basis = cib.latest.applied().orElseThrow();
        return writer().write(basis, change.apply(basis), Optional.empty());
    }

    private void write(UnaryOperator<Element> change) {
        assertEquals(ClusterReply.accepted(), attempt(change));
    }

    private Element drained(Element document) {
        return Drain.withReason(Drain.begin(Drain.begin(document, A, NOW), B, NOW), B, REASON);
    }

    private static void assertDrained(Element document) {
        for (NodeName host : List.of(A, B)) {
            assertTrue(Drain.isOn(document, host));
            assertEquals(Optional.of(NOW), Drain.since(document, host));
        }
        assertEquals(List.of(), Drain.cancelled(document, A));
        assertEquals(Optional.of(REASON), CibValues.attribute(document, B, CibValues.REASON));
        assertEquals(Optional.empty(), NodeWriteLog.of(document));
    }

    private void after(int writes, Runnable event) {
        int due = cib.versions.size() + writes;
        cib.afterWrite =
                () -> {
                    if (cib.versions.size() == due) event.run();
                };
    }

    private void killAfter(int writes) {
        after(
                writes,
                () -> {
                    throw new CancellationException();
                });
    }

    @Test
    void readersSeeTheWholeChangeFromTheFirstWriteOn() {
        write(this::drained);
        assertEquals(9, cib.versions.size());
        cib.versions.stream().skip(1).map(NodeWriteLog::applied).forEach(it -> assertDrained(it));
        assertDrained(cib.stored());
        assertEquals(0, cib.elections);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
    void aKilledChangeIsCompletedEvenIfItsSuccessorIsKilledToo(int writes) throws ToolException {
        killAfter(writes);
        assertThrows(CancellationException.class, () -> write(this::drained));
        assertEquals(cib.stored(), writer().awaitEndOfLog(_ -> false));
        killAfter(1);
        assertThrows(CancellationException.class, () -> writer().awaitEndOfLog(_ -> true));
        assertDrained(writer().awaitEndOfLog(_ -> true));
        assertEquals(0, cib.elections);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
    void aSuspendedWriterDoesNotUndoALaterChange(int writes) {
        after(writes, () -> write(it -> Drain.endWithoutReturn(it, A)));
        write(this::drained);
        assertFalse(Drain.isOn(cib.stored(), A));
        assertEquals(Optional.empty(), Drain.since(cib.stored(), A));
        assertTrue(Drain.isOn(cib.stored(), B));
        assertEquals(0, cib.elections);
    }

    @Test
    void aWriterThatHasNotSeenTheLogIsOutdated() {
        Element old = cib.stored();
        after(
                1,
                () ->
                        assertEquals(
                                new ClusterReply.Outdated(),
                                writer().write(
                                                old,
                                                Drain.withReason(old, B, "other"),
                                                Optional.empty())));
        write(this::drained);
        assertDrained(cib.stored());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
    void anAdministratorsLaterValueStays(int writes) {
        after(writes, () -> cib.store(CibValues.withAttribute(cib.stored(), B, "standby", "no")));
        write(this::drained);
        assertTrue(Drain.isOn(cib.stored(), A));
        assertFalse(Drain.isOn(cib.stored(), B));
    }

    @Test
    void capacitiesAndEmptySetsCauseNoElection() {
        var capacity =
                Element.of("utilization", "id", "u").adding(Element.pair("u-cpu", "cpu", "8"));
        write(it ->
                CibValues.changingNode(
                        Drain.withReason(it, B, "x"), B, node -> node.adding(capacity)));
        write(it -> CibValues.withoutAttributeAndEmptyBlock(it, B, CibValues.REASON));
        assertEquals(Optional.empty(), Drain.reason(cib.stored(), B));
        assertTrue(cib.stored().selfAndDescendants().anyMatch(it -> it.id().equals("u-cpu")));
        assertEquals(0, cib.elections);
    }

    @Test
    void theFirstAttributeOfARemoteNodeCanBeLogged() {
        var far = new NodeName("far");
        Element logged =
                NodeWriteLog.logged(cib.stored(), Drain.begin(cib.stored(), far, NOW), "me")
                        .orElseThrow();
        assertTrue(Drain.isOn(NodeWriteLog.applied(logged), far));
    }

    @ParameterizedTest
    @ValueSource(strings = {"systole-scheduler", "systole-version"})
    void aDcWithOtherProgramsGetsOnePatch(String program) {
        cib.announced.put(program, Map.of("a", "0.8.0"));
        assertOnePatch(this::drained);
        cib.announced.put(program, Map.of());
        assertOnePatch(it -> Drain.endWithoutReturn(it, A));
    }

    @Test
    void aNewNodeASecretAndAnOldPacemakerGetOnePatch() {
        assertOnePatch(it ->
                CibValues.changingSection(
                        drained(it), "nodes", all -> all.adding(Element.of("node", "id", "3"))));
        assertOnePatch(it -> CibValues.withAttribute(it, A, "password", "x"));
        assertOnePatch(it -> CibValues.withoutAttribute(it, A, "password"));
        assertOnePatch(it -> CibValues.withOption(it, "dc-version", "2.1.6"));
        assertOnePatch(it -> Drain.endWithoutReturn(it, A));
    }

    private void assertOnePatch(UnaryOperator<Element> change) {
        Element expected = change.apply(cib.stored());
        int before = cib.versions.size();
        write(change);
        assertEquals(before + 1, cib.versions.size());
        assertTrue(CibValues.hasSameConfiguration(expected, cib.stored()));
    }

    @Test
    void aPatchWritesWhatCrmAttributeDoesNot() {
        programs =
                answering((limit, command) ->
                        command.contains("crm_attribute")
                                ? new Result(1, "", "broken")
                                : cib.run(limit, command));
        write(this::drained);
        assertDrained(cib.stored());
    }

    @Test
    void aPatchThatOnlyThisHostHasRejectedIsAccepted() {
        programs =
                answering((limit, command) -> {
                    Result result = cib.run(limit, command);
                    return command.contains("--patch") ? new Result(1, "", "lagging") : result;
                });
        write(this::drained);
        assertDrained(cib.stored());
    }

    @Test
    void aPatchThatHasFailedIsRefused() {
        programs =
                answering((limit, command) ->
                        command.contains("--patch")
                                ? new Result(1, "", "broken")
                                : cib.run(limit, command));
        assertEquals(
                new ClusterReply.Refused("`cibadmin` ended with code 1: broken"),
                attempt(this::drained));
    }

    @Test
    void aHostWhoseCopyLagsRestoresNeitherTheFormerDcNorTheQuorum() {
        cib.store(cib.stored().with("have-quorum", "1"));
        Element lagging = cib.stored().adding(Element.of("status").adding(memberState("1", "a")));
        cib.latest.set(lagging);
        cib.versions.set(
                cib.versions.size() - 1,
                lagging.with("num_updates", "2").with("dc-uuid", "2").with("have-quorum", "0"));

        write(it -> CibValues.withOption(it, "migration-limit", "1"));

        assertEquals("2", cib.stored().attribute("dc-uuid", ""));
        assertEquals("0", cib.stored().attribute("have-quorum", ""));
    }

    /// Both sides of a partition have reached the same epoch. Pacemaker does not replace the copy with the higher update count.
    @Test
    void aHostWhoseCopyHasDivergedGetsThatOfTheDcBeforeItWrites() {
        cib.store(cib.stored().adding(Element.of("status").adding(memberState("1", "a"))));
        Element onDc = cib.stored();
        cib.latest.set(CibValues.withOption(onDc, "batch-limit", "3").with("num_updates", "5"));

        assertEquals(
                new ClusterReply.Outdated(),
                attempt(it -> CibValues.withOption(it, "migration-limit", "1")));

        assertEquals(CibVersion.of(onDc).next(), CibVersion.of(cib.stored()));
        assertTrue(CibValues.hasSameConfiguration(onDc, cib.latest.get().orElseThrow()));
    }

    @Test
    void aHigherUpdateCountAloneCostsNoEpoch() {
        cib.store(cib.stored().adding(Element.of("status").adding(memberState("1", "a"))));
        cib.latest.set(cib.stored().with("num_updates", "5"));
        assertOnePatch(it -> CibValues.withOption(it, "migration-limit", "1"));
    }

    private static Element memberState(String id, String host) {
        return Element.of("node_state", "id", id, "uname", host).with("in_ccm", "true");
    }

    @Test
    void deprecatedOptionsMayBeRefused() {
        programs =
                answering((limit, command) ->
                        command.contains("--local") || command.contains("--sync-call")
                                ? new Result(64, "", "Unknown option")
                                : cib.run(limit, command));
        write(this::drained);
        assertDrained(cib.stored());
    }

    private Programs answering(Programs answers) {
        return new Programs() {
            @Override
            public Result run(Duration timeout, List<String> command) throws ToolException {
                return answers.run(timeout, command);
            }

            @Override
            public Optional<Map<String, String>> nodeAttribute(String name) {
                return cib.nodeAttribute(name);
            }
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"", ";;|", "x;a|rule|s|i|n||=v", "x;gone|utilization|s|i|n||=v"})
    void aMalformedLogIsRemoved(String log) throws ToolException {
        Element before = cib.stored();
        cib.store(CibValues.withOption(before, NodeWriteLog.OPTION, log));
        assertTrue(CibValues.hasSameConfiguration(before, writer().awaitEndOfLog(_ -> true)));
    }

    @Test
    void theHistoryShowsOneChangeWithTheLastNumber(@TempDir Path directory) throws Exception {
        write(this::drained);
        try (var journal = new Journal(directory, Period.ofDays(1))) {
            for (Element it : cib.versions)
                journal.write(
                        NOW.plusSeconds(CibVersion.of(it).epoch()),
                        new CibUpdate(it, Optional.empty()));
        }
        var history =
                ConfigurationHistory.of(
                        new JournalReader(directory),
                        NOW,
                        NOW.plusSeconds(60),
                        Optional.empty(),
                        Disclosure.SHOWN);
        assertEquals(
                List.of("0.1", "0.9"), history.changes().stream().map(it -> it.number()).toList());
    }
}
