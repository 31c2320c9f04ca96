package io.systole.scheduler.facts.alarm;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.AnnotatedStepNumber.Note;
import io.systole.model.Interval;
import io.systole.model.Task;
import io.systole.scheduler.facts.inventory.Inventory;
import io.systole.scheduler.facts.inventory.Node;
import io.systole.scheduler.facts.inventory.OperationOptions;
import io.systole.scheduler.facts.inventory.Primitive;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/// A failure of a recurring monitor that does not count until a repetition confirms it. Meanwhile the resource counts as healthy.
/// Such a failure is also called an alarm.
///
/// To repeat the check, the resource's recurring monitors are started again, because a probe would check less. Even
/// monitors that have not failed are started again, because the history keeps the failure of only one monitor. The
/// scheduler keeps no state between plans, so the progress is encoded as a note in the step numbers of these monitors,
/// which the controller records with their results.
///
/// @param since    when the stage was reached
/// @param failures the entries that must not count, oldest first; none once they are cleared
/// @param monitors the monitors as they are to be started
public record UnconfirmedFailure(
        Primitive resource,
        Node node,
        Stage stage,
        Instant since,
        List<HistoryEntry> failures,
        List<Monitor> monitors) {

    /// Two alarms count as consecutive if the gap between them is shorter than this time, or shorter than three intervals of the
    /// slowest monitor.
    static final Duration QUIET_TIME = Duration.ofMinutes(10);

    /// The stages of a false alarm, in their order. An alarm that is confirmed is an ordinary failure, and has no further
    /// stage.
    public enum Stage {
        /// The failure may come from an open [StorageOutage]. The monitors keep recurring, and are repeated when that ends.
        AWAITING_STORAGE,
        /// The monitors are to be repeated.
        OPEN,
        /// All monitors have found the resource healthy. The failure is to be cleared.
        REFUTED,
        /// Nothing is to be done, but another alarm would count as consecutive.
        RECENT,
        /// The quiet time is over. The count of alarms is to be reset.
        EXPIRED,
        /// The count of alarms has been reset. Nothing is to be done.
        PAST
    }

    /// A recurring monitor to start again, with the note for its step number.
    ///
    /// @param failCount the name of the node attribute in which Pacemaker counts the monitor's failures
    public record Monitor(
            Interval interval, int expectedExitCode, String failCount, Note.MonitorRetry note) {}

    public UnconfirmedFailure {
        failures = List.copyOf(failures);
        monitors = List.copyOf(monitors);
    }

    public boolean isOpen() {
        return stage == Stage.OPEN || stage == Stage.AWAITING_STORAGE;
    }

    /// Returns the time by which a repetition must have reported, if one is due. That allows for two timeouts, because a failure may
    /// have the time at which its monitor began, and for ten seconds between them.
    public Optional<Instant> resultDue(Inventory inventory) {
        if (stage != Stage.OPEN) return Optional.empty();
        return monitors.stream()
                .map(it ->
                        OperationOptions.of(
                                inventory,
                                resource,
                                Task.MONITOR,
                                it.interval(),
                                Optional.of(node)))
                .map(it -> since.plus(it.timeout().multipliedBy(2)).plusSeconds(10))
                .max(Instant::compareTo);
    }

    /// Whether the alarm has turned out to be false within the quiet time.
    public boolean isRecent() {
        return stage == Stage.REFUTED || stage == Stage.RECENT;
    }

    /// Returns the fail count that each monitor would have without this alarm, by the name of its node attribute. A count
    /// that is too high for the note to hold exactly is left out.
    public SortedMap<String, Integer> realFailCounts() {
        var counts = new TreeMap<String, Integer>();
        for (Monitor monitor : monitors)
            if (monitor.note().failures() < Note.MonitorRetry.MANY_FAILURES)
                counts.put(monitor.failCount(), monitor.note().failures());
        return counts;
    }

    /// Whether the monitors must be started again at this stage, to repeat the check or to record a new note.
    public boolean needsSteps() {
        return switch (stage) {
            case OPEN, REFUTED, EXPIRED -> true;
            case AWAITING_STORAGE, RECENT, PAST -> false;
        };
    }
}
