package io.systole.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.edit.Drain;
import io.systole.control.past.history.CibUpdate;
import io.systole.pacemaker.journal.Journal;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.Period;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The past of the configuration: since an hour ago domU2 is pinned to xen2, and since half an hour the cluster ignores its quorum.
class ConfigCommandsTest extends SimulatedCommands {
    @TempDir private Path directory;
    private String before = "";

    private int typeWithJournal(String line) {
        return type(line + " --journal " + directory);
    }

    @BeforeEach
    void changeTheConfiguration() throws IOException {
        try (var journal = new Journal(directory, Journal.DEFAULT_RETENTION)) {
            before = write(journal, 90);
            type("pin domU2 xen2");
            write(journal, 60);
            cluster.change(
                    cluster.document(),
                    CibValues.withOption(cluster.document(), "no-quorum-policy", "ignore"));
            write(journal, 30);
        }
    }

    /// Returns the number of the configuration.
    private String write(Journal journal, int minutesAgo) throws IOException {
        Instant at = Instant.now().minus(Duration.ofMinutes(minutesAgo));
        journal.write(at, new CibUpdate(cluster.document(), Optional.empty()));
        return "0." + cluster.document().attribute("epoch", "");
    }

    @Test
    void eachChangeIsListedWithWhatItChanged() {
        assertEquals(0, typeWithJournal("config history"));
        assertReported("rsc_location cli-prefer-domU2 added");
        assertReported("no-quorum-policy = ignore");
        assertEquals(0, typeWithJournal("config diff " + before));
        assertEquals(2, out.lines().count(), out);
        assertEquals(66, typeWithJournal("config diff 0.999"));
    }

    @Test
    void aRollbackIsShownFirstAndBringsBackOnlyTheConfiguration() {
        assertEquals(0, type("drain xen2 --yes"), out + err);
        assertEquals(11, typeWithJournal("config rollback " + before));
        assertReported("rsc_location cli-prefer-domU2 removed");
        assertTrue(err.contains("add --yes"), err);
        assertEquals(0, typeWithJournal("config rollback " + before + " --yes"));
        assertReported("The configuration is that of " + before + ".");
        assertEquals(Optional.empty(), CibValues.option(cluster.document(), "no-quorum-policy"));
        assertTrue(Drain.isOn(cluster.document(), XEN2), "the drain is under way, not configured");
        assertEquals(0, typeWithJournal("config rollback " + before));
        assertReported("The configuration is that of " + before + " already.");
    }

    @Test
    void aConfigurationIsFoundForAsLongAsTheJournalHasIt(@TempDir Path old) throws IOException {
        String first;
        try (var journal = new Journal(old, Period.ofDays(365))) {
            first = write(journal, 200 * 24 * 60);
            type("unpin domU2");
            write(journal, 199 * 24 * 60);
        }
        assertEquals(0, type("config diff " + first + " --journal " + old), () -> out + err);
    }
}
