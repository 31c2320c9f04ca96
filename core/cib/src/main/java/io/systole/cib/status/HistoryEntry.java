package io.systole.cib.status;

import io.systole.cib.document.Attributed;
import io.systole.model.AnnotatedStepNumber;
import io.systole.model.ExecutionStatus;
import io.systole.model.ExitCode;
import io.systole.model.ForeignText;
import io.systole.model.Interval;
import io.systole.model.LenientParser;
import io.systole.model.NodeName;
import io.systole.model.OperationKey;
import io.systole.model.Task;
import io.systole.model.TaskName;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// An `lrm_rsc_op` element of the CIB's status: the last result of one operation of one resource on one node.
///
/// Exit codes, call ids and times that are missing or can't be read are −1, as in Pacemaker.
///
/// Systole adds two things to Pacemaker's fields: the [#note] that the scheduler has stored in the operation's step number,
/// and the [#report] of `systoled` about a migration.
public final class HistoryEntry implements Attributed {
    /// The `crm-debug-origin` of an entry that [#isRewritten].
    public static final String REWRITTEN = "build_active_RAs";

    private final Map<String, String> attributes;
    private final String id;
    private final TaskName task;
    private final Interval interval;
    private final int status;
    private final int exitCode;
    private final int expectedExitCode;
    private final long callId;
    private final long lastChange;

    /// The number of the step in the transition graph, from the `transition-key`; 0 if there is none.
    private final long step;

    private final AnnotatedStepNumber.Note note;
    private final boolean isLastFailure;
    private final Optional<MigrationReport> report;

    public HistoryEntry(Map<String, String> attributes) {
        this(attributes, Optional.empty());
    }

    private HistoryEntry(Map<String, String> attributes, Optional<MigrationReport> report) {
        this.attributes = attributes;
        this.report = report;
        this.id = attributes.getOrDefault("id", "");
        this.task = TaskName.of(attributes.getOrDefault("operation", ""));
        this.interval = new Interval(Math.clamp(number("interval", 0), 0, 0xFFFF_FFFFL));
        this.status =
                Math.clamp(
                        number("op-status", Integer.MIN_VALUE),
                        Integer.MIN_VALUE,
                        Integer.MAX_VALUE);
        this.exitCode = Math.clamp(number("rc-code", -1), Integer.MIN_VALUE, Integer.MAX_VALUE);
        TransitionKey key = transitionKey().orElse(null);
        this.step = key == null ? 0 : key.action();
        this.expectedExitCode = key == null ? -1 : key.expectedExitCode();
        this.callId = number("call-id", -1);
        this.lastChange = number("last-rc-change", -1);
        this.isLastFailure = id.endsWith("_last_failure_0");
        this.note = readNote();
    }

    private long number(String name, long fallback) {
        String text = attributes.get(name);
        return text == null ? fallback : LenientParser.integer(text).orElse(fallback);
    }

    @Override
    public Map<String, String> attributes() {
        return attributes;
    }

    public String id() {
        return id;
    }

    public TaskName task() {
        return task;
    }

    public Interval interval() {
        return interval;
    }

    public boolean is(TaskName other) {
        return task.equals(other);
    }

    public boolean isRecurring() {
        return interval.isRecurring();
    }

    public boolean isProbe() {
        return is(Task.MONITOR) && !isRecurring();
    }

    /// Whether this records the last failure rather than the last result.
    public boolean isLastFailure() {
        return isLastFailure;
    }

    /// Whether a probe has expected the resource, and has not found it. The controller keeps that as a failure, beside the
    /// earlier start. So once the failure is cleared, a rewrite of the history shows the resource as running again.
    public boolean isUnexpectedAbsence() {
        return isLastFailure() && isProbe() && exitCode() == ExitCode.NOT_RUNNING;
    }

    /// Whether a DC has rewritten the entry from the memory of the node's controller, as after each election. The DC's own
    /// entries are also rewritten whenever a host joins.
    public boolean isRewritten() {
        return attribute("crm-debug-origin", "").equals(REWRITTEN);
    }

    /// Returns the agent's message about the result, unless it is blank. It may quote a secret.
    public Optional<String> exitReason() {
        return attribute("exit-reason").filter(it -> !it.isBlank()).map(ForeignText::plain);
    }

    /// Returns the key under which the executor knows the operation.
    public String key() {
        return attributes.getOrDefault("operation_key", id);
    }

    public Optional<OperationKey> operationKey() {
        return OperationKey.parse(key());
    }

    /// Returns the recorded `op-status`. Only −1, 0 and 2 … 11 are valid; an entry with any other status can't be used.
    public int status() {
        return status;
    }

    public boolean isPending() {
        return status == ExecutionStatus.PENDING.code();
    }

    /// Whether the operation has a result, good or bad.
    public boolean isCompleted() {
        return !isPending() && status != ExecutionStatus.CANCELLED.code();
    }

    public boolean hasTimedOut() {
        return status == ExecutionStatus.TIMED_OUT.code();
    }

    /// Whether the agent has exited with 0.
    public boolean succeeded() {
        return exitCode == ExitCode.OK && status == ExecutionStatus.DONE.code();
    }

