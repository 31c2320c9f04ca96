package io.systole.scheduler.alarm;

import io.systole.cib.status.HistoryEntry;
import io.systole.model.Interval;
import io.systole.model.StepNumber.Note;
import io.systole.scheduler.inventory.Node;
import io.systole.scheduler.inventory.Primitive;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// A failure of a recurring monitor that does not count until a repetition confirms it. Meanwhile the resource counts as healthy.
/// Such a failure is also called an alarm.
///
/// The resource's monitors are started again instead of a probe, because a probe would check less, and the history keeps the
/// failure of only one monitor. The state for the next plan is stored as a note in their step numbers.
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

    /// Alarms count as consecutive unless this time, or three intervals of the slowest monitor, lie between them.
    static final Duration QUIET_TIME = Duration.ofMinutes(10);

    public enum Stage {
        /// The monitors are to be repeated.
        OPEN,
        /// All monitors have found the resource healthy. The failure is to be cleared.
        REFUTED,
        /// Nothing is to be done, but another alarm would count as consecutive.
        RECENT,
        /// The quiet time is over. The count of alarms is to be reset.
        EXPIRED,
        PAST
    }

    /// @param failCount the name of the node attribute in which Pacemaker counts its failures
    public record Monitor(
            Interval interval, int expectedExitCode, String failCount, Note.MonitorRetry note) {}

    public UnconfirmedFailure {
        failures = List.copyOf(failures);
        monitors = List.copyOf(monitors);
    }

    public boolean isOpen() {
        return stage == Stage.OPEN;
    }

    /// Returns the fail counts of its monitors without this alarm, by the names of their node attributes.
    public SortedMap<String, Integer> realFailCounts() {
        var counts = new TreeMap<String, Integer>();
        for (Monitor monitor : monitors)
            if (monitor.note().failures() < Note.MonitorRetry.MANY_FAILURES)
                counts.put(monitor.failCount(), monitor.note().failures());
        return counts;
    }

    public boolean needsSteps() {
        return switch (stage) {
            case OPEN, REFUTED, EXPIRED -> true;
            case RECENT, PAST -> false;
        };
    }
}
