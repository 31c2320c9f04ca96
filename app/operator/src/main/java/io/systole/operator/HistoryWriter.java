package io.systole.operator;

import io.systole.control.cluster.edit.CibValues;
import io.systole.control.cluster.report.TaskStatus;
import io.systole.control.past.history.CibUpdate;
import io.systole.pacemaker.journal.Journal;
import io.systole.pacemaker.live.FailingTasks;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.Period;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Writes each update of the CIB to this host's [Journal]. A failure is reported and retried, and only leaves a gap in the
/// history.
final class HistoryWriter {
    /// The pause after a failure, because each attempt writes the whole CIB.
    private static final Duration RETRY_PAUSE = Duration.ofSeconds(10);

    private final Path directory;
    private final Period kept;
    private final InstantSource clock;
    private final TaskStatus status;
    private @Nullable Journal journal;
    private Instant nextAttempt = Instant.MIN;

    /// @param kept how long the history is kept
    HistoryWriter(Path directory, Period kept, InstantSource clock, FailingTasks tasks) {
        this.directory = directory;
        this.kept = kept;
        this.clock = clock;
        this.status = tasks.task("history", /* recovery= */ "The history is written again.");
    }

    /// Opens the journal without waiting for Pacemaker. Opening also restricts the permissions of files that earlier
    /// versions of Systole left readable for other users.
    synchronized void open() {
        try {
            journal = new Journal(directory, kept);
        } catch (IOException failure) {
            // The first update tries again, and reports it.
        }
    }

    synchronized void write(CibUpdate update) {
        Instant now = clock.instant();
        if (now.isBefore(nextAttempt)) return;
        // Without a DC this host may not have joined the cluster, and then has only an old CIB from
        // disk. Such a CIB is not recorded, and the next update begins a new file.
        boolean mayBeStale = CibValues.dc(update.document()).isEmpty();
        try {
            if (journal == null) journal = new Journal(directory, kept);
            if (mayBeStale) {
                journal.endFile();
                return;
            }
            journal.write(now, update);
            nextAttempt = Instant.MIN;
            status.succeeded();
        } catch (IOException failure) {
            nextAttempt = now.plus(RETRY_PAUSE);
            status.failed(
                    "The history can't be written (%s).".formatted(cause(failure)),
                    "%s Retrying every %d s; the cluster is not affected."
                            .formatted(remedy(failure), RETRY_PAUSE.toSeconds()));
        }
    }

    /// Returns the cause without the file name, which may change with each attempt.
    private static String cause(IOException failure) {
        if (!(failure instanceof FileSystemException it))
            return String.valueOf(failure.getMessage());
        return Objects.requireNonNullElse(it.getReason(), it.getClass().getSimpleName());
    }

    private String remedy(IOException failure) {
        return failure instanceof AccessDeniedException
                ? "Restore the directory's owner: chown -R hacluster:haclient "
                        + directory.getParent()
                        + "."
                : "Is the disk full? See: df " + directory.getParent() + ".";
    }
}
