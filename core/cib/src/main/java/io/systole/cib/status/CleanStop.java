package io.systole.cib.status;

import io.systole.model.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// A VM's latest stop, if it has succeeded just now and no failure has caused it. Such a stop ends the guest's block jobs. Its host then has
/// the [#GRACE] to withdraw their destinations from the [OutdatedDisk]s, and a start waits meanwhile.
public record CleanStop(Instant end) {
    public static final Duration GRACE = Duration.ofSeconds(10);

    /// @param vm one that does not run
    public static Optional<CleanStop> of(OperationHistories histories, String vm, Instant now) {
        List<HistoryEntry> entries =
                histories.nodes().stream()
                        .flatMap(it -> histories.entries(it, vm).stream())
                        .filter(it -> !it.isProbe())
                        .toList();
        return entries.stream()
                .filter(it -> it.is(Task.STOP) && it.succeeded())
                .max(Comparator.comparingLong(HistoryEntry::end))
                .filter(stop ->
                        entries.stream()
                                .noneMatch(it ->
                                        it.hasFailed()
                                                && it.end()
                                                        >= stop.lastChange() - GRACE.toSeconds()))
                .map(it -> new CleanStop(it.began().plus(it.duration())))
                .filter(it -> Duration.between(it.end, now).abs().compareTo(GRACE) < 0);
    }
}
