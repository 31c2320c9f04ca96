package io.systole.control.past.trace;

import io.systole.cib.status.HistoryEntry;
import io.systole.cib.status.MigrationReport;
import io.systole.cib.status.MigrationRoute;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.model.TaskName;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// One operation of a resource, such as a start or a monitor, as its host has recorded it in the CIB.
public record PastOperation(String resource, NodeName host, HistoryEntry entry) {
    /// The id of the entries that [#asArrivalOf] makes. No host has recorded them.
    private static final String PROBED_ARRIVAL_ID = "#probed";

    /// The source and target of an operation that is no migration.
    private static final NodeName UNNAMED = new NodeName("");

    /// Returns whether the operation changes the state of the resource, unlike a monitor.
    public boolean isMovement() {
        return task().changesState();
    }

    public TaskName task() {
        return entry.task();
    }

    /// Returns a text that differs for each new result.
    String signature() {
        return entry.attribute("transition-magic", "") + entry.attribute("last-rc-change", "");
    }

    /// Returns the id of its transition: `TRANSITION:CONTROLLER` from the key `ACTION:TRANSITION:EXPECTED:CONTROLLER`.
    public String transition() {
        String[] key = entry.attribute("transition-key", "").split(":", 4);
        return key.length < 4 ? "" : key[1] + ":" + key[3];
    }

    public boolean is(Task other) {
        return task().equals(other);
    }

    public boolean isRecurring() {
        return entry.interval().isRecurring();
    }

    public boolean saysStopped() {
        return !isPending() && entry.exitCode() == ExitCode.NOT_RUNNING;
    }

    /// Returns whether a probe has not found the resource, or the host can't run it at all.
    public boolean saysAbsent() {
        return saysStopped()
                || entry.exitCode() == ExitCode.NOT_INSTALLED
                || entry.exitCode() == ExitCode.INVALID_PARAMETER;
    }

    /// Returns whether this arrival was derived from a probe by [#asArrivalOf], instead of being recorded by the target.
    public boolean isProbedArrival() {
        return entry.id().equals(PROBED_ARRIVAL_ID);
    }

    /// Converts this probe, which proves that a migration has arrived, into that arrival. It belongs to the departure's
    /// transition.
    PastOperation asArrivalOf(PastOperation departure) {
        return new PastOperation(
                resource,
                departure.target(),
                entry.asArrivalOf(departure.entry(), PROBED_ARRIVAL_ID));
    }

    /// Returns the transition key, which identifies the step that has caused the operation.
    public String key() {
        return entry.attribute("transition-key", "");
    }

    /// Returns this operation with the report that `systoled` has published about it, if there is one.
    ///
    /// @param reports by transition key
    public PastOperation with(Map<String, MigrationReport> reports) {
        var report = Optional.ofNullable(reports.get(key()));
        return new PastOperation(resource, host, entry.with(report.stream().toList()));
    }

    /// Returns how long the guest was paused, if this operation is a migration's arrival and the host has reported the pause.
    public Optional<Duration> pause() {
        return entry.report().orElse(null) instanceof MigrationReport.Paused(_, var pause)
                ? Optional.of(pause)
                : Optional.empty();
    }

    /// Returns this pending operation as ended by the loss of its host.
    public PastOperation cutOff(String reason, Instant at) {
        return new PastOperation(resource, host, entry.cutOff(reason, at));
    }

    public boolean isPending() {
        return entry.isPending();
    }

    /// Returns whether the agent has exited with 0, or a monitor has found a healthy promoted instance (`PROMOTED`).
    public boolean hasSucceeded() {
        return entry.status() == ExecutionStatus.DONE.code()
                && (entry.succeeded()
                        || (is(Task.MONITOR) && entry.exitCode() == ExitCode.PROMOTED));
    }

    /// Returns why the operation has failed, if it has.
    public Optional<String> failure() {
        if (isPending() || hasSucceeded()) return Optional.empty();
        if (entry.exitReason().isPresent()) return entry.exitReason();
        boolean timedOut = entry.hasTimedOut();
        return Optional.of(
                timedOut ? "timed out" : ExitCode.text(entry.exitCode()).toLowerCase(Locale.ROOT));
    }

    public Instant began() {
        return entry.began();
    }

    public Instant ended() {
        return began().plus(entry.duration());
    }

    public NodeName source() {
        return entry.route().map(MigrationRoute::source).orElse(UNNAMED);
    }

    public NodeName target() {
        return entry.route().map(MigrationRoute::target).orElse(UNNAMED);
    }

    /// Returns the call id, which counts the operations of a host.
    public long callId() {
        return entry.callId();
    }
}
