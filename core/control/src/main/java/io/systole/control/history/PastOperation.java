package io.systole.control.history;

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

/// An operation of a resource, as its host has recorded it.
public record PastOperation(String resource, NodeName host, HistoryEntry entry) {
    private static final String PROBED = "#probed";
    private static final NodeName UNNAMED = new NodeName("");

    /// Whether it moves the resource, as a monitor does not.
    public boolean isMovement() {
        return task().changesState();
    }

    public TaskName task() {
        return entry.task();
    }

    /// Another one for each new result.
    String signature() {
        return entry.attribute("transition-magic", "") + entry.attribute("last-rc-change", "");
    }

    /// The transition it belongs to: `ACTION:TRANSITION:EXPECTED:CONTROLLER` without the action.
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

    /// A probe has not found it, or the host can't run it at all.
    public boolean saysAbsent() {
        return saysStopped()
                || entry.exitCode() == ExitCode.NOT_INSTALLED
                || entry.exitCode() == ExitCode.INVALID_PARAMETER;
    }

    boolean isArrival() {
        return is(Task.MIGRATE_FROM) && hasWorked();
    }

    boolean isProbedArrival() {
        return entry.id().equals(PROBED);
    }

    /// This probe as the end of a migration, in the transition of its beginning.
    PastOperation asArrivalOf(PastOperation departure) {
        return new PastOperation(
                resource, departure.target(), entry.asArrivalOf(departure.entry(), PROBED));
    }

    String key() {
        return entry.attribute("transition-key", "");
    }

    PastOperation with(Map<String, MigrationReport> reports) {
        var report = Optional.ofNullable(reports.get(key()));
        return new PastOperation(resource, host, entry.with(report.stream().toList()));
    }

    /// How long the guest stood still, if this is its arrival and its host has reported that.
    Optional<Duration> pause() {
        return entry.report().orElse(null) instanceof MigrationReport.Paused(_, var pause)
                ? Optional.of(pause)
                : Optional.empty();
    }

    /// As it has ended if its host went away meanwhile.
    PastOperation cutOff(String reason, Instant at) {
        return new PastOperation(resource, host, entry.cutOff(reason, at));
    }

    public boolean isPending() {
        return entry.isPending();
    }

    public boolean hasWorked() {
        return entry.status() == ExecutionStatus.DONE.code()
                && (entry.succeeded()
                        || (is(Task.MONITOR) && entry.exitCode() == ExitCode.PROMOTED));
    }

    /// Why it has failed, if it has.
    Optional<String> failure() {
        if (isPending() || hasWorked()) return Optional.empty();
        String reason = entry.attribute("exit-reason", "");
        if (!reason.isEmpty()) return Optional.of(reason);
        boolean timedOut = entry.status() == ExecutionStatus.TIMED_OUT.code();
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

    /// Counts the operations of a host.
    public long call() {
        return entry.callId();
    }
}
