package io.systole.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.xml.XmlTreeReader;
import io.systole.control.past.history.CibUpdate;
import io.systole.pacemaker.journal.Journal;
import io.systole.pacemaker.journal.JournalReader;
import io.systole.pacemaker.live.FailingTasks;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HistoryWriterTest {
    @TempDir private Path state;
    private final List<String> log = new ArrayList<>();
    private Instant now = Instant.parse("2026-01-05T12:00:00Z");

    private static CibUpdate update(int epoch) {
        return update(epoch, "1");
    }

    /// @param coordinator the id of a host
    private static CibUpdate update(int epoch, String coordinator) {
        var text =
                "<cib epoch='%d' dc-uuid='%s'><configuration><nodes><node id='1' uname='xen1'/></nodes></configuration></cib>"
                        .formatted(epoch, coordinator);
        var parsed =
                (XmlTreeReader.Parsed.Tree) XmlTreeReader.parse(new StringReader(text), "a test");
        return new CibUpdate(parsed.root(), Optional.empty());
    }

    private static String epoch(Path directory, Instant moment) throws IOException {
        var document = new JournalReader(directory).at(moment).orElseThrow().update().document();
        return document.attribute("epoch", "");
    }

    @Test
    void whatCantBeWrittenIsReportedOnceAndTheHistoryContinuesLater() throws IOException {
        Path directory = state.resolve("journal");
        Files.createFile(directory);
        var history =
                new HistoryWriter(
                        directory,
                        Journal.DEFAULT_RETENTION,
                        () -> now,
                        new FailingTasks(log::add));
        for (int second = 0; second < 30; second++) {
            now = now.plusSeconds(1);
            history.write(update(second));
        }
        assertEquals(1, log.size(), log::toString);
        assertTrue(log.getFirst().contains("df " + state), log::toString);

        Files.delete(directory);
        now = now.plusSeconds(10);
        history.write(update(31));
        assertEquals("The history is written again.", log.getLast());
        assertEquals("31", epoch(directory, now));
    }

    @Test
    void theOldCopyThatPacemakerStartsWithIsNotWritten() throws IOException {
        var history =
                new HistoryWriter(
                        state, Journal.DEFAULT_RETENTION, () -> now, new FailingTasks(log::add));
        history.write(update(7));
        now = now.plusSeconds(60);
        history.write(update(5, ""));
        assertEquals("7", epoch(state, now));
        assertEquals(List.of(), log);
    }
}
