package io.systole.control.history;

import io.systole.cib.document.Element;
import io.systole.model.ExitCode;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.model.Task;
import io.systole.model.TaskName;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;

/// An operation of a resource, as its host has recorded it.
public record PastOperation(String resource, NodeName host, Element entry) {
    private static final String PROBED = "#probed";

    /// Whether it moves the resource, as a monitor does not.
    public boolean isMovement() {
        return switch (task()) {
            case Task.START,
                    Task.STOP,
                    Task.PROMOTE,
                    Task.DEMOTE,
                    Task.MIGRATE_TO,
                    Task.MIGRATE_FROM ->
                    true;
            default -> false;
        };
    }

    public TaskName task() {
        return TaskName.of(entry.attribute("operation", ""));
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
        return number("interval") > 0;
    }

    public boolean saysStopped() {
        return !isPending() && number("rc-code") == ExitCode.NOT_RUNNING;
    }

    /// A probe has not found it, or the host can't run it at all.
    public boolean saysAbsent() {
        return saysStopped()
                || number("rc-code") == ExitCode.NOT_INSTALLED
                || number("rc-code") == ExitCode.INVALID_PARAMETER;
    }

    boolean isProbedArrival() {
        return entry.id().equals(PROBED);
    }

    /// This probe as the end of a migration, in the transition of its beginning.
    PastOperation asArrivalOf(PastOperation departure) {
        return new PastOperation(
                resource,
                departure.target(),
                entry.with("operation", "migrate_from")
                        .with("interval", "0")
                        .with("id", PROBED)
                        .with("rc-code", "0")
                        .with("op-status", "0")
                        .with("migrate_source", departure.host().value())
                        .with("transition-key", departure.entry().attribute("transition-key", "")));
    }

    /// As it has ended if its host went away meanwhile.
    PastOperation cutOff(String reason, Instant at) {
        long millis = Math.max(0, Duration.between(began(), at).toMillis());
        return new PastOperation(
                resource,
                host,
                entry.with("op-status", "4")
                        .with("exit-reason", reason)
                        .with("exec-time", Long.toString(millis)));
    }

    public boolean isPending() {
        return number("op-status") == -1;
    }

    public boolean hasWorked() {
        long code = number("rc-code");
        return number("op-status") == 0
                && (code == ExitCode.OK || (is(Task.MONITOR) && code == ExitCode.PROMOTED));
    }

    /// Why it has failed, if it has.
    Optional<String> failure() {
        if (isPending() || hasWorked()) return Optional.empty();
        String reason = entry.attribute("exit-reason", "");
        if (!reason.isEmpty()) return Optional.of(reason);
        boolean timedOut = number("op-status") == 2;
        return Optional.of(
                timedOut
                        ? "timed out"
                        : ExitCode.text((int) number("rc-code")).toLowerCase(Locale.ROOT));
    }

    public Instant began() {
        return Instant.ofEpochSecond(number("last-rc-change"));
    }

    public Instant ended() {
        return began().plus(Duration.ofMillis(number("exec-time")));
    }

    public NodeName source() {
        return new NodeName(entry.attribute("migrate_source", ""));
    }

    public NodeName target() {
        return new NodeName(entry.attribute("migrate_target", ""));
    }

    /// Counts the operations of a host.
    public long call() {
        return number("call-id");
    }

    private long number(String name) {
        return LenientParser.integer(entry.attribute(name, "")).orElse(0);
    }
}
