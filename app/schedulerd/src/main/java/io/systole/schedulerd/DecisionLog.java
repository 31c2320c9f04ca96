package io.systole.schedulerd;

import io.systole.control.cluster.report.SchedulerNotice;
import io.systole.pacemaker.archive.InputArchive;
import io.systole.pacemaker.archive.InputArchive.Slot;
import io.systole.pacemaker.wire.SchedulerRequest;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Logs each decision of the scheduler daemon and saves its input CIB. The log lines use the wording of Pacemaker's own
/// scheduler, which tools search for.
///
/// Compressing a large CIB takes a second, so a background thread saves the CIBs, one at a time, and the next request does not
/// wait.
final class DecisionLog {
    private final InputArchive archive;
    private final PacemakerLog log;

    /// The root attributes of the CIB that was saved last, which include its version.
    private Map<String, String> version = Map.of();

    /// The warning of the last decision. A warning is logged once, and not again while it lasts.
    private Optional<SchedulerNotice> logged = Optional.empty();

    /// The file of the CIB that was saved last.
    private Optional<Slot> saved = Optional.empty();

    /// The latest save, which yields whether it has succeeded.
    private CompletableFuture<Boolean> saving = CompletableFuture.completedFuture(true);

    DecisionLog(InputArchive archive, PacemakerLog log) {
        this.archive = archive;
        this.log = log;
    }

    /// Returns the file for the request's CIB: a new one, or the last one if the CIB is unchanged. As in Pacemaker, there
    /// is a *series* of files each for decisions with errors, with warnings and with neither.
    Slot slotFor(SchedulerRequest request, DaemonDecision decision) {
        boolean isSaved =
                saved.filter(slot -> slot.series() == decision.series()).isPresent()
                        && request.document().attributes().equals(version);
        return isSaved ? saved.get() : archive.next(decision.series(), decision.kept());
    }

    void logAndSave(SchedulerRequest request, DaemonDecision decision, Slot slot) {
        if (!decision.notice().equals(logged))
            decision.notice().ifPresent(it -> log.error(it.describe()));
        logged = decision.notice();
        for (String line : decision.summary()) log.notice("Actions: " + line);
        String what = "Calculated transition %d".formatted(decision.transition());
        String where = slot.number().isEmpty() ? "" : ", saving inputs in " + slot.path();
        switch (decision.series()) {
            case INPUT -> log.notice(what + where);
            case WARNING -> log.warning(what + " (with warnings)" + where);
            case ERROR -> log.error(what + " (with errors)" + where);
        }
        if (saved.filter(slot::equals).isEmpty()) save(request, decision, slot);
    }

    /// Waits until everything is saved.
    void close() {
        saving.join();
    }

    private void save(SchedulerRequest request, DaemonDecision decision, Slot slot) {
        boolean wasDiskUsable = saving.join();
        version = request.document().attributes();
        saved = Optional.of(slot);
        saving =
                CompletableFuture.supplyAsync(
                        () -> trySave(request, decision, slot, wasDiskUsable));
    }

    private boolean trySave(
            SchedulerRequest request, DaemonDecision decision, Slot slot, boolean wasDiskUsable) {
        try {
            archive.save(slot, request.document(), decision.at());
            return true;
        } catch (IOException unwritable) {
            // Warn only once: the next save will most likely fail as well.
            if (wasDiskUsable)
                log.warning(
                        "Inputs can't be saved: %s. Scheduling continues; make sure that %s has free space and is writable."
                                .formatted(unwritable, slot.path().getParent()));
            return false;
        }
    }
}
