package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.cib.document.Element;
import io.systole.cli.Promised;
import io.systole.control.history.ClusterHistory;
import io.systole.pacemaker.journal.JournalReader;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// The journal of an earlier `systoled` on a real host: db and web start, db is pinned to xen1, and xen2 is drained of web.
class PromisedRecordsTest extends RehearsedCommands {
    private static final Instant AFTERWARDS = Instant.parse("2027-01-01T00:00:00Z");

    private final JournalReader journal = new JournalReader(Promised.file("journal"));

    @Test
    void eachDocumentIsReadAsItsWriterReadIt() throws IOException {
        var read = new ArrayList<String>();
        journal.between(
                Instant.EPOCH,
                AFTERWARDS,
                entry ->
                        read.add(
                                "%s %08x"
                                        .formatted(
                                                entry.at(), checksum(entry.update().document()))));
        assertEquals(Files.readAllLines(Promised.file("journal.txt")), read);
    }

    @Test
    void itsDecisionsKeepTheirNumbers() throws IOException {
        var reported = new ArrayList<String>();
        for (var decision : ClusterHistory.of(journal, Instant.EPOCH, AFTERWARDS).decisions())
            for (var movement : decision.movements())
                reported.add(
                        decision.number() + " " + movement.resource() + " " + movement.manner());
        assertEquals(
                List.of("0.8.11 db STARTED", "0.8.11 web STARTED", "0.12.1 web MIGRATED"),
                reported);
    }

    @Test
    void itsDrainAndItsPinAreUnderstoodAndCanBeEnded() throws IOException {
        Element last = journal.at(AFTERWARDS).orElseThrow().update().document();
        cluster = started(_ -> last);
        type("status -o json");
        assertReported("new kernel");
        assertReported("\"pin\"");
        type("why db");
        assertReported("dongle");
        assertEquals(Optional.of(XEN1), host("web"));

        assertEquals(0, type("undrain xen2"), () -> out + err);
        assertEquals(Optional.of(XEN2), host("web"));
        assertEquals(0, type("unpin db"), () -> out + err);
        type("status -o json");
        assertFalse(out.contains("\"pin\""), out);
    }

    private static int checksum(Element document) {
        return document.everything()
                .map(part -> part.name() + new TreeMap<>(part.attributes()))
                .toList()
                .hashCode();
    }
}
