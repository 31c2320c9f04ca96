package io.systole.operator;

import io.systole.control.CibDocument;
import io.systole.control.history.CibUpdate;
import io.systole.pacemaker.journal.Journal;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.Period;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Writes this host's journal. Where that can't be done there is a gap in the history, and nothing else.
final class HistoryWriter {
    /// Each attempt writes the whole document.
    private static final Duration PAUSE = Duration.ofSeconds(10);

    private final Path folder;
    private final Period kept;
    private final InstantSource clock;
    private final Trouble trouble;
    private @Nullable Journal journal;
    private Instant nextAttempt = Instant.MIN;

    /// @param kept how long the history is kept
    HistoryWriter(Path folder, Period kept, InstantSource clock, Consumer<String> log) {
        this.folder = folder;
        this.kept = kept;
        this.clock = clock;
        this.trouble = new Trouble(log);
    }

    /// Closes the files of earlier versions to other users, without waiting for Pacemaker.
    synchronized void open() {
        try {
            journal = new Journal(folder, kept);
        } catch (IOException failure) {
            // The first update tries again, and tells of it.
        }
    }

    synchronized void write(CibUpdate update) {
        Instant now = clock.instant();
        if (now.isBefore(nextAttempt)) return;
        // Until it has joined the cluster, Pacemaker knows only an old copy, from disk.
        boolean isOld = CibDocument.coordinator(update.document()).isEmpty();
        try {
            if (journal == null) journal = new Journal(folder, kept);
            if (isOld) {
                journal.endFile();
                return;
            }
            journal.write(now, update);
            nextAttempt = Instant.MIN;
            trouble.isOver("The history is written again.");
        } catch (IOException failure) {
            nextAttempt = now.plus(PAUSE);
            trouble.is(
                    "The history can't be written (%s). %s Retrying every %d s; the cluster is not affected."
                            .formatted(failure.getMessage(), remedy(failure), PAUSE.toSeconds()));
        }
    }

    private String remedy(IOException failure) {
        return failure instanceof AccessDeniedException
                ? "Restore the directory's owner: chown -R hacluster:haclient "
                        + folder.getParent()
                        + "."
                : "Is the disk full? See: df " + folder.getParent() + ".";
    }
}
