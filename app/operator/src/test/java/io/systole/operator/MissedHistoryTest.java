package io.systole.operator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.document.Element;
import io.systole.control.past.history.CibUpdate;
import io.systole.operator.peer.Peers;
import io.systole.pacemaker.journal.Journal;
import io.systole.pacemaker.tools.PacemakerTools;
import io.systole.pacemaker.tools.Programs.Result;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// That history is taken from other hosts is tested on real ones.
class MissedHistoryTest {
    @TempDir private Path directory;

    /// This host was off for an hour.
    private void write() throws Exception {
        Instant noon = Instant.parse("2026-01-05T12:00:00Z");
        try (var journal = new Journal(directory, Journal.DEFAULT_RETENTION)) {
            for (int hour = 0; hour < 2; hour++) {
                var document = Element.of("cib", "num_updates", Integer.toString(hour * 9));
                journal.write(
                        noon.plusSeconds(hour * 3600L), new CibUpdate(document, Optional.empty()));
            }
        }
    }

    @Test
    void whereNoOtherHostCanBeAskedTheLogSaysWhatToSet() throws Exception {
        write();
        var alone =
                new PacemakerTools((_, command) ->
                        new Result(
                                0,
                                switch (command.getFirst()) {
                                    case "crm_node" -> "xen1";
                                    case "attrd_updater" -> "";
                                    default -> "<nothing/>";
                                },
                                ""));
        var log = new LinkedBlockingQueue<String>();
        var missed =
                new MissedHistory(
                        directory,
                        Journal.DEFAULT_RETENTION,
                        new ThisHost(alone),
                        new Peers(alone),
                        List.of(Duration.ZERO),
                        log::add);
        missed.trigger();
        Thread asking =
                Thread.ofVirtual()
                        .start(() -> {
                            try {
                                missed.run(Optional::empty);
                            } catch (InterruptedException failure) {
                                // The test has seen what it waits for.
                            }
                        });
        String reported = String.valueOf(log.poll(10, TimeUnit.SECONDS));
        asking.interrupt();
        assertTrue(reported.contains("'listen' in /etc/systole/systoled.toml"), reported);
    }
}