    /// Whether the operation has any result other than success. A probe that finds nothing has "failed", too.
    public boolean hasFailed() {
        return isCompleted() && !succeeded();
    }

    /// Returns the source and target of a live migration, if the entry names both nodes.
    public Optional<MigrationRoute> route() {
        String source = attributes.get("migrate_source");
        String target = attributes.get("migrate_target");
        return source == null || target == null
                ? Optional.empty()
                : Optional.of(new MigrationRoute(new NodeName(source), new NodeName(target)));
    }

    public int exitCode() {
        return exitCode;
    }

    public int expectedExitCode() {
        return expectedExitCode;
    }

    public long callId() {
        return callId;
    }

    /// Returns when the result last changed, in epoch seconds, or −1.
    public long lastChange() {
        return lastChange;
    }

    /// Returns [#lastChange] as an instant, which is when the operation began; the epoch if no time is recorded.
    public Instant began() {
        return Instant.ofEpochSecond(Math.clamp(lastChange, 0, Instant.MAX.getEpochSecond()));
    }

    /// Returns when the operation ended, in epoch seconds: [#lastChange] is its beginning.
    public long end() {
        return lastChange + Math.max(0, number("exec-time", 0)) / 1000;
    }

    /// Returns how long the agent took; zero if that is not recorded.
    public Duration duration() {
        return Duration.ofMillis(number("exec-time", 0));
    }

    public Optional<String> node() {
        return attribute("on_node");
    }

    /// Returns the note for later plans that the scheduler has stored in the operation's step number. That number is all that
    /// Pacemaker records for the scheduler; [AnnotatedStepNumber] has the encoding.
    public AnnotatedStepNumber.Note note() {
        return note;
    }

    private AnnotatedStepNumber.Note readNote() {
        if (interval.isRecurring()) return AnnotatedStepNumber.noteInRecurring(step);
        // In files saved by earlier versions of `simulate`, the notes are attributes.
        if (isProbe() && attributes.containsKey("change-check"))
            return new AnnotatedStepNumber.Note.ChangeCheck((int) number("change-check", 0));
        if (attributes.containsKey("migration-check"))
            return new AnnotatedStepNumber.Note.ArrivalCheck((int) number("migration-check", 0));
        return AnnotatedStepNumber.noteIn(step);
    }

    /// Whether the operation ran after a *kept change*, and before the resource's next start. That is a change of parameters which
    /// `on-change=keep` has applied without a restart.
    public boolean isAfterKeptChange() {
        return AnnotatedStepNumber.isKept(step) || attributes.containsKey("change-kept");
    }

    public Optional<TransitionKey> transitionKey() {
        return TransitionKey.parse(attributes.getOrDefault("transition-key", ""));
    }

    /// Returns this entry with its [MigrationReport] merged in, if there is one. The report of a failure replaces the agent's
    /// exit reason.
    public HistoryEntry with(Collection<MigrationReport> reports) {
        if (!task.isMigration()) return this;
        String key = attribute("transition-key", "");
        for (MigrationReport it : reports)
            if (it.key().equals(key))
                return switch (it) {
                    case MigrationReport.Aborted(_, var reason) -> withFailureReason(reason, it);
                    case MigrationReport.Failed(_, var error) -> withFailureReason(error, it);
                    case MigrationReport.Paused _ -> new HistoryEntry(attributes, Optional.of(it));
                };
        return this;
    }

    /// Applies the report only if the operation has failed without a timeout. `systoled` reports an abort before it aborts the
    /// migration, and the abort may come too late or have no effect.
    private HistoryEntry withFailureReason(String reason, MigrationReport failure) {
        if (!hasFailed() || status == ExecutionStatus.TIMED_OUT.code()) return this;
        var changed = new LinkedHashMap<>(attributes);
        changed.put("exit-reason", reason);
        return new HistoryEntry(changed, Optional.of(failure));
    }

    public Optional<MigrationReport> report() {
        return report;
    }

    public boolean wasAborted() {
        return report.orElse(null) instanceof MigrationReport.Aborted;
    }

    // ---- Entries that no CIB has. `systole history` uses them to show ends that Pacemaker does
    // not record.

    /// Converts this probe into a successful `migrate_from` that belongs to the same transition as `departure`.
    public HistoryEntry asArrivalOf(HistoryEntry departure, String newId) {
        var changed = new LinkedHashMap<>(attributes);
        for (String name : List.of("migrate_source", "migrate_target", "transition-key"))
            changed.put(name, departure.attribute(name, ""));
        for (String name : List.of("interval", "rc-code", "op-status")) changed.put(name, "0");
        changed.put("operation", "migrate_from");
        changed.put("id", newId);
        return new HistoryEntry(changed);
    }

    /// Converts this pending operation into one that ended with an error, for a node that was lost meanwhile.
    public HistoryEntry cutOff(String reason, Instant at) {
        var changed = new LinkedHashMap<>(attributes);
        changed.put("op-status", Integer.toString(ExecutionStatus.ERROR.code()));
        changed.put("exit-reason", reason);
        changed.put(
                "exec-time", Long.toString(Math.max(0, Duration.between(began(), at).toMillis())));
        return new HistoryEntry(changed);
    }

    @Override
    public String toString() {
        return id + " call " + callId + " rc " + exitCode + " status " + status;
    }
}
